/** The verdict on an Elasticsearch cluster: a one-line French status with a colour, displayed above its drawing. */
import type { ClusterView, ElasticView } from '../../../sim/worlds/elasticsearch/view.ts'
import type { Verdict } from '../../stage/renderer.ts'
import { isSiteLost, siteLossRemedy } from '../topology/site-loss-remedy.ts'

export function verdictOf(view: ElasticView): Verdict {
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
  const [{ master, health }] = masters
  if (health === 'red')
    return {
      tone: 'bad',
      headline: `${master} est master, mais un index est rouge`,
      detail: 'il lui manque des documents',
    }
  if (health === 'yellow')
    return { tone: 'waiting', headline: `${master} est master`, detail: 'on écrit, mais il manque une copie' }
  return { tone: 'good', headline: 'Tout va bien', detail: `${master} est master` }
}

function remedyForLostSites(
  { nodes }: ElasticView,
  { voters, quorum }: ClusterView,
  votes: number,
): Pick<Verdict, 'remedy'> {
  const lostVoters = nodes
    .filter(node => voters.includes(node.name) && isSiteLost(nodes, node.site))
    .map(({ site }) => ({ site, hasData: true }))
  return siteLossRemedy(
    { lostVoters, voterCount: voters.length, needed: quorum, missing: quorum - votes },
    'repartez d’une sauvegarde',
  )
}

export function countReachableVoters({ sites, nodes, links }: ElasticView, voters: readonly string[]): number {
  const areConnected = (a: string, b: string) =>
    a === b || links.some(l => l.cut === 'none' && ((l.from === a && l.to === b) || (l.from === b && l.to === a)))
  return Math.max(
    0,
    ...sites.map(
      site => nodes.filter(n => n.status === 'up' && voters.includes(n.name) && areConnected(site, n.site)).length,
    ),
  )
}
