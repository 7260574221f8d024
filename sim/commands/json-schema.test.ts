import { Ajv2020 } from 'ajv/dist/2020.js'
import { describe, expect, it } from 'vitest'
import { scenarios } from '../../tests/support/scenarios.ts'
import { etcd } from '../worlds/etcd/world.ts'
import { validateForWorld } from '../run/validate.ts'
import type { Scenario } from '../run/scenario.ts'
import { loadWorld, worldNames } from '../run/worlds.ts'
import { scenarioSchema } from './json-schema.ts'
import { countForSuite } from '../../tests/support/amount.ts'
import { mutationStream, mutate, sampleScenario } from '../../tests/support/mutate.ts'

const schema = scenarioSchema()
/**
 * Randomly altered scenarios per simulated system (world): 200, or 2,000 in the long suite. etcd gets ten times more.
 */
const MUTATION_COUNT = countForSuite(200, 2_000)
const isValid = new Ajv2020({ strict: false, strictNumbers: true, code: { optimize: false } }).compile(schema)

/** Error messages of the rules that JSON Schema cannot express. */
const INEXPRESSIBLE =
  /qui n’est pas un client|est donné deux fois$|sur un site inconnu|à un membre inconnu|mène à un site inconnu|un lien déjà décrit$|de plus de 50 s$/

const actionsOf = (candidate: unknown) =>
  (candidate as Scenario).story.flatMap(step => ('act' in step ? [step.act] : []))

describe('the JSON Schema of a scenario', () => {
  it('declares its dialect and is plain JSON', () => {
    expect(schema.$schema).toBe('https://json-schema.org/draft/2020-12/schema')
    expect(JSON.parse(JSON.stringify(schema))).toEqual(schema)
  })

  it.each(scenarios)('accepts $id', async scenario => {
    expect(isValid(scenario), JSON.stringify(isValid.errors)).toBe(true)
    expect(validateForWorld(await loadWorld(scenario.world), scenario)).toBeNull()
  })

  it('lists every world', () => {
    expect((schema.properties as { world: { enum: string[] } }).world.enum).toEqual(worldNames)
  })

  it.each(worldNames)('accepts every mutated scenario that %s accepts, and rejects most others', async name => {
    const [world, samples] = [await loadWorld(name), scenarios.filter(s => s.world === name)]
    const random = mutationStream(5)
    const outcomeCounts = { accepted: 0, refused: 0, inexpressible: 0 }
    for (let i = 0; i < MUTATION_COUNT; i++) {
      const candidate = mutate(random, samples[i % samples.length], { json: true })
      const accepted = validateForWorld(world, candidate) === null
      const valid = isValid(candidate)
      if (accepted) expect(valid, `${JSON.stringify(candidate)} ${JSON.stringify(isValid.errors)}`).toBe(true)
      outcomeCounts[accepted ? 'accepted' : valid ? 'inexpressible' : 'refused']++
    }
    expect(Math.min(outcomeCounts.accepted, outcomeCounts.refused), JSON.stringify(outcomeCounts)).toBeGreaterThan(
      MUTATION_COUNT / 20,
    )
    expect(outcomeCounts.inexpressible, JSON.stringify(outcomeCounts)).toBeLessThan(outcomeCounts.refused)
  })

  it('describes every field and action', () => {
    const undescribed: string[] = []
    const walk = (part: unknown, path: string): void => {
      if (typeof part !== 'object' || part === null) return
      for (const [key, value] of Object.entries(part)) {
        if (key === 'properties' && !path.includes('allOf')) {
          for (const [name, field] of Object.entries(value as object))
            if (!(field as { description?: string }).description) undescribed.push(`${path}/${name}`)
        }
        if (key === 'title' && typeof value === 'string' && !('description' in part && part.description))
          undescribed.push(`${path}/${value}`)
        walk(value, `${path}/${key}`)
      }
    }
    walk(schema, '')
    expect(undescribed).toEqual([])
  })

  it('agrees with the validator on mutated scenarios, except for rules it cannot express', () => {
    const random = mutationStream(4)
    const outcomeCounts = { both: 0, neither: 0, inexpressible: 0 }
    for (let i = 0; i < 10 * MUTATION_COUNT; i++) {
      const sample = sampleScenario(random)
      // Mutations alone break such a rule about once in a hundred, too rarely for the count below to be reliable.
      const { sites } = sample.description as { sites: unknown[] }
      if (i % 20 === 0) sites.push(structuredClone(sites[0]))
      const candidate = mutate(random, sample, { json: true })
      const errorMessage = validateForWorld(etcd, candidate)
      const valid = isValid(candidate)
      const inexpressible = errorMessage !== null && INEXPRESSIBLE.test(errorMessage)
      // The validator stops at a description error, so check the actions separately.
      const expected = inexpressible
        ? actionsOf(candidate).every(action => etcd.validateAction(action) === null)
        : errorMessage === null
      expect(valid, `${errorMessage}: ${JSON.stringify(candidate)} ${JSON.stringify(isValid.errors)}`).toBe(expected)
      outcomeCounts[inexpressible ? 'inexpressible' : valid ? 'both' : 'neither']++
    }
    // The test is meaningful only if every outcome occurs.
    expect(Math.min(outcomeCounts.both, outcomeCounts.neither), JSON.stringify(outcomeCounts)).toBeGreaterThan(
      MUTATION_COUNT,
    )
    expect(outcomeCounts.inexpressible, JSON.stringify(outcomeCounts)).toBeGreaterThan(MUTATION_COUNT / 10)
  })
})
