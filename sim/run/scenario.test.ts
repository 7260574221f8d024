/**
 * Tests the errors for invalid scenarios. Each step of a `story` may wait for an `event` and for `plus` µs, then
 * applies an action (`act`) or shows a cue.
 */
import { describe, expect, it } from 'vitest'
import { errorStating, stating, type Fact } from '../../tests/support/stating.ts'
import { etcd } from '../worlds/etcd/world.ts'
import { twoSites } from '../../tests/support/sim/etcd/helpers.ts'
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
        story: [{ event: 'committed', where: { index: 1, member: 'm1' }, nth: 2, plus: 10, cue: 'x' }],
      }),
    ).toBeNull()
  })

  it.each<[facts: Fact[], candidate: unknown]>([
    [['objet'], null],
    [['objet'], 'election'],
    [['id', 'manque'], { ...validScenario, id: undefined }],
    [['id', 'texte'], { ...validScenario, id: 7 }],
    [['id', 'vide'], { ...validScenario, id: '' }],
    [['title', 'vide'], { ...validScenario, title: '' }],
    [['world', 'manque'], { ...validScenario, world: undefined }],
    [['seed', 'manque'], { ...validScenario, seed: undefined }],
    [['seed', 'nombre', 'entier'], { ...validScenario, seed: '1' }],
    [['seed', 'nombre', 'entier'], { ...validScenario, seed: 1.5 }],
    [['seed', 'négatif'], { ...validScenario, seed: -1 }],
    [['seed', 'dépasse', 4_294_967_295], { ...validScenario, seed: 2 ** 32 }],
    [['tail', 'négatif'], { ...validScenario, tail: -1 }],
    [['story', 'manque'], { ...validScenario, story: undefined }],
    [['story', 'liste'], { ...validScenario, story: {} }],
    [['story', 'aucun repère', 'cue'], { ...validScenario, story: [] }],
    [['story', 'aucun repère', 'cue'], { ...validScenario, story: [{ act: { type: 'crash' } }] }],
    [['story', 'plus de', STEP_LIMIT], { ...validScenario, story: new Array(STEP_LIMIT + 1).fill(cue) }],
    [['story.1', 'soit', 'repère', 'cue', 'soit', 'act'], { ...validScenario, story: [cue, { plus: 1 }] }],
    [
      ['story.0', 'soit', 'repère', 'cue', 'soit', 'act'],
      { ...validScenario, story: [{ ...cue, act: { type: 'crash' } }] },
    ],
    [['story.0.cue', 'vide'], { ...validScenario, story: [{ cue: '' }] }],
    [['story.0.act.type', 'manque'], { ...validScenario, story: [{ act: { member: 'm1' } }, cue] }],
    [['story.0.act', 'type'], { ...validScenario, story: [{ act: 'crash' }, cue] }],
    [['story.0.event', 'vide'], { ...validScenario, story: [{ ...cue, event: '' }] }],
    [['story.0', 'where', 'nth', 'sans', 'event'], { ...validScenario, story: [{ ...cue, where: { member: 'm1' } }] }],
    [['story.0', 'where', 'nth', 'sans', 'event'], { ...validScenario, story: [{ ...cue, nth: 2 }] }],
    [
      ['story.0.where.member', 'texte', 'nombre'],
      { ...validScenario, story: [{ ...cue, event: 'started', where: { member: true } }] },
    ],
    [['story.0.nth', 'nombre', 'entier'], { ...validScenario, story: [{ ...cue, event: 'started', nth: 1.5 }] }],
    [['story.0.nth', 'à partir', 1], { ...validScenario, story: [{ ...cue, event: 'started', nth: 0 }] }],
    [['story.0.plus', 'nombre', 'entier', 'µs'], { ...validScenario, story: [{ ...cue, plus: 0.5 }] }],
    [['story.0.plus', 'négatif'], { ...validScenario, story: [{ ...cue, plus: -1 }] }],
    [['story.0.plus', 'dépasse', 'jour'], { ...validScenario, story: [{ ...cue, plus: 86_400_000_001 }] }],
  ])('refuses: %j', (facts, candidate) => {
    expect(validateScenario(candidate)).toEqual(stating(...facts))
  })

  it('names an unknown step field', () => {
    expect(validateScenario({ ...validScenario, story: [{ ...cue, evnet: 'started' }] })).toMatch(
      /^« story\.0\.evnet » /,
    )
  })

  it('runs in openRun, whose error names the scenario', () => {
    expect(() => openRun(etcd, { ...validScenario, seed: -1 })).toThrow(errorStating('test', 'seed', 'négatif'))
    expect(() => openRun(etcd, null as never)).toThrow(errorStating('?', 'objet'))
    expect(() => openRun(etcd, { ...validScenario, description: { ...twoSites(), members: [] } })).toThrow(
      errorStating('test', 'members', 1, 51),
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

  it.each<[facts: Fact[], wait: Wait]>([
    [['role-change', 'n’existe pas', 'role-changed'], { event: 'role-change' }],
    [['started', 'pas de champ', 'leader'], { event: 'started', where: { leader: 'm1' } }],
    [['m9', 'valeur', 'member', 'm1'], { event: 'started', where: { member: 'm9' } }],
    [['chef', 'valeur', 'to'], { event: 'role-changed', where: { to: 'chef' } }],
    [['deux', 'valeur', 'term'], { event: 'role-changed', where: { term: 'deux' } }],
  ])('fails with: %j', (facts, wait) => {
    expect(() => compileCondition(wait)).toThrow(errorStating(...facts))
    const run = openRun(etcd, { ...validScenario, story: [{ cue: 'Début.' }, { ...wait, cue: 'Jamais.' }] })
    expect(() => playStory(run)).toThrow(errorStating('test', 'étape', 2, ...facts))
  })

  it('fails the run if not met within a minute', () => {
    const run = openRun(etcd, { ...validScenario, story: [{ cue: 'Début.' }, { event: 'stopped', cue: 'Jamais.' }] })
    expect(() => playStory(run)).toThrow(errorStating('test', 'étape', 2, 'stopped', '60 s', '…'))
  })

  it('fails the run with the reason if its action is refused', () => {
    const run = openRun(etcd, {
      ...validScenario,
      story: [{ cue: 'Début.' }, { act: { type: 'restart', member: 'm1' }, plus: 1000 }],
    })
    expect(() => playStory(run)).toThrow(errorStating('test', 2, 'refusée', 'already-up', 'm1'))
  })
})

describe('a world', () => {
  it('is loaded by its name', async () => {
    expect((await loadWorld('etcd')).id).toBe('etcd')
  })

  it.each(['zookeeper', 'toString', ''])('named "%s" is rejected with the list of known worlds', async name => {
    await expect(loadWorld(name)).rejects.toThrow(errorStating('inconnu', name, ...worldNames))
  })
})
