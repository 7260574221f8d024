/** The verdict on an Elasticsearch cluster: a one-line French status with a colour, displayed above its drawing. */
import type { ElasticAction, ElasticView } from '../../../sim/ui/elasticsearch.ts'
import type { Verdict } from '../renderer.ts'
import { DESPITE_FAILURE, missingVotesText, servingVerdict } from '../serving-verdict.ts'
import { clientStatusOf, countReachableVoters, obstacleOf, statusLines, unreachableCopiesOf } from './footer.ts'
import { OUTCOME_LABELS, siteHeading } from './labels.ts'

/** A dark site comes back whole, not node by node. */
export function isRuledOut(view: ElasticView, action: ElasticAction): boolean {
  return action.type === 'restart' && view.nodes.some(n => n.name === action.node && siteHeading(view, n.site).lost)
}

export function verdictOf(view: ElasticView): Verdict {
  const { masters, cluster } = view
  if (masters.length > 1)
    return {
      tone: 'bad',
      headline: `${masters.map(m => m.master).join(' et ')} sont masters`,
      detail: 'chacun écrit de son côté',
      isSplit: true,
    }
  if (masters.length === 0) {
    // A node that restarts has applied no state yet, but keeps on disk the last one that it accepted.
    const headline = cluster || view.nodes.some(node => node.accepted > 0) ? 'Plus de master' : 'Pas encore de master'
    if (cluster === null) return { tone: 'waiting', headline, detail: 'on vote' }
    const votes = countReachableVoters(view, cluster.voters)
    if (votes < cluster.quorum)
      return {
        tone: 'bad',
        headline: 'Personne ne peut écrire',
        detail: missingVotesText(
          votes,
          cluster.voters.length,
          cluster.quorum,
          `${cluster.voters[0]}, le seul nœud qui vote,`,
        ),
      }
    return { tone: 'waiting', headline, detail: 'on vote' }
  }
  const [{ master, health, voters, quorum }] = masters
  // It stays master until its checks of the others time out, and commits nothing meanwhile.
  const hasEveryCopy = unreachableCopiesOf(view, masters[0]).length === 0
  if (countReachableVoters(view, voters, master) < quorum)
    return {
      tone: 'waiting',
      headline: `${master} est master, mais sans majorité`,
      ...(hasEveryCopy && health !== 'red'
        ? { detail: 'on écrit encore, pour peu de temps', isDegraded: true }
        : { detail: 'il va perdre ce rôle' }),
    }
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
  // A write waits for each copy until the master drops it.
  if (!hasEveryCopy) return { tone: 'waiting', headline: `${master} est master, mais une copie ne répond pas` }
  if (health === 'yellow')
    return {
      tone: 'waiting',
      headline: `${master} est master`,
      detail: 'on écrit, mais il manque une copie',
      omen: 'il va perdre une copie',
      isPartialOutage: true,
      isDegraded: true,
    }
  const failedRequests = view.clients
    .filter(client => clientStatusOf(view, client, false).face.tone === 'bad')
    .flatMap(({ requests }) => requests.slice(-1))
    .map(({ outcome }) => ({ text: `dernière demande ${OUTCOME_LABELS[outcome].word}`, tone: 'bad' as const }))
  return servingVerdict({
    headline: `${master} est master`,
    outcomes: [...statusLines(view, false), ...failedRequests],
    areOutcomesFinal: true,
    failure: view.nodes.some(({ status, unborn }) => status !== 'up' && !unborn) && DESPITE_FAILURE,
    links: view.links,
  })
}
