/** Keeps the answers that name a site true when the user renames sites, moves nodes or chooses another label. */
import {
  listSites,
  listSiteSetups,
  mapAnsweredSites,
  resolveSite,
  siteOfNode,
  type Answers,
  type Setup,
} from '../../sim/ui/audit.ts'

/** An answer follows its site's nodes if they stay together. Otherwise it is dropped, so that it is asked again. */
export function followSites(previous: Setup, answers: Answers): Answers {
  const { cluster } = previous
  // Zones before regions, so that an answer stays as precise as it was.
  const before = listSiteSetups(previous).reverse()
  const after = listSiteSetups({ cluster, answers: { ...answers, loadBalancer: undefined } }).reverse()
  return mapAnsweredSites(answers, site => {
    const nodes = cluster.nodes.filter(node => before.some(setup => siteOfNode(setup, node) === site))
    // It lasts as long as members of an external etcd are there.
    if (nodes.length === 0) return listSites(after[0]).find(each => each === resolveSite(after[0], site))
    const successors = after.flatMap(setup =>
      listSites(setup).filter(each => nodes.every(node => siteOfNode(setup, node) === each)),
    )
    return successors.includes(site) ? site : successors.at(0)
  })
}
