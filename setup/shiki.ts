/**
 * Editors and notes follow the colour scheme; `styles/code.css` gives a slide's listings the dark theme in both.
 * These themes keep comments above 4.5:1.
 */
import { defineShikiSetup } from '@slidev/types'

const TAB_COLUMNS = 4
/** In YAML, the dash of a list is part of the indentation. */
const INDENTATION = /^[ \t]*(?:- +)*/

export default defineShikiSetup(() => ({
  themes: { light: 'github-light-high-contrast', dark: 'github-dark-high-contrast' },
  transformers: [
    {
      name: 'deck:indentation',
      // `styles/code.css` starts the rest of a wrapped line to the right of it.
      line(element, lineNo) {
        const text = this.tokens[lineNo - 1].map(({ content }) => content).join('')
        const columns = INDENTATION.exec(text)![0].replaceAll('\t', ' '.repeat(TAB_COLUMNS)).length
        if (columns > 0) element.properties.style = `--indentation:${columns}ch`
      },
    },
  ],
}))
