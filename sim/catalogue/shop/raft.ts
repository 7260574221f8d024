/**
 * Scenarios that explain Raft through an example shop's Deployment: a write, the two kinds of read, latency, a replaced
 * member, and two members on A with one on B. `cue(caption, when, ...highlighted)` pauses on a caption.
 */
import type { Scenario } from '../../run/scenario.ts'
import { withSpare } from '../sites.ts'
import {
  ACKNOWLEDGED,
  act,
  afterEvent,
  etcdCluster,
  cue,
  deployV1,
  ELECTED,
  kubectlOnA,
  kubectlOnB,
  kubectlOnEachSite,
  opsOnB,
  readImage,
  setImage,
  TIMED_OUT,
  runCommand,
} from './steps.ts'

const write: Scenario = {
  id: 'shop-write',
  title: 'Un déploiement, jusqu’au quorum',
  // Slow enough for the entry to be visibly on its way to m3 when it commits.
  ...etcdCluster([kubectlOnB], { links: [{ between: ['A', 'B'], latency: 3_500 }] }),
  story: [
    deployV1(),
    cue('La boutique tourne en v1. Depuis B, on va déployer la v2.', ACKNOWLEDGED),
    setImage('v2'),
    cue(
      'm3 n’est pas leader : il transmet la demande à m1.',
      afterEvent('message-sent', { message: 'MsgProp' }, 700),
      'm3',
    ),
    cue(
      'm1 l’ajoute à son journal : une seule copie, rien n’est commité.',
      afterEvent('appended', { member: 'm1' }, 150),
      'm1',
    ),
    cue(
      'm2 l’a aussi : à deux sur trois, elle est commitée, sans attendre m3.',
      afterEvent('committed', { member: 'm2' }, 20),
      'm2',
    ),
    cue('m3 l’apprend ensuite : kubectl reçoit « OK » et rend la main.', ACKNOWLEDGED, 'kubectl'),
  ],
}

const reads: Scenario = {
  id: 'shop-reads',
  title: 'Quelle image tourne ? Deux façons de lire',
  ...etcdCluster([kubectlOnA, opsOnB]),
  story: [
    deployV1(),
    { ...readImage(false), ...ACKNOWLEDGED },
    cue('Lecture linéarisable : le quorum confirme que la réponse est à jour.', ACKNOWLEDGED, 'ops'),
    act({ type: 'cut', from: 'A', to: 'B' }),
    setImage('v2'),
    cue('Le lien est coupé. A garde le quorum et passe en v2.', ACKNOWLEDGED, 'A–B', 'kubectl'),
    readImage(true),
    cue('Lecture sérialisable, sur B : m3 répond seul, avec l’ancienne valeur.', ACKNOWLEDGED, 'm3', 'ops'),
    readImage(false),
    cue('Lecture linéarisable, sur B : sans quorum, aucune réponse.', TIMED_OUT, 'ops'),
  ],
}

// `plus`: µs to wait after the step's event, or else after the previous step.
const REPLICATED_TO_B = { ...ACKNOWLEDGED, plus: 60_000 }

const latency: Scenario = {
  id: 'shop-latency',
  title: 'Ce que la distance coûte à chaque écriture',
  ...etcdCluster(kubectlOnEachSite, { links: [{ between: ['A', 'B'], latency: 20_000 }] }),
  story: [
    deployV1('kubectl A'),
    cue('Le quorum est sur A : une écriture faite sur A n’attend pas B.', REPLICATED_TO_B, 'A–B', 'kubectl A'),
    setImage('v2', 'kubectl B'),
    cue('Depuis B, il faut un aller-retour jusqu’au leader.', REPLICATED_TO_B, 'A–B', 'kubectl B'),
    act({ type: 'crash', member: 'm2' }),
    setImage('v3', 'kubectl A'),
    cue('Sans m2, le quorum passe par B : A paie aussi l’aller-retour.', REPLICATED_TO_B, 'A–B', 'kubectl A'),
    setImage('v4', 'kubectl B'),
    cue('Et B le paie deux fois : pour joindre le leader, puis pour le quorum.', REPLICATED_TO_B, 'A–B', 'kubectl B'),
  ],
}

const addM4 = act({ type: 'ask', client: 'ops', call: { kind: 'member-add', name: 'm4' } })

const replaceMember: Scenario = {
  id: 'shop-member-replaced',
  title: 'Remplacer un membre, commande par commande',
  ...etcdCluster([kubectlOnA, { ...opsOnB, endpoints: ['m1'] }], withSpare),
  story: [
    deployV1(),
    // etcd refuses membership changes until its members have been connected for 5 s.
    act({ type: 'crash', member: 'm3' }, 6_000_000),
    cue('m3 est mort. Le quorum tient, et une machine neuve attend : m4.', { plus: 1_500_000 }, 'm3'),
    addM4,
    cue(
      'Ajouter m4 d’abord ? Refusé : à quatre, il faudrait trois voix.',
      afterEvent('request-ended', { why: 'unhealthy' }),
      'ops',
    ),
    act({ type: 'ask', client: 'ops', call: { kind: 'member-remove', name: 'm3' } }),
    cue('On retire d’abord m3 : il reste deux membres, et les deux répondent.', ACKNOWLEDGED, 'm3'),
    addM4,
    cue('On ajoute m4 ensuite : il compte déjà, sans avoir démarré.', ACKNOWLEDGED, 'm4'),
    runCommand('etcd --name m4 --initial-cluster-state existing'),
    cue(
      'm4 démarre et reçoit le journal : trois voix sur trois.',
      afterEvent('applied', { member: 'm4' }, 50_000),
      'm4',
    ),
  ],
}

const twoOne: Scenario = {
  id: 'shop-two-one',
  title: '2/1 : sans A, plus de déploiement',
  ...etcdCluster([kubectlOnB]),
  story: [
    deployV1(),
    cue('Deux membres sur A, un sur B : m3 a une voix sur trois.', ACKNOWLEDGED),
    act({ type: 'lose-site', site: 'A' }),
    setImage('v2'),
    cue(
      'A est perdu. m3 se présente : il a une voix, il lui en faut deux.',
      afterEvent('role-changed', { member: 'm3', to: 'candidate' }),
      'm3',
    ),
    cue('m3 recommence, élection après élection. kubectl abandonne.', TIMED_OUT, 'm3', 'kubectl'),
    act({ type: 'restore-site', site: 'A' }),
    { ...setImage('v2'), ...ELECTED },
    cue('A revient : un leader est élu, et le déploiement, relancé, passe.', ACKNOWLEDGED, 'A'),
    act({ type: 'cut', from: 'A', to: 'B' }),
    setImage('v3'),
    cue('Seul le lien est coupé : A vit, mais m3 entend le même silence.', TIMED_OUT, 'A–B', 'm3'),
  ],
}

export const raftScenarios = [write, reads, latency, replaceMember, twoOne]
