/** When a field, an action or an event changes, `npm run reference` brings `docs/reference/` up to date. */
import { readFileSync } from 'node:fs'
import { Ajv2020 } from 'ajv/dist/2020.js'
import { describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import { auditPage } from '../../../sim/audit/wording/reference.ts'
import { loadWorld, worldNames } from '../../../sim/run/worlds.ts'
import { drawingEditorSchema } from '../../deck/drawings/schema.ts'
import { commandsPage } from './commands-page.ts'
import { editorSchema } from './editor-schema.ts'
import { drawingPage, frontmatterPage } from './key-pages.ts'

const read = (name: string) => readFileSync(new URL(`../../../docs/reference/${name}`, import.meta.url), 'utf8')
const schema = JSON.parse(JSON.stringify(editorSchema()))

describe('after “npm run reference”', () => {
  it('editors have the current schema', () => {
    expect(JSON.parse(read('scenario.schema.json'))).toEqual(schema)
    expect(JSON.parse(read('drawing.schema.json'))).toEqual(drawingEditorSchema())
  })

  it('the pages of the frontmatter and of the drawings are current', () => {
    expect(read('frontmatter.md')).toBe(frontmatterPage())
    expect(read('drawing.md')).toBe(drawingPage())
  })

  it('the page of the commands is current', () => {
    expect(read('commands.md')).toBe(commandsPage())
  })

  it('the page of the audit’s rules is current', () => {
    expect(read('audit.md')).toBe(auditPage())
  })

  it.each(worldNames)('the page of %s has every field, action and event', async id => {
    const { eventTypes, schemas } = await loadWorld(id)
    const page = read(`${id}.md`) + (id === 'platform-etcd' ? read('platform.md') : '')
    const names = [
      ...Object.keys(schema.$defs[`${id}-description`].properties ?? {}),
      ...Object.keys(schemas!.actions),
      ...eventTypes.map(({ name }) => name),
    ]
    expect(names.filter(name => !page.includes(`\`${name}\``))).toEqual([])
  })
})

describe('the editors’ schema', () => {
  const isValid = new Ajv2020({ strict: false, code: { optimize: false } }).compile(schema)
  const accepts = (text: string) => isValid(parse(text))

  it.each([
    'world: kafka\ndescription: { sites: [A, B], settings: { version: 4.4, replica.lag.time.max.ms: 10000 } }',
    'world: kafka\ndescription: { producers: [{ name: p, site: A, topic: t, acks: -1, every: 1s }] }',
    'world: kafka\nextends: a.yaml\ndescription: { topics: { t: { min.insync.replicas: 3 }, u: null } }',
    'world: platform\ndescription: { sites: [A, { name: B, subnet: b }] }',
    'world: etcd\ndescription: { settings: { pre-vote: false } }',
    'extends: a.yaml\nstory: [{ plus: $decision, cue: Un }, { act: { type: burn-site, site: A } }]',
  ])('accepts %j', text => {
    expect(accepts(text)).toBe(true)
  })

  it.each([
    'world: kafka\ndescription: { broker: [] }',
    'world: kafka\ndescription: { brokers: [{ name: b1 }] }',
    'world: kafka\ndescription: { topics: { t: { min.isr: 3 } } }',
    'world: etcd\nstory: [{ cue: Un }, { act: { type: burn-site, site: A } }]',
    'story: [{ plus: bientôt, cue: Un }]',
  ])('rejects %j', text => {
    expect(accepts(text)).toBe(false)
  })
})
