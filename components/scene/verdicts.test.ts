/**
 * Tests the verdict and advice shown above each simulated system. `forecastRecovery` simulates ahead to tell whether an
 * outage ends without intervention. The custom cluster is the one that users configure on the lab page.
 */
import { expect, it } from 'vitest'
import { startCluster } from '../../tests/support/cluster.ts'
import { scenarios } from '../../tests/support/scenarios.ts'
import type { EtcdView } from '../../sim/worlds/etcd/view/view.ts'
import { SECOND } from '../../sim/kernel/time.ts'
import type { AnyWorld } from '../../sim/kernel/world.ts'
import { cueInstant, frameAt, openRun, playStory } from '../../sim/run/run.ts'
import { loadWorld } from '../../sim/run/worlds.ts'
import { stating, type Fact } from '../../tests/support/stating.ts'
import { customClusterScenario, DEFAULT_CUSTOM_CLUSTER } from '../lab/custom-cluster.ts'
import { forecastRecovery } from '../player/recovery-forecast.ts'
import type { Verdict } from './renderer.ts'
import { adviceOf } from './etcd/advice.ts'
import { verdictOf as elasticVerdict } from './elasticsearch/verdict.ts'
import { verdictOf as fleetVerdict } from './fleet/verdict.ts'
import { verdictOf as kafkaVerdict } from './kafka/verdict.ts'
import { verdictOf as noQuorumVerdict } from './noquorum/verdict.ts'
import { verdictOf as platformVerdict } from './platform/verdict.ts'
import { verdictOf as etcdVerdict } from './etcd/verdict.ts'
import { verdictText } from '../player/verdict-text.ts'

const VERDICTS: Readonly<Record<string, (view: never, at: number) => Verdict>> = {
  'etcd': etcdVerdict,
  'noquorum': noQuorumVerdict,
  'kafka': kafkaVerdict,
  'elasticsearch': elasticVerdict,
  'fleet': fleetVerdict,
  'platform': platformVerdict,
  'platform-etcd': platformVerdict,
}
const worlds: Record<string, AnyWorld> = Object.fromEntries(
  await Promise.all(Object.keys(VERDICTS).map(async id => [id, await loadWorld(id)])),
)

/** The verdict and advice at a cue. The tone is 'good unaided' after a recovery without intervention. */
function verdictAt(id: string, cue: number) {
  const scenario = scenarios.find(s => s.id === id)!
  const run = openRun(worlds[scenario.world], scenario)
  const at = cueInstant(run, cue)
  const { verdict, next } = forecastRecovery(VERDICTS[scenario.world], run, frameAt(run, at).view, at)
  if (verdict.tone === 'good' && next !== '') return { tone: 'good unaided', text: verdictText(verdict) }
  return { tone: verdict.tone, text: `${verdictText(verdict)} ${next}` }
}

/** Advice that may name no site or machine, so `stating` would not notice it where it does not belong. */
const ADVICE = ['attendez', 'intervenir', 'trois sites', 'rétablissez', 'sauvegarde', 'abaissez', 'basculez']

it.each<[id: string, cue: number, tone: string, facts: Fact[]]>([
  ['election', 0, 'waiting', ['pas encore de leader', 'on vote', 'attendez']],
  // Two of the three members have different cluster tokens, so no election ever succeeds.
  ['wrong-token', 1, 'bad', ['pas encore de leader', 'on vote', 'intervenir']],
  ['election', 3, 'good', ['tout va bien', 'm1', 'est leader']],
  ['three-zones', 1, 'good unaided', ['m2', 'est leader', 2, 3, 'suffisent']],
  // Not unaided: an operator has restored A in the meantime.
  ['three-zones', 2, 'good', ['m1', 'est leader', 2, 3, 'suffisent']],
  ['two-two-one', 3, 'bad', ['personne ne peut écrire', 2, 5, 3, 'redémarrez', 'm1', 'ou', 'm2']],
  [
    'forced-loss',
    1,
    'bad',
    ['personne ne peut écrire', 0, 3, 2, 'rétablissez', 'A', 'éteignez', 'A', 'pour de bon', 'copiez', 'm3'],
  ],
  ['split-brain-no-quorum', 4, 'bad', ['une écriture', 'perdue']],
  ['kafka-min-three', 2, 'bad', ['commandes', 'refuse', 2, 3, 'abaissez']],
  [
    'kafka-controllers-lost',
    1,
    'bad',
    ['personne n’écrit', 'commandes', 1, 3, 2, 'trois sites', 'rétablissez', 'A', 'basculez'],
  ],
  ['es-two-one', 3, 'bad', ['personne ne peut écrire', 1, 3, 2, 'trois sites', 'rétablissez', 'A', 'sauvegarde']],
  ['es-tiebreaker', 3, 'bad', ['es-b', 'est master', 'on écrit', 'manque une copie', 'rétablissez', 'A']],
  ['es-crowded', 1, 'waiting', ['es-b', 'est master', 'on écrit', 'manque une copie', 'attendez']],
  ['es-one-by-one', 1, 'good unaided', ['es-a2', 'est master', 'panne']],
  ['edge-probe', 2, 'bad', ['deux primaires', 'n1', 'n2', 'rétablissez', 'n1–n2']],
  // This client must be rerouted manually even though a primary exists.
  ['edge-arbiter', 1, 'bad', ['caisse 1', 'n’écrit plus', '1,2', 'n2', 'est primaire', 'envoyez', 'caisse 1', 'n2']],
  ['edge-fencing', 2, 'good', ['on écrit', 'n2']],
  ['edge-fencing', 3, 'bad', ['personne n’écrit', '3,7', 'rétablissez', 'n1–n2']],
  ['two-clusters', 3, 'bad', ['personne n’écrit', '1,4', 'faites', 'B']],
  ['stretched-lost', 2, 'bad', ['personne n’écrit', '1,4', 'restaurez', 'quorum', 'B']],
  ['mono-cp-stretched', 1, 'waiting', ['boutique', 'ne répond', 67, 'personne ne décide', 0, 1, 1, 'attendez']],
  // One healthy application must not hide the failed ones.
  ['site-loss', 3, 'bad', ['vitrine', 'répond', 'imprimante', 'commandes', 'ne tournent plus', 'rétablissez', 'A']],
  ['split-brain', 2, 'bad', ['deux clusters', 'éteignez']],
  ['two-two-witness', 1, 'waiting', ['répond', 'panne', 'attendez']],
  ['three-zero', 1, 'good unaided', ['boutique', 'répond', 'panne']],
  [
    'three-zero',
    2,
    'bad',
    [
      'boutique',
      'ne répond plus',
      'personne ne décide',
      0,
      3,
      2,
      'trois sites',
      'rétablissez',
      'A',
      'éteignez',
      'A',
      'pour de bon',
      'restaurez',
      'sauvegarde',
    ],
  ],
])('%s, cue %i: %s, %j', (id, cue, tone, facts) => {
  const verdict = verdictAt(id, cue)
  expect(verdict).toEqual({ tone, text: stating(...facts) })
  const adviceGiven = ADVICE.filter(advice => verdict.text.toLowerCase().includes(advice))
  expect(facts).toEqual(expect.arrayContaining(adviceGiven))
})

it('warns when the writes that Kafka accepts are on one site only', () => {
  expect(verdictAt('kafka-min-three', 3)).toEqual({
    tone: 'bad',
    text: expect.stringMatching(/^On écrit.* sur B seul/),
  })
})

it('after a restore, reports the cluster that accepts writes, and what the backup lacked', () => {
  expect(verdictAt('revision-bumped', 3)).toEqual({
    tone: 'bad',
    text: expect.stringMatching(/^m\d est leader\D+3\sécritures perdues/),
  })
})

it.each([
  ['a member that it does not call', ['m1'], undefined],
  ['only one of its endpoints', ['m3', 'm1'], undefined],
  ['its only endpoint', ['m3'], stating('dirigez', 'c1', 'vers', '…')],
])(
  'advises a client to call another member only if it has none left: a site is lost with %s',
  (_, endpoints, remedy) => {
    const cluster = startCluster('AAC', {
      sites: [{ name: 'A' }, { name: 'B' }, { name: 'C' }],
      clients: [{ name: 'c1', site: 'B', endpoints }],
    })
    cluster.act({ type: 'lose-site', site: 'C' }, 10 * SECOND)
    cluster.act({ type: 'cut', from: 'A', to: 'B' })
    cluster.act({ type: 'write', client: 'c1' }, 10 * SECOND)
    cluster.act({ type: 'heal', from: 'A', to: 'B' })
    const verdict = etcdVerdict(cluster.view(), cluster.at())
    expect([verdict.detail, verdict.remedy]).toEqual([stating('c1', 'sans réponse'), remedy])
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
    const run = openRun(worlds.etcd, scenario, [...earlierActions, addMemberAt(requestedAt)])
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
