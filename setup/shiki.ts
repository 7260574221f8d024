/**
 * Editors and notes follow the colour scheme; `styles/code.css` gives a slide's listings the dark theme in both.
 * These themes keep comments above 4.5:1.
 */
import { defineShikiSetup } from '@slidev/types'

export default defineShikiSetup(() => ({
  themes: { light: 'github-light-high-contrast', dark: 'github-dark-high-contrast' },
}))
