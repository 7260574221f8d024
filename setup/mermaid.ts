/** Gives Mermaid blocks the deck's font and colours. Mermaid derives shades, so it cannot take CSS variables. */
import { defineMermaidSetup } from '@slidev/types'
import { cssValueOf } from '../core/css-value.ts'

export default defineMermaidSetup(async () => {
  const font = cssValueOf('font-text')
  // Mermaid sizes its boxes by measuring their text.
  await document.fonts.load(`22px ${font}`)
  return {
    theme: 'base',
    look: 'classic',
    // The default layout engine, ELK, is a 1.6 MB download.
    layout: 'dagre',
    fontFamily: font,
    fontSize: 22,
    themeVariables: {
      fontFamily: font,
      fontSize: '22px',
      darkMode: document.documentElement.classList.contains('dark'),
      background: cssValueOf('paper'),
      textColor: cssValueOf('ink'),
      lineColor: cssValueOf('ink'),
      primaryTextColor: cssValueOf('ink'),
      primaryColor: cssValueOf('site-a-tint'),
      primaryBorderColor: cssValueOf('accent'),
      secondaryColor: cssValueOf('site-b-tint'),
      tertiaryColor: cssValueOf('site-c-tint'),
    },
    flowchart: { rankSpacing: 32 },
    sequence: { mirrorActors: false },
  }
})
