/** Tests the card shown above each simulated system. The custom cluster is the one that users configure in the lab. */
import { expect, it } from 'vitest'
import { startCluster } from '../../tests/support/cluster.ts'
import { scenarios } from '../../tests/support/scenarios.ts'
import type { EtcdView } from '../../sim/worlds/etcd/view/view.ts'
import { SECOND } from '../../sim/kernel/time.ts'
import { cueInstant, frameAt, openRun, playStory } from '../../sim/run/run.ts'
import { loadWorld } from '../../sim/run/worlds.ts'
import { stating, type Fact } from '../../tests/support/stating.ts'
import { customClusterScenario, DEFAULT_CUSTOM_CLUSTER } from '../lab/custom-cluster.ts'
import { cardAt, cardText } from '../../tests/support/cards.ts'
import { verdictText } from '../player/verdict-text.ts'
import { loadRenderer } from '../player/worlds.ts'
import { adviceOf } from './etcd/advice.ts'
import { verdictOf as etcdVerdict } from './etcd/verdict.ts'

const etcdWorld = await loadWorld('etcd')

/** The card at a cue. The tone is 'good unaided' after a recovery without intervention. */
async function verdictAt(id: string, cue: number) {
  const scenario = scenarios.find(s => s.id === id)!
  const run = openRun(await loadWorld(scenario.world), scenario)
  const card = cardAt(await loadRenderer(scenario.world), run, cueInstant(run, cue))
  const { verdict, next } = card
  if (verdict.tone === 'good' && next !== '') return { tone: 'good unaided', text: verdictText(verdict) }
  return { tone: verdict.tone, text: cardText(card) }
}

/** Advice that may name no site or machine, so `stating` would not notice it where it does not belong. */
const ADVICE = ['attendez', 'opérateur', 'rétablir', 'redémarrer', 'abaisser']

it.each<[id: string, cue: number, tone: string, facts: Fact[]]>([
  ['election', 0, 'waiting', ['pas encore de leader', 'on vote', 'attendez']],
  ['wrong-token', 1, 'bad', ['pas encore de leader', 'on vote', 'redémarrer', 'm2']],
  ['election', 3, 'good', ['tout va bien', 'm1', 'est leader']],
  ['three-zones', 1, 'good unaided', ['m2', 'est leader', 2, 3, 'suffisent']],
  // Not unaided: an operator has restored A in the meantime.
  ['three-zones', 2, 'good', ['m1', 'est leader', 2, 3, 'suffisent']],
  ['two-two-one', 3, 'bad', ['personne ne peut écrire', 2, 5, 3, 'rétablir', 'C']],
  ['forced-loss', 1, 'bad', ['personne ne peut écrire', 0, 3, 2, 'rétablir', 'A', 'redémarrer', 'm3']],
  ['split-brain-no-quorum', 4, 'bad', ['une écriture', 'perdue']],
  ['kafka-min-three', 2, 'bad', ['commandes', 'refuse', 2, 3, 'peut perdre', 'abaisser', 2]],
  ['kafka-controllers-lost', 1, 'bad', ['personne n’écrit', 'commandes', 1, 3, 2, 'rétablir', 'A']],
  ['es-two-one', 3, 'bad', ['personne ne peut écrire', 1, 3, 2, 'rétablir', 'A']],
  ['es-tiebreaker', 3, 'waiting', ['es-b', 'est master', 'on écrit', 'manque une copie', 'rétablir', 'A']],
  ['es-crowded', 1, 'waiting', ['es-b', 'est master', 'on écrit', 'manque une copie', 'attendez']],
  ['es-one-by-one', 1, 'good unaided', ['es-a2', 'est master', 'panne']],
  ['edge-probe', 2, 'bad', ['deux primaires', 'n1', 'n2', 'efface', 9, 'opérateur', 'rétablir', 'n1–n2']],
  ['edge-arbiter', 1, 'bad', ['échouent', 'caisse 1', '1,2', 'n2', 'est primaire', 'rétablir', 'n1']],
  ['edge-fencing', 2, 'good', ['on écrit', 'n2']],
  ['edge-fencing', 3, 'bad', ['personne n’écrit', '3,7', 'rétablir', 'n1–n2']],
  ['two-clusters', 3, 'bad', ['personne n’écrit', '1,4', 'rétablir', 'A']],
  ['stretched-lost', 2, 'bad', ['personne n’écrit', '1,4', 'rétablir', 'A']],
  [
    'mono-cp-stretched',
    1,
    'waiting',
    ['boutique', 'ne répond', 67, 'personne ne décide', 'le seul control plane', 'attendez'],
  ],
  // One healthy application must not hide the failed ones.
  ['site-loss', 3, 'bad', ['vitrine', 'répond', 'imprimante', 'commandes', 'ne tournent plus', 'rétablir', 'A']],
  ['split-brain', 2, 'bad', ['deux clusters', 'efface', 1, 'opérateur', 'éteindre', 'A', 'pour de bon']],
  ['two-two-witness', 1, 'waiting', ['répond', 'panne', 'attendez']],
  ['three-zero', 1, 'good unaided', ['boutique', 'répond', 'panne']],
  ['three-zero', 2, 'bad', ['boutique', 'ne répond plus', 'personne ne décide', 0, 3, 2, 'rétablir', 'A']],
])('%s, cue %i: %s, %j', async (id, cue, tone, facts) => {
  const verdict = await verdictAt(id, cue)
  expect(verdict).toEqual({ tone, text: stating(...facts) })
  const adviceGiven = ADVICE.filter(advice => verdict.text.toLowerCase().includes(advice))
  expect(facts).toEqual(expect.arrayContaining(adviceGiven))
})

it('warns when the writes that Kafka accepts are on one site only', async () => {
  expect(await verdictAt('kafka-min-three', 3)).toEqual({
    tone: 'waiting',
    text: expect.stringMatching(/^On écrit.* sur B seul/),
  })
})

it('after a restore, reports the cluster that accepts writes, and what the backup lacked', async () => {
  expect(await verdictAt('revision-bumped', 3)).toEqual({
    tone: 'bad',
    text: expect.stringMatching(/^m\d est leader\D+3\sécritures perdues/),
  })
})

it.each([
  ['a member that it does not call', ['m1'], 'sans réponse'],
  ['only one of its endpoints', ['m3', 'm1'], 'sans réponse'],
  ['its only endpoint', ['m3'], 'ne peut pas écrire'],
])(
  'says that a client is blocked only if it has no member left to call: a site is lost with %s',
  (_, endpoints, fact) => {
    const cluster = startCluster('AAC', {
      sites: [{ name: 'A' }, { name: 'B' }, { name: 'C' }],
      clients: [{ name: 'c1', site: 'B', endpoints }],
    })
    cluster.act({ type: 'lose-site', site: 'C' }, 10 * SECOND)
    cluster.act({ type: 'cut', from: 'A', to: 'B' })
    cluster.act({ type: 'write', client: 'c1' }, 10 * SECOND)
    cluster.act({ type: 'heal', from: 'A', to: 'B' })
    const verdict = etcdVerdict(cluster.view(), cluster.at())
    expect(verdict.detail).toEqual(stating('c1', fact))
  },
)

it('an early member addition is refused with a retry time at which it succeeds', () => {
  let scenario = customClusterScenario({ ...DEFAULT_CUSTOM_CLUSTER, hasSpares: true }, 1)
  const addMemberAt = (at: number) => ({
    at,
    id: `a${at}`,
    action: { type: 'ask', client: 'kubectl A', call: { kind: 'member-add', name: 'm4' } },
  })
  const adviceAt = (
    requestedAt: number,
    at: number,
    ...earlierActions: { at: number; id: string; action: { type: string } }[]
  ) => {
    const run = openRun(etcdWorld, scenario, [...earlierActions, addMemberAt(requestedAt)])
    playStory(run)
    return adviceOf(frameAt<EtcdView>(run, at).view, at)?.text.replaceAll(/\s/g, ' ') ?? ''
  }
  const earlyAdvice = adviceAt(2_500_000, 2_900_000)
  const retrySeconds = /t = ([\d,]+) s/.exec(earlyAdvice)?.[1]
  expect(earlyAdvice).toEqual(stating('refuse', 'm4', 'unhealthy cluster', 5, retrySeconds!))
  const retryAt = Number(retrySeconds!.replace(',', '.')) * 1_000_000
  expect(adviceAt(retryAt, retryAt + 400_000)).toBe('')
  // A request sent before the first election waits for a leader and is then refused.
  expect(adviceAt(1_000_000, 2_900_000)).toBe(earlyAdvice)
  const earlierAction = (type: string, fields: object) => ({ at: 8_000_000, id: 'first', action: { type, ...fields } })
  expect(adviceAt(9_000_000, 9_400_000, earlierAction('cut', { from: 'm1', to: 'm2' }))).toEqual(
    stating('refuse', 'm4', 'm1', 'm2', 'rétablissez'),
  )
  // Only 3.4 treats a paused member as disconnected.
  expect(adviceAt(14_000_000, 14_400_000, earlierAction('pause', { member: 'm3' }))).toBe('')
  scenario = customClusterScenario({ ...DEFAULT_CUSTOM_CLUSTER, hasSpares: true, version: '3.4.23' }, 1)
  expect(adviceAt(14_000_000, 14_400_000, earlierAction('pause', { member: 'm3' }))).toEqual(
    stating('refuse', 'm4', 'm3', 'figé', 'reprenez'),
  )
})
