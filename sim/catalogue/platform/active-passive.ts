/** Active/passive: the age of the copy sets the RPO, and the manual recovery sets the RTO. */
import { SECOND } from '../../kernel/time.ts'
import type { Scenario } from '../../run/scenario.ts'
import { HOUR, MINUTE, shopHosts } from './sites.ts'

const service = { name: 'boutique', rate: 100, vms: ['boutique'] }
/** `sample`: the interval between two measurements of the traffic. */
const settings = { sample: 5 * MINUTE }

/** Illustrative times: a nightly backup at 02:00, the failure at 10:00, and a four-hour restore from noon. */
export const activePassiveBackup: Scenario = {
  id: 'active-passive-backup',
  title: 'Actif/passif par sauvegarde',
  world: 'platform',
  seed: 1,
  description: {
    ...shopHosts,
    service,
    settings: { sample: 15 * MINUTE },
    vms: [{ name: 'boutique', host: 'esx-a', role: 'app', disk: 'site' }],
    storage: { backup: { first: 2 * HOUR, every: 24 * HOUR, to: 'B', restore: 4 * HOUR - 2 * MINUTE } },
  },
  // Timed steps: `act` applies an action, and `cue` pauses on a caption and highlights `focus`.
  // A step happens `plus` µs after its `event`, or else after the previous step.
  story: [
    {
      cue: 'La boutique tourne sur A. Chaque nuit, à 2 h, une copie part sur B.',
      focus: ['copies'],
      plus: 2 * HOUR + MINUTE,
    },
    { act: { type: 'lose-site', site: 'A' }, plus: 8 * HOUR - MINUTE },
    {
      cue: 'À 10 h, A brûle : huit heures de commandes sont perdues.',
      focus: ['rpo'],
      event: 'vm-stuck',
      plus: 12 * SECOND,
    },
    { act: { type: 'restore-backup', vm: 'boutique' }, plus: 2 * HOUR - 30 * SECOND },
    {
      cue: 'À 16 h, la boutique rouvre sur B, après six heures porte close.',
      focus: ['boutique', 'rto'],
      plus: 4 * HOUR + MINUTE,
    },
  ],
}

/** A copy every five minutes, the loss three minutes after one, and a quarter of an hour to notice, decide and boot. */
export const activePassiveMirror: Scenario = {
  id: 'active-passive-mirror',
  title: 'Actif/passif par miroir',
  world: 'platform',
  seed: 1,
  description: {
    ...shopHosts,
    service,
    settings,
    vms: [{ name: 'boutique', host: 'esx-a', role: 'app', disk: 'replicated' }],
    // `every`: the disk replication interval, µs.
    storage: { every: 5 * MINUTE },
  },
  story: [
    {
      cue: 'Toutes les cinq minutes, la boutique est recopiée sur B, qui attend.',
      focus: ['copies'],
      plus: 10 * HOUR + MINUTE,
    },
    { act: { type: 'lose-site', site: 'A' }, plus: 2 * MINUTE },
    {
      cue: 'À 10 h 03, A brûle : trois minutes de commandes sont perdues.',
      focus: ['rpo'],
      event: 'vm-stuck',
      plus: 12 * SECOND,
    },
    { act: { type: 'fail-over', vm: 'boutique' }, plus: 12 * MINUTE + 30 * SECOND },
    {
      cue: 'À 10 h 18, la boutique rouvre sur B : un quart d’heure d’arrêt.',
      focus: ['boutique', 'rto'],
      event: 'recovered',
      plus: 30 * SECOND,
    },
  ],
}

/**
 * Adds an opening caption (`cue`) just before the disk is copied, so that the first click shows the copy in transit.
 */
function startingBeforeCopy(scenario: Scenario, cue: string): Scenario {
  const [afterCopy, ...rest] = scenario.story
  const timeBeforeCopy = MINUTE + 500_000
  return {
    ...scenario,
    id: `${scenario.id}-copy`,
    title: `${scenario.title}, dès la copie`,
    story: [
      { cue, focus: ['boutique'], plus: afterCopy.plus! - timeBeforeCopy },
      { ...afterCopy, plus: timeBeforeCopy },
      ...rest,
    ],
  }
}

export const backupFromCopy = startingBeforeCopy(
  activePassiveBackup,
  'A sert les clients. B ne garde qu’une sauvegarde.',
)
export const mirrorFromCopy = startingBeforeCopy(activePassiveMirror, 'A sert les clients. B tient une réplique prête.')
