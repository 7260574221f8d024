/**
 * The text in Slidev's editors, under the development server: the author's source, saved shortly after each change. It
 * follows the file on disk, unless it has changes that are not saved yet.
 */
import { computed, createApp, h, reactive, ref, type Ref } from 'vue'
import { promiseTimeout, useDebounceFn } from '@vueuse/core'
import SaveErrors from './SaveErrors.vue'
import { SOURCES_CHANGED, type SlideSource } from '../../core/notes/slide-source.ts'

export interface Draft {
  /** The frontmatter and the content, as the side editor shows them. */
  text: string
  note: string
  /** Null until the server has answered. */
  saved: SlideSource | null
  edit: (change: { text: string } | { note: string }) => void
}

const SAVE_DELAY_MS = 400
const RETRY_MS = 500
const FRONTMATTER = /^---\n([^]*?)\n?^---$/m

const drafts = new Map<number, Draft & { refresh: () => void; hasUnsavedChanges: () => boolean }>()

/** Why a text is not saved, by its name. */
export const saveErrors = reactive(new Map<string, string>())

const isReloadPending = ref(false)

class NoAnswer extends Error {
  override message = 'le serveur ne répond pas. Gardez cette page ouverte : votre texte sera enregistré à son retour.'
}

createApp(() => h(SaveErrors, { errors: saveErrors, isReloadPending: isReloadPending.value })).mount(
  document.body.appendChild(document.createElement('div')),
)

import.meta.hot?.on(SOURCES_CHANGED, () => drafts.forEach(draft => draft.refresh()))

const hasUnsavedText = () => saveErrors.size > 0 || [...drafts.values()].some(draft => draft.hasUnsavedChanges())
const isTyping = () => document.hasFocus() && document.activeElement instanceof HTMLTextAreaElement

// Slidev restarts or reloads for a new setting, or for two `$` on a line. Vite waits for these listeners before it
// reloads the page, which would close the editor in the middle of a sentence.
for (const event of ['vite:ws:disconnect', 'vite:beforeFullReload']) import.meta.hot?.on(event, waitForEditors)

async function waitForEditors(): Promise<void> {
  while (isTyping() || hasUnsavedText()) {
    isReloadPending.value = true
    await promiseTimeout(RETRY_MS)
  }
  isReloadPending.value = false
}

addEventListener('beforeunload', event => {
  if (hasUnsavedText()) event.preventDefault()
})

export function draftOf(no: number): Draft {
  if (!drafts.has(no)) drafts.set(no, createDraft(no))
  return drafts.get(no)!
}

/** The model of a text field. */
export function useDraft(no: () => number, part: 'text' | 'note'): Ref<string> {
  return computed({
    get: () => draftOf(no())[part],
    set: value => draftOf(no()).edit(part === 'text' ? { text: value } : { note: value }),
  })
}

function createDraft(no: number) {
  const name = `Diapositive ${no}`
  let [editCount, savedEditCount] = [0, 0]
  const hasUnsavedChanges = () => editCount !== savedEditCount
  // One request at a time, since each needs the revision that the previous one returns.
  let requests = Promise.resolve()
  function enqueue(task: () => Promise<void>): void {
    requests = requests.then(task).catch((error: Error) => {
      if (hasUnsavedChanges()) saveErrors.set(name, error.message)
      if (error instanceof NoAnswer) void saveSoon()
    })
  }

  async function load(): Promise<void> {
    const source = await request(no)
    if (hasUnsavedChanges() || source.revision === draft.saved?.revision) return
    const frontmatter = source.frontmatterRaw && `---\n${source.frontmatterRaw}\n---\n\n`
    Object.assign(draft, { text: frontmatter + source.content, note: source.note, saved: source })
  }

  /** The server may have written it just before stopping, so it is sent again before any later text. */
  let unanswered: SlideSource | undefined
  async function send(source: SlideSource): Promise<void> {
    unanswered = undefined
    draft.saved = await request(no, source).catch((error: Error) => {
      if (error instanceof NoAnswer) unanswered = source
      throw error
    })
  }

  async function save(): Promise<void> {
    if (!hasUnsavedChanges()) return
    // If that text is refused, the current one may still be valid.
    if (unanswered) await send(unanswered).catch(() => {})
    if (unanswered) throw new NoAnswer()
    const count = editCount
    await send({ ...splitFrontmatter(draft.text), note: draft.note, revision: draft.saved!.revision })
    savedEditCount = count
    saveErrors.delete(name)
  }

  const saveSoon = useDebounceFn(() => enqueue(save), SAVE_DELAY_MS)
  const draft = reactive({
    text: '',
    note: '',
    saved: null as SlideSource | null,
    edit(change: { text: string } | { note: string }) {
      // Typing in an editor that is still empty must not replace the slide.
      if (!draft.saved) return
      Object.assign(draft, change)
      editCount++
      void saveSoon()
    },
    refresh: () => enqueue(load),
    hasUnsavedChanges,
  })
  draft.refresh()
  return draft
}

function splitFrontmatter(text: string): { frontmatterRaw: string; content: string } {
  const trimmed = text.trim()
  const match = FRONTMATTER.exec(trimmed)
  return match?.index === 0
    ? { frontmatterRaw: match[1], content: trimmed.slice(match[0].length) }
    : { frontmatterRaw: '', content: trimmed }
}

/** Saves `source` if there is one, and returns the slide as it is on disk. */
async function request(no: number, source?: SlideSource): Promise<SlideSource> {
  const options = source && {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(source),
  }
  const response = await fetch(`/__slidev/slides/${no}.json`, options).catch(() => {
    throw new NoAnswer()
  })
  if (!response.ok) throw new Error((await response.text()) || 'elle n’existe plus.')
  return ((await response.json()) as { written: SlideSource }).written
}
