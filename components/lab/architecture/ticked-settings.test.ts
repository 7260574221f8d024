/** Presses every button of the lab on every architecture, and compares what is simulated and what is downloaded. */
import { readdirSync } from 'node:fs'
import { isDeepStrictEqual } from 'node:util'
import { expect, it } from 'vitest'
import { composeFile } from '../../../sim/architecture/compose.ts'
import {
  COMPARED,
  ENTRY_POINTS,
  REMEDIES,
  SITE_NAMES,
  withControlPlane,
  withRemedy,
  withSettings,
  withThreeZones,
  type Architecture,
} from '../../../sim/architecture/settings.ts'
import type { PlatformDescription } from '../../../sim/worlds/platform/description.ts'
import { allArchitectures } from '../../../tests/support/architectures.ts'
import { architectureFiles } from '../../../tests/support/scenarios.ts'
import { purposesOf } from './settings-files.ts'

type Button = [name: string, press: (architecture: Architecture) => Architecture | null]

const FILES = readdirSync('public/reglages')
const CHOICES: Partial<Architecture>[] = [
  ...[null, ...SITE_NAMES].map(witness => ({ witness })),
  ...ENTRY_POINTS.map(entryPoint => ({ entryPoint })),
  { entrySite: 'A' },
  { entrySite: 'B' },
]
/** A cure's button is a series of these and of ticks. */
const LAYOUT_BUTTONS: Button[] = [
  ...Object.entries(COMPARED)
    .filter(([, start]) => start.remedies.length === 0)
    .map(([key, start]): Button => [key, () => start]),
  ...SITE_NAMES.flatMap(site =>
    ([1, -1] as const).map((step): Button => [`${site} ${step}`, each => withControlPlane(each, site, step)]),
  ),
  ...CHOICES.map((choice): Button => [JSON.stringify(choice), each => withSettings(each, choice)]),
  ['three zones', withThreeZones],
]
const BOXES = REMEDIES.map((remedy): Button => [
  remedy,
  each => withRemedy(each, remedy, !each.remedies.includes(remedy)),
])

const keyOf = (architecture: Architecture) => Object.values(architecture).join(' ')
const architectures = allArchitectures().filter(({ clusters }) => clusters === 1)
const settingsByKey = new Map(architectures.map(each => [keyOf(each), readSettings(each)]))
const settingsOf = (architecture: Architecture) => settingsByKey.get(keyOf(architecture))!

/** Everything that a box can change. */
function readSettings(architecture: Architecture) {
  const { description } = composeFile(architecture, architectureFiles) as { description: PlatformDescription }
  const { database, service, workloads, entryPoint, vms } = description
  return {
    database,
    service,
    workloads,
    releasesVip: entryPoint!.releaseVip,
    workers: vms.filter(({ role }) => role === 'node'),
    files: FILES.filter(file => purposesOf(file, architecture).length > 0),
  }
}

/** The first few presses that break the rule. */
function findPresses(buttons: Button[], breaksRule: (before: Architecture, after: Architecture) => boolean): string[] {
  const presses = architectures.flatMap(before =>
    buttons.flatMap(([name, press]) => {
      const after = press(before)
      return after?.clusters === 1 && breaksRule(before, after) ? `${name} on ${keyOf(before)}` : []
    }),
  )
  return presses.slice(0, 5)
}

it('keeps the settings of every box that a change of layout leaves ticked', () => {
  const changesSettings = (before: Architecture, after: Architecture) =>
    !isDeepStrictEqual(settingsOf(after), settingsOf(withSettings(before, { remedies: after.remedies })))
  expect(findPresses(LAYOUT_BUTTONS, changesSettings)).toEqual([])
})

it('keeps the two-site database file until its box is unticked, or another database file replaces it', () => {
  const databaseFilesOf = (each: Architecture) => settingsOf(each).files.filter(file => file.startsWith('base-'))
  const hasDefaults = (each: Architecture) =>
    isDeepStrictEqual(settingsOf(each).database, settingsOf(COMPARED.twoOne).database)
  const losesFile = (before: Architecture, after: Architecture) =>
    databaseFilesOf(before).includes('base-deux-sites.yaml') &&
    after.remedies.includes('sameZone') &&
    (databaseFilesOf(after).length !== 1 || hasDefaults(after))
  expect(findPresses([...LAYOUT_BUTTONS, ...BOXES], losesFile)).toEqual([])
})
