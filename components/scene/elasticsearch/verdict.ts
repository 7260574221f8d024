/** The verdict on an Elasticsearch cluster: a one-line French status with a colour, displayed above its drawing. */
import type { ClusterView, ElasticView } from '../../../sim/ui/elasticsearch.ts'
import type { Verdict } from '../renderer.ts'
import { DESPITE_FAILURE, servingVerdict } from '../serving-verdict.ts'
import { countReachableVoters, obstacleOf, statusLines } from './footer.ts'
import { OUTCOME_LABELS, siteHeading } from './labels.ts'
import { repairRemedy, siteLossRemedy } from '../topology/site-loss-remedy.ts'

export function verdictOf(view: ElasticView): Verdict {
  const verdict = describeHealth(view)
  if (verdict.tone === 'good' || verdict.over || verdict.remedy) return verdict
  const lostSites = view.sites.filter(site => siteHeading(view, site).lost)
  const stopped = view.nodes.filter(node => node.status === 'down' && !node.unborn && !lostSites.includes(node.site))
  return { ...verdict, ...repairRemedy([...lostSites, ...stopped.map(node => node.name)], view.links) }
}

function describeHealth(view: ElasticView): Verdict {
  const { masters, cluster } = view
  if (masters.length > 1)
    return {
      tone: 'bad',
      headline: `${masters.map(m => m.master).join(' et ')} sont masters`,
      detail: 'chacun écrit de son côté',
    }
  if (masters.length === 0) {
    if (cluster === null) return { tone: 'waiting', headline: 'Pas encore de master', detail: 'on vote' }
    const votes = countReachableVoters(view, cluster.voters)
    if (votes < cluster.quorum)
      return {
        tone: 'bad',
        headline: 'Personne ne peut écrire',
        detail: `${votes} voix sur ${cluster.voters.length}, il en faut ${cluster.quorum}`,
        ...remedyForLostSites(view, cluster, votes),
      }
    return { tone: 'waiting', headline: 'Plus de master', detail: 'on vote' }
  }
  const [{ master, health, voters, quorum }] = masters
  // It stays master until its checks of the others time out, and commits nothing meanwhile.
  if (countReachableVoters(view, voters, master) < quorum)
    return { tone: 'waiting', headline: `${master} est master, mais sans majorité`, detail: 'il va perdre ce rôle' }
  if (health === 'red')
    return {
      tone: 'bad',
      headline: `${master} est master, mais un index est rouge`,
      detail: 'il lui manque des documents',
    }
  const cutOff = view.clients.find(client => obstacleOf(view, client, master))
  if (cutOff)
    return {
      tone: 'bad',
      headline: `${master} est master, mais un client de ${cutOff.site} ne peut pas écrire`,
      detail: obstacleOf(view, cutOff, master),
      isPartialOutage: true,
    }
  if (health === 'yellow')
    return {
      tone: 'waiting',
      headline: `${master} est master`,
      detail: 'on écrit, mais il manque une copie',
      isPartialOutage: true,
    }
  const failedRequests = view.clients.flatMap(({ requests }) => {
    const outcome = requests.at(-1)?.outcome
    if (outcome !== 'failed' && outcome !== 'unknown') return []
    return { text: `dernière demande ${OUTCOME_LABELS[outcome].word}`, tone: 'bad' as const }
  })
  return servingVerdict({
    headline: `${master} est master`,
    outcomes: [...statusLines(view, false), ...failedRequests],
    areOutcomesFinal: true,
    failure: view.nodes.some(({ status, unborn }) => status !== 'up' && !unborn) && DESPITE_FAILURE,
    links: view.links,
  })
}

/** Empty if a voter has stopped on its own: restarting it is then part of the remedy. */
function remedyForLostSites(
  view: ElasticView,
  { voters, quorum }: ClusterView,
  votes: number,
): Pick<Verdict, 'remedy'> {
  const stopped = view.nodes.filter(({ name, status }) => voters.includes(name) && status === 'down')
  if (stopped.some(({ site }) => !siteHeading(view, site).lost)) return {}
  const lostVoters = stopped.map(({ site }) => ({ site, hasData: true }))
  return siteLossRemedy(
    { lostVoters, voterCount: voters.length, needed: quorum, missing: quorum - votes, links: view.links },
    'repartez d’une sauvegarde',
  )
}
