import { describe, expect, it } from 'vitest'
import { CHOICES_YAML, scenarioWithChoices as scenario } from '../../tests/support/choices.ts'
import { encodeLink } from '../formats/link.ts'
import { revisionOf } from '../formats/revisions.ts'
import { readScenario } from '../formats/scenario-file.ts'
import { openLink } from '../formats/share.ts'
import { etcd } from '../worlds/etcd/world.ts'
import type { EtcdView } from '../worlds/etcd/view/view.ts'
import { withChoice, withoutChoices } from './choices.ts'
import { cueInstant, frameAt, openRun } from './run.ts'
import type { Scenario } from './scenario.ts'

function stoppedAt(played: Scenario, cue: number): string[] {
  const run = openRun(etcd, played)
  const { members } = frameAt<EtcdView>(run, cueInstant(run, cue)).view
  return members.filter(({ status }) => status !== 'up').map(({ name }) => name)
}

describe('a choice', () => {
  it('replaces the story after its cue', () => {
    expect(stoppedAt(withChoice(scenario, 'stop-m2'), 1)).toEqual(['m2'])
    expect(stoppedAt(withChoice(scenario, 'then-m3'), 2)).toEqual(['m1', 'm3'])
  })

  it('is the story itself by default', () => {
    expect(withChoice(scenario, 'stop-m1')).toBe(scenario)
    expect(stoppedAt(scenario, 1)).toEqual(['m1'])
  })

  it('changes neither the revision nor the link of its scenario', () => {
    const linkOf = (linked: Scenario) =>
      encodeLink({ scenario: linked, seed: 1, settings: {}, log: [], at: 0 }, { whole: true })
    expect(revisionOf(scenario)).toBe(revisionOf(withoutChoices(scenario)))
    expect(linkOf(scenario)).toBe(linkOf(withoutChoices(scenario)))
  })

  it('is shared as a scenario of its own', async () => {
    const played = withChoice(scenario, 'stop-m2')
    const fragment = encodeLink({ scenario: played, seed: 1, settings: {}, log: [], at: 0 }, { whole: true })
    expect(await openLink(fragment, () => scenario)).toHaveProperty('run.scenario', played)
  })
})

it.each([
  ['name: stop-m2', 'name: Arrêt', 'minuscules'],
  ['name: stop-m2', 'name: stop-m1', 'nom d’un autre choix'],
  ['label: Arrêter m2', `label: ${'x'.repeat(31)}`, '30 caractères'],
  ['label: Arrêter m2', 'lable: Arrêter m2', 'label'],
  ['name: then-m3, from: 1', 'name: then-m3, from: 3', 'de 0 à 2'],
  ['default: true', 'default: false', 'soit ses étapes'],
  ['default: true', 'default: true, from: 2', 's’arrête au repère 2'],
  ['name: then-m3, from: 1', 'name: then-m3, default: true', 'soit ses étapes'],
  ['story: [{ plus: 1s, act: { type: crash, member: m3 } }', 'story: [{ cue: Déjà. }', 'qu’un repère'],
  ['type: crash, member: m2', 'type: krash, member: m2', 'crash'],
  ['type: crash, member: m2', 'type: crash, member: m9', 'choix « stop-m2 », étape 1'],
])('a mistake in a choice is reported at its line: %s as %s', async (right, wrong, cause) => {
  const text = CHOICES_YAML.replace(right, wrong)
  const line = CHOICES_YAML.split('\n').findIndex(each => each.includes(right)) + 1
  const result = await readScenario(text, { fileName: 'cas.yaml', play: true })
  expect(result).toMatchObject({ ok: false, line })
  expect(JSON.stringify(result).replaceAll('\u00A0', ' ')).toContain(cause)
})
