/** Renders a slide's Mermaid block as Slidev does, then moves its labels off its arrows. */
import { defineMermaidRendererSetup } from '@slidev/types'
// The same file as Slidev's, so that visitors download Mermaid once.
import mermaid from 'mermaid/dist/mermaid.esm.mjs'
import { moveLabelsOffArrows } from '../core/drawing/mermaid-labels.ts'
import setupMermaid from './mermaid.ts'

/**
 * Slidev removes the width of a diagram that has a `scale`. No style sheet reaches into its shadow tree, so the minimum
 * size of `styles/fit.css` is repeated here.
 */
const FIT_STYLE = `<style>:host > svg {
  width: 100%; min-width: var(--min-picture-width, 0); min-height: var(--min-picture-height, 0)
}</style>`

let diagramCount = 0

export default defineMermaidRendererSetup(() => async (code, options) => {
  const givenOptions = Object.entries(options).filter(([, value]) => value !== undefined)
  mermaid.initialize({ startOnLoad: false, ...(await setupMermaid()), ...Object.fromEntries(givenOptions) })
  // Slidev's exports wait until it is empty.
  const container = document.getElementById('mermaid-rendering-container')!
  const { svg } = await mermaid.render(`mermaid-block-${++diagramCount}`, code, container)
  const copy = container.appendChild(document.createElement('div'))
  copy.innerHTML = svg
  moveLabelsOffArrows(copy.querySelector('svg')!)
  copy.remove()
  return copy.innerHTML + FIT_STYLE
})
