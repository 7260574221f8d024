import { mount } from '@vue/test-utils'
import { expect, it, onTestFinished } from 'vitest'
import { siteNames } from '../../../composables/site-names.ts'
import { frameWith, sectionWith } from '../../../tests/support/deck-reading.ts'
import { slides } from '../../../tests/support/slidev-client.ts'
import PaperFigure from './PaperFigure.vue'
import { waitFor } from '../../../tests/support/wait-for.ts'

async function printRun(scenario: string, clicks: number[]) {
  slides.value = [{ no: 1, meta: { slide: { frontmatter: { scenario } } } }]
  const panels = clicks.map(click => ({ click, label: `Clic ${click}`, captionHtml: '' }))
  const figure = mount(PaperFigure, {
    props: { frame: frameWith({ panels }), section: sectionWith({ runs: 'single' }), isFirst: true },
  })
  await waitFor(() => expect(figure.findAll('.drawn, [role="alert"]')).toHaveLength(clicks.length))
  return figure
}

it('prints each panel at its click, two in a row, without buttons', async () => {
  const figure = await printRun('replication', [0, 98, 99])
  expect(figure.findAll('.paper-row').map(row => row.findAll('svg.scene').length)).toEqual([2, 1])
  const [first, ...pastTheEnd] = figure.findAll('svg.scene').map(scene => scene.text())
  expect(pastTheEnd[0]).not.toBe(first)
  expect(pastTheEnd[0]).toBe(pastTheEnd[1])
  expect(figure.find('[role="button"]').exists()).toBe(false)
})

it('reports an unknown scenario instead of keeping the printer waiting', async () => {
  const figure = await printRun('inconnu', [0])
  expect(figure.get('[role="alert"]').text()).toContain('inconnu')
})

it.each([
  [{ A: 'Lille', B: 'Strasbourg' }, ['A · Lille', 'B · Strasbourg']],
  [{ A: 'Saint-Quentin-en-Yvelines', B: 'Lyon' }, ['Site A', 'Site B']],
])('gives every roof its town, or none: %o', async (names, roofs) => {
  siteNames.value = names
  onTestFinished(() => void (siteNames.value = {}))
  const figure = await printRun('replication', [0])
  expect(figure.findAll('.site-name').map(roof => roof.text())).toEqual(roofs)
})
