import { expect, it } from 'vitest'
import { createDeck } from '../../tests/support/deck-files.ts'
import { readDeck } from '../build/deck.ts'
import { checkInferredDrawings } from './inferred-drawing.ts'

it.each([
  ['nothing else', 1, { disk: 'site', settings: '', focus: 'A' }],
  ['a cue about it', 0, { disk: 'site', settings: '', focus: 'maxSkew' }],
  ['a named drawing', 0, { disk: 'site', settings: 'drawing: sites', focus: 'A' }],
  ['stretched storage', 0, { disk: 'stretched', settings: '', focus: 'A' }],
])('a soft spread with %s gives %i warning', async (_case, count, { disk, settings, focus }) => {
  const root = createDeck({
    'slides.md': '---\nscenario: ./mine.yaml\n---\n\n<Run />\n',
    'mine.yaml': `
      world: platform
      description:
        sites: [A, B]
        hosts: [{ name: a, site: A }, { name: b, site: B }]
        vms: [{ name: cp, host: a, role: control-plane, disk: ${disk} }, { name: n, host: b, role: node }]
        ${disk === 'stretched' ? 'storage: { witness: A, preferred: A }' : ''}
        workloads: [{ name: web, kind: deployment, replicas: 2, spread: soft }]
        settings: { ${settings} }
      story: [{ plus: 1s, cue: Un, focus: [${focus}] }]`,
  })
  const { slides } = await readDeck(root)
  expect(slides[0].scenarios?.scenario).toBeDefined()
  expect(await checkInferredDrawings(slides)).toHaveLength(count)
})
