/**
 * Tests the errors for invalid scenarios. Each step of a `story` may wait for an `event` and for `delay` µs, then
 * applies an action (`act`) or shows a cue.
 */
import { describe, expect, it } from 'vitest'
import { etcd } from '../worlds/etcd/world.ts'
import { twoSites } from '../worlds/etcd/test-support.ts'
import { compileEventMatcher } from './match.ts'
import { openRun, playStory } from './run.ts'
import { STEP_LIMIT } from './limits.ts'
import { cuesOf, validateScenario, type Scenario, type Wait } from './scenario.ts'
import { loadWorld, worldNames } from './worlds.ts'

const validScenario: Scenario = {
  id: 'test',
  title: 'Essai',
  world: 'etcd',
  seed: 1,
  description: twoSites(),
  story: [{ cue: 'Début.' }],
}
const cue = { cue: 'Un repère.' }

describe('scenario validation', () => {
  it('accepts a valid scenario', () => {
    expect(validateScenario(validScenario)).toBeNull()
    expect(
      validateScenario({
        ...validScenario,
        tail: 0,
        story: [{ event: 'committed', where: { index: 1, member: 'm1' }, nth: 2, delay: 10, cue: 'x' }],
      }),
    ).toBeNull()
  })

  it.each<[sentence: string, candidate: unknown]>([
    ['le scénario est un objet', null],
    ['le scénario est un objet', 'election'],
    ['« id » manque', { ...validScenario, id: undefined }],
    ['« id » doit être un texte', { ...validScenario, id: 7 }],
    ['« id » ne peut pas être vide', { ...validScenario, id: '' }],
    ['« title » ne peut pas être vide', { ...validScenario, title: '' }],
    ['« world » manque', { ...validScenario, world: undefined }],
    ['« seed » manque', { ...validScenario, seed: undefined }],
    ['« seed » est un nombre entier', { ...validScenario, seed: '1' }],
    ['« seed » est un nombre entier', { ...validScenario, seed: 1.5 }],
    ['« seed » ne peut pas être négatif', { ...validScenario, seed: -1 }],
    ['« seed » dépasse 4 294 967 295', { ...validScenario, seed: 2 ** 32 }],
    ['« tail » ne peut pas être négatif', { ...validScenario, tail: -1 }],
    ['« story » manque', { ...validScenario, story: undefined }],
    ['« story » est une liste d’étapes', { ...validScenario, story: {} }],
    ['« story » n’a aucun repère (« cue »)', { ...validScenario, story: [] }],
    ['« story » n’a aucun repère (« cue »)', { ...validScenario, story: [{ act: { type: 'crash' } }] }],
    [`« story » compte plus de ${STEP_LIMIT} étapes`, { ...validScenario, story: new Array(STEP_LIMIT + 1).fill(cue) }],
    [
      '« story.1 » est soit un repère (« cue »), soit une action (« act »)',
      { ...validScenario, story: [cue, { delay: 1 }] },
    ],
    [
      '« story.0 » est soit un repère (« cue »), soit une action (« act »)',
      { ...validScenario, story: [{ ...cue, act: { type: 'crash' } }] },
    ],
    ['« story.0.cue » ne peut pas être vide', { ...validScenario, story: [{ cue: '' }] }],
    ['« story.0.act.type » manque', { ...validScenario, story: [{ act: { member: 'm1' } }, cue] }],
    ['« story.0.act » est une action, nommée par son « type »', { ...validScenario, story: [{ act: 'crash' }, cue] }],
    ['« story.0.event » ne peut pas être vide', { ...validScenario, story: [{ ...cue, event: '' }] }],
    [
      '« story.0 » a « where » ou « nth » sans « event »',
      { ...validScenario, story: [{ ...cue, where: { member: 'm1' } }] },
    ],
    ['« story.0 » a « where » ou « nth » sans « event »', { ...validScenario, story: [{ ...cue, nth: 2 }] }],
    [
      '« story.0.where.member » est un texte ou un nombre',
      { ...validScenario, story: [{ ...cue, event: 'started', where: { member: true } }] },
    ],
    ['« story.0.nth » est un nombre entier', { ...validScenario, story: [{ ...cue, event: 'started', nth: 1.5 }] }],
    ['« story.0.nth » compte à partir de 1', { ...validScenario, story: [{ ...cue, event: 'started', nth: 0 }] }],
    ['« story.0.delay » est un nombre entier de µs', { ...validScenario, story: [{ ...cue, delay: 0.5 }] }],
    ['« story.0.delay » ne peut pas être négatif', { ...validScenario, story: [{ ...cue, delay: -1 }] }],
    ['« story.0.delay » dépasse un jour', { ...validScenario, story: [{ ...cue, delay: 86_400_000_001 }] }],
  ])('%s', (errorMessage, candidate) => {
    expect(validateScenario(candidate)).toBe(errorMessage)
  })

  it('names an unknown step field', () => {
    expect(validateScenario({ ...validScenario, story: [{ ...cue, evnet: 'started' }] })).toMatch(
      /^« story\.0\.evnet » /,
    )
  })

  it('runs in openRun, whose error names the scenario', () => {
    expect(() => openRun(etcd, { ...validScenario, seed: -1 })).toThrow(
      'Scénario « test » : « seed » ne peut pas être négatif.',
    )
    expect(() => openRun(etcd, null as never)).toThrow('le scénario est un objet')
    expect(() => openRun(etcd, { ...validScenario, description: { ...twoSites(), members: [] } })).toThrow(
      'Scénario « test » : « members » compte de 1 à 51 membres.',
    )
  })

  it('cuesOf lists the captions in order', () => {
    expect(cuesOf({ story: [{ cue: 'a' }, { act: { type: 'crash' } }, { cue: 'b' }] })).toEqual(['a', 'b'])
  })
})

describe('a step’s condition', () => {
  const { state } = openRun(etcd, validScenario).recorder
  const compileCondition = (wait: Wait) => compileEventMatcher(etcd, state, wait)

  it('compiles labels to field positions and values', () => {
    const { code, fields } = compileCondition({ event: 'role-changed', where: { member: 'm3', to: 'leader', term: 4 } })
    expect(etcd.eventTypes[code].name).toBe('role-changed')
    // [position, value] of `member` (m3 is 3), `to` (the leader role is 2) and `term`.
    expect(fields).toEqual([
      [0, 3],
      [2, 2],
      [3, 4],
    ])
  })

  it.each<[sentence: string, wait: Wait]>([
    ['l’événement « role-change » n’existe pas', { event: 'role-change' }],
    ['l’événement « started » n’a pas de champ « leader »', { event: 'started', where: { leader: 'm1' } }],
    ['« m9 » n’est pas une valeur de « member »', { event: 'started', where: { member: 'm9' } }],
    ['« chef » n’est pas une valeur de « to »', { event: 'role-changed', where: { to: 'chef' } }],
    ['« deux » n’est pas une valeur de « term »', { event: 'role-changed', where: { term: 'deux' } }],
  ])('fails with: %s', (errorMessage, wait) => {
    expect(() => compileCondition(wait)).toThrow(errorMessage)
    const run = openRun(etcd, { ...validScenario, story: [{ cue: 'Début.' }, { ...wait, cue: 'Jamais.' }] })
    expect(() => playStory(run)).toThrow(`Scénario « test », étape 2 : ${errorMessage}`)
  })

  it('fails the run if not met within a minute', () => {
    const run = openRun(etcd, { ...validScenario, story: [{ cue: 'Début.' }, { event: 'stopped', cue: 'Jamais.' }] })
    expect(() => playStory(run)).toThrow(/étape 2.*stopped.*ne survient pas en 60.s/)
  })

  it('fails the run with the reason if its action is refused', () => {
    const run = openRun(etcd, {
      ...validScenario,
      story: [{ cue: 'Début.' }, { act: { type: 'restart', member: 'm1' }, delay: 1000 }],
    })
    expect(() => playStory(run)).toThrow('Scénario « test », étape 2 : action refusée (already-up, m1).')
  })
})

describe('a world', () => {
  it('is loaded by its name', async () => {
    expect((await loadWorld('etcd')).id).toBe('etcd')
  })

  it.each(['zookeeper', 'toString', ''])('named "%s" is rejected with the list of known worlds', async name => {
    await expect(loadWorld(name)).rejects.toThrow(
      `Monde inconnu : « ${name} ». Mondes connus : ${worldNames.join(', ')}.`,
    )
  })
})
