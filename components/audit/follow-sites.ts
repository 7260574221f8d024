/** Keeps the answers that name a site true when the user renames sites, moves nodes, or changes the label or export. */
import {
  listSites,
  listSiteSetups,
  resolveSite,
  siteOfNode,
  unifySiteNames,
  type Answers,
  type Cluster,
  type Setup,
} from '../../sim/ui/audit.ts'

/** An answer that names sites: one for each member of etcd, and only one for the other questions. */
export interface SiteAnswer {
  readonly question: 'etcd' | 'loadBalancer' | 'witness' | 'storageClasses'
  /** Empty for the other questions. */
  readonly storageClass: string
  readonly sites: readonly string[]
  /** The setup that gives these names their nodes. */
  readonly setup: Setup
}

const QUESTION_ORDER = ['etcd', 'loadBalancer', 'witness', 'storageClasses']

/**
 * An answer follows its site's nodes if they stay together. Otherwise it is suspended: the audit does without it until
 * they are together again, as when a site is renamed node by node, or until the user answers anew.
 * @param cluster another export, if the answers pass to one
 */
export function followSites(
  previous: Setup,
  changes: Answers,
  suspendedBefore: readonly SiteAnswer[],
  cluster: Cluster,
) {
  let answers = unifySiteNames(cluster, { ...previous.answers, ...changes })
  const isAnsweredAnew = ({ question, storageClass }: SiteAnswer) =>
    question === 'storageClasses' ? Object.hasOwn(changes.storageClasses ?? {}, storageClass) : question in changes
  // The other answers may name a place that only etcd's answer creates.
  const siteAnswers = [...suspendedBefore.filter(each => !isAnsweredAnew(each)), ...listSiteAnswers(answers, previous)]
  siteAnswers.sort((a, b) => QUESTION_ORDER.indexOf(a.question) - QUESTION_ORDER.indexOf(b.question))
  const suspended: SiteAnswer[] = []
  for (const answer of siteAnswers) {
    const setup = { cluster, answers: withSites(answers, answer, answer.sites) }
    const sites = answer.sites.flatMap(site => successorOf(site, answer.setup, setup) ?? [])
    // The other members of etcd alone would make another quorum.
    const isWhole = sites.length === answer.sites.length
    if (!isWhole) suspended.push(answer)
    answers = withSites(answers, answer, isWhole ? sites : [])
  }
  return { answers, suspended }
}

function listSiteAnswers({ etcd, loadBalancer, witness, storageClasses = {} }: Answers, setup: Setup): SiteAnswer[] {
  const sitesOf = (answer?: string) => (!answer || answer === 'redundant' || answer === 'elsewhere' ? [] : [answer])
  const toAnswer = (question: SiteAnswer['question'], sites: readonly string[], storageClass = '') =>
    sites.length > 0 ? [{ question, storageClass, sites, setup }] : []
  return [
    ...toAnswer('etcd', typeof etcd === 'object' ? etcd : []),
    ...toAnswer('loadBalancer', sitesOf(loadBalancer)),
    ...toAnswer('witness', sitesOf(witness)),
    ...Object.entries(storageClasses).flatMap(([name, site]) => toAnswer('storageClasses', sitesOf(site), name)),
  ]
}

/** @param sites empty to leave the question unanswered */
function withSites(answers: Answers, { question, storageClass }: SiteAnswer, sites: readonly string[]): Answers {
  if (question === 'etcd') return { ...answers, etcd: sites }
  if (question !== 'storageClasses') return { ...answers, [question]: sites.at(0) }
  const others = Object.entries(answers.storageClasses ?? {}).filter(([name]) => name !== storageClass)
  return { ...answers, storageClasses: Object.fromEntries([...others, ...sites.map(site => [storageClass, site])]) }
}

/** Undefined if the site's nodes are no longer on one site. */
function successorOf(site: string, previous: Setup, { cluster, answers }: Setup): string | undefined {
  // Zones before regions, so that an answer stays as precise as it was.
  const before = listSiteSetups(previous).reverse()
  const after = listSiteSetups({ cluster, answers: { ...answers, loadBalancer: undefined } }).reverse()
  const ofSite = previous.cluster.nodes.filter(node => before.some(setup => siteOfNode(setup, node) === site))
  const names = new Set(ofSite.map(node => node.name))
  const nodes = cluster.nodes.filter(node => names.has(node.name))
  // It lasts as long as members of an external etcd are there.
  if (nodes.length === 0) return listSites(after[0]).find(each => each === resolveSite(after[0], site))
  // In another export, a node whose label was corrected takes no answer away from a site that still has its name.
  const keepsItsName = after.some(setup => nodes.some(node => siteOfNode(setup, node) === site))
  if (cluster !== previous.cluster && keepsItsName) return site
  const successors = after.flatMap(setup =>
    listSites(setup).filter(each => nodes.every(node => siteOfNode(setup, node) === each)),
  )
  return successors.includes(site) ? site : successors.at(0)
}
