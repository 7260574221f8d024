/** The notes of the presenter view. */
import type { Plugin } from 'vite'
import { inBuild, replaceCode, replaceEach } from './patch.ts'

export const notePatches = (): Plugin[] => [
  // Slidev renders notes once, at build time. Their wording depends on the slides that are shown.
  ...replaceEach('spoken-notes', /@slidev\/client\/internals\/NoteDisplay\.vue$/, [
    [/(?=import \{ CLICKS_MAX)/, `import { useSpokenNote } from '/components/speaker/shown-slides.ts';`],
    [/(?=const CLASS_FADE)/, 'const spokenHtml = useSpokenNote(() => props.noteHtml);'],
    ['[props.noteHtml,', '[spokenHtml.value,'],
    ['v-html="noteHtml"', 'v-html="spokenHtml"'],
  ]),
  // Only the development server shows the notes' source. A build would ship Shiki and its grammars for it.
  inBuild(
    replaceCode('no-note-source', /@slidev\/client\/internals\/NoteDisplay\.vue$/, /await import\(.*shiki'\)/, '{}'),
  ),
]
