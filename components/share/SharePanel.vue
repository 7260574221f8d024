<script setup lang="ts">
/**
 * The share dialog: link, QR code, downloads and video export. It opens as a modal on mount, and the parent must
 * unmount it on `close`.
 */
import { useClipboard, useEventListener } from '@vueuse/core'
import { onMounted, ref } from 'vue'
import { isPageKey } from '../../composables/focus.ts'
import VideoForm from './VideoForm.vue'
import QrCode from './QrCode.vue'
import ShareDownloads from './ShareDownloads.vue'
import type { Downloads } from './downloads.ts'

const props = defineProps<{ url: string; downloads?: Downloads }>()
const emit = defineEmits<{ close: [] }>()

const dialog = ref<HTMLDialogElement>()
const linkInput = ref<HTMLInputElement>()
const showsQrCode = ref(false)

onMounted(() => dialog.value?.showModal())

/** Keeps keys from reaching Slidev, except the clicker's, which close the dialog and advance the talk. */
function onKey(event: KeyboardEvent): void {
  if (!isPageKey(event)) return event.stopPropagation()
  dialog.value?.close()
  // Closing refocuses the opener, which would block Slidev's shortcuts.
  if (document.activeElement instanceof HTMLElement) document.activeElement.blur()
}

let pressedBackdrop = false
/** Records whether a press began on the backdrop, so dragging a selection outside does not close the dialog. */
function onPointerDown(event: PointerEvent): void {
  pressedBackdrop = event.target === dialog.value
}

function closeOnBackdropClick(event: MouseEvent): void {
  // Ignore backdrop clicks during a video export.
  if (pressedBackdrop && event.target === dialog.value && !dialog.value?.querySelector('progress'))
    dialog.value?.close()
}

const { copy, copied, copyPending } = useClipboard({ legacy: true, copiedDuring: 5_000 })

// VueUse's fallback selects a textarea in <body>, which a modal dialog makes inert. So the dialog provides a
// selection, for the browser to fire a copy event, and fills that event itself.
function copyLink(): void {
  linkInput.value?.select()
  void copy(props.url)
}
useEventListener(document, 'copy', event => {
  if (!copyPending.value) return
  event.clipboardData?.setData('text/plain', props.url)
  event.preventDefault()
})
</script>

<template>
  <dialog
    ref="dialog"
    class="share"
    aria-labelledby="share-title"
    @close="emit('close')"
    @keydown="onKey"
    @pointerdown="onPointerDown"
    @click="closeOnBackdropClick"
  >
    <div class="inside">
      <h2 id="share-title">Partager cette simulation</h2>
      <p>Le lien contient le scénario, ce qui a été fait et l’instant : qui l’ouvre voit la même chose.</p>
      <div class="link">
        <label for="share-link">Lien</label>
        <input id="share-link" ref="linkInput" :value="url" readonly @focus="linkInput?.select()" />
        <button type="button" @pointerdown.prevent @click="copyLink">Copier le lien</button>
        <button
          type="button"
          :aria-expanded="showsQrCode"
          aria-controls="share-code"
          @pointerdown.prevent
          @click="showsQrCode = !showsQrCode"
        >
          Code QR
        </button>
      </div>
      <p class="copy-status" role="status">{{ copied ? 'Lien copié.' : '' }}</p>
      <div id="share-code">
        <QrCode v-if="showsQrCode" class="code" :text="url" :label="`Code QR de ce lien : ${url}`" />
      </div>
      <VideoForm v-if="downloads?.video" :source="downloads.video" />
      <ShareDownloads v-if="downloads" :downloads="downloads" />
      <button type="button" class="close" @pointerdown.prevent @click="dialog?.close()">Fermer</button>
    </div>
  </dialog>
</template>

<style scoped>
.share {
  width: min(640px, calc(100vw - 24px));
  max-height: calc(100dvh - 24px);
  margin: auto;
  overflow: auto;
  border: 2px solid var(--ink);
  border-radius: 12px;
  background: var(--paper);
  color: var(--ink);
  font: 18px/1.4 var(--font-text);
}
.inside {
  padding: 20px;
}
.share::backdrop {
  background: #1b1f2a99;
}
h2 {
  margin: 0 0 8px;
  font-size: 24px;
  font-weight: 700;
}
p {
  margin: 0 0 12px;
}
.link {
  display: flex;
  flex-wrap: wrap;
  gap: 8px;
  align-items: center;
}
label {
  font-weight: 600;
}
input {
  flex: 1 1 12em;
  min-width: 0;
  height: 44px;
  padding: 0 10px;
  border: 2px solid var(--link);
  border-radius: 8px;
  background: var(--surface);
  font: 16px var(--font-code);
}
.share :deep(button) {
  min-height: 44px;
  padding: 0 14px;
  border: 2px solid var(--ink);
  border-radius: 8px;
  background: var(--surface);
  color: inherit;
  font: inherit;
}
.share :deep(button:hover) {
  background: var(--accent-tint);
}
.share :deep(:focus-visible) {
  outline: 3px solid var(--accent);
  outline-offset: 2px;
}
.copy-status {
  margin: 8px 0;
  font-weight: 600;
}
.copy-status:empty {
  margin: 0;
}
.code {
  max-width: 280px;
  margin: 0 auto 16px;
}
.close {
  margin-top: 16px;
}
</style>
