/** Slidev's editors would show the preparser's text, and save it over a file that has changed meanwhile. */
import type { Plugin } from 'vite'
import { inDevelopment, replaceModule } from './patch.ts'

export const editorPatches = (): Plugin[] =>
  [
    replaceModule('note-editor', /\/NoteEditable\.vue$/, '/components/editing/NoteEditor.vue'),
    replaceModule('side-editor', /\/useSideEditor$/, '/components/editing/useSideEditor.ts'),
  ].map(inDevelopment)
