/**
 * Keeps Slidev's side editor to the window that opened it. Slidev stores one value for the whole origin, so a reload
 * would open the presenter's editor on the projector. In a build, that value would keep the toolbar on the projector.
 */
import { watch } from 'vue'
import { useSessionStorage } from '@vueuse/core'
import { deckId, showEditor, useNav, whenRouted } from '../../composables/slidev.ts'

/** Call from the root setup. */
export function keepEditorToItsWindow(): void {
  showEditor.value = false
  if (!import.meta.env.DEV) return
  const { isPresenter } = useNav()
  const role = () => (isPresenter.value ? 'presenter' : 'audience')
  // The role is stored, because a window that the presenter opens starts with a copy of this storage.
  const editingRole = useSessionStorage(`${deckId} · editor`, '')
  whenRouted(() => {
    showEditor.value = editingRole.value === role()
    watch([showEditor, role], () => (editingRole.value = showEditor.value ? role() : ''))
  })
}
