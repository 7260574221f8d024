<script setup lang="ts">
/** Form for exporting part of a run as a video. */
import { computed, onUnmounted, ref, useId, useTemplateRef } from 'vue'
import { SPEEDS } from '../player/playback/playback.ts'
import { MAX_VIDEO_MS } from './clip.ts'
import { spanTextOfMs, tickText } from '../../sim/ui/numbers.ts'
import type { VideoSource } from './downloads.ts'
import { hasVideoEncoder, exportVideo, estimateBytes } from './video.ts'
import { saveFile } from './save.ts'
import { parseTime } from './typed-time.ts'

const props = defineProps<{ source: VideoSource }>()

const BOUND_LABELS = { from: 'De', to: 'à' }
const GIF_FALLBACK_NOTICE = window.isSecureContext
  ? 'Ce navigateur n’encode pas de vidéo (Chrome et Edge 94, Safari 16.4 et Firefox 130 le font) : ce sera un GIF, moins fin.'
  : 'Un navigateur n’encode de vidéo que sur une page en https : ici, ce sera un GIF, moins fin.'

const clip = ref(props.source.defaultClip)
const inputTexts = ref({ from: tickText(clip.value.from), to: tickText(clip.value.to) })
const inputError = ref('')
const progress = ref<number | null>(null)
const status = ref('')
const hintId = useId()
const exportButton = useTemplateRef('exportButton')
const cancelButton = useTemplateRef('cancelButton')
let controller = new AbortController()

const durationMs = computed(() => props.source.durationMsOf(clip.value))
const isTooLong = computed(() => durationMs.value > MAX_VIDEO_MS)
const estimateText = computed(() => {
  const lengthText = spanTextOfMs(durationMs.value)
  return isTooLong.value
    ? `Il durerait ${lengthText}, et un film va jusqu’à 2 min : prenez un passage plus court, ou une autre vitesse.`
    : `Il durera ${lengthText} et pèsera environ ${sizeText(estimateBytes(durationMs.value))}.`
})

function sizeText(bytes: number): string {
  const megabytes = bytes / 1_000_000
  return `${megabytes.toLocaleString('fr', { maximumFractionDigits: megabytes < 2 ? 1 : 0 })} Mo`
}

function setBound(bound: 'from' | 'to', text: string): void {
  const at = parseTime(text)
  inputTexts.value = { ...inputTexts.value, [bound]: text }
  inputError.value = ''
  if (at === null) {
    inputError.value = `« ${text} » n’est pas un instant : écrivez 3,5 s ou 1 min 20.`
    return
  }
  const clamped = Math.min(at, props.source.end)
  const bounds = { ...clip.value, [bound]: clamped }
  const [from, to] = [bounds.from, bounds.to].sort((a, b) => a - b)
  if (from === to) {
    inputError.value =
      at > clamped
        ? `La simulation s’arrête à ${tickText(clamped)}.`
        : 'Le film commence et finit au même instant : changez l’un des deux.'
    return
  }
  clip.value = { ...clip.value, from, to }
  inputTexts.value = { from: tickText(from), to: tickText(to) }
  if (at > clamped) inputError.value = `La simulation s’arrête à ${tickText(clamped)} : le film aussi.`
}

const isReady = computed(
  () => !isTooLong.value && parseTime(inputTexts.value.from) !== null && parseTime(inputTexts.value.to) !== null,
)

async function startExport(): Promise<void> {
  if (progress.value !== null || !isReady.value) return
  const exportedClip = clip.value
  const { signal } = (controller = new AbortController())
  progress.value = 0
  status.value = 'Le film se prépare…'
  try {
    const video = await props.source.createVideo(exportedClip)
    try {
      const { extension, content } = await exportVideo(video, {
        signal,
        onProgress: fraction => {
          progress.value = fraction
        },
      })
      const name = `${props.source.fileNameOf(exportedClip)}.${extension}`
      saveFile(name, content)
      status.value = `Téléchargé : ${name}`
    } finally {
      video.close()
    }
  } catch (error) {
    status.value = signal.aborted ? 'Annulé.' : `Le film n’a pas pu être fait : ${(error as Error).message}`
  } finally {
    // The cancel button is about to disappear, so move its focus to the export button.
    if (cancelButton.value && cancelButton.value === document.activeElement) exportButton.value?.focus()
    progress.value = null
  }
}

onUnmounted(() => controller.abort())
</script>

<template>
  <fieldset class="video-form">
    <legend>Film de ce qui s’est passé</legend>
    <div class="ends">
      <label v-for="(label, bound) in BOUND_LABELS" :key="bound"
        >{{ label }}
        <input
          :value="inputTexts[bound]"
          inputmode="text"
          autocomplete="off"
          :aria-describedby="hintId"
          @change="setBound(bound, ($event.target as HTMLInputElement).value)"
      /></label>
    </div>
    <div class="speeds" role="radiogroup" aria-label="Vitesse du film">
      <button
        v-for="[value, label] in SPEEDS"
        :key="value"
        type="button"
        role="radio"
        :aria-checked="clip.speed === value"
        @pointerdown.prevent
        @click="clip = { ...clip, speed: value }"
      >
        {{ label }}
      </button>
    </div>
    <p :id="hintId" class="hint" role="status">
      {{ inputError }} {{ estimateText }} {{ hasVideoEncoder() ? '' : GIF_FALLBACK_NOTICE }}
    </p>
    <div class="export-actions">
      <button
        ref="exportButton"
        type="button"
        class="make"
        :aria-disabled="!isReady || progress !== null"
        @pointerdown.prevent
        @click="startExport"
      >
        Télécharger le film
      </button>
      <template v-if="progress !== null">
        <progress max="1" :value="progress" aria-label="Avancement du film" />
        <button ref="cancelButton" type="button" @pointerdown.prevent @click="controller.abort()">Annuler</button>
      </template>
    </div>
    <p class="made" role="status">{{ status }}</p>
  </fieldset>
</template>

<style scoped>
.video-form {
  margin: 12px 0;
  padding: 8px 14px 4px;
  border: 2px solid var(--link);
  border-radius: 10px;
  min-width: 0;
}
legend {
  padding: 0 6px;
  font-weight: 700;
}
.ends,
.speeds,
.export-actions {
  display: flex;
  flex-wrap: wrap;
  gap: 8px;
  align-items: center;
  margin-bottom: 8px;
}
.ends input {
  width: 8em;
  height: 44px;
  padding: 0 10px;
  border: 2px solid var(--link);
  border-radius: 8px;
  background: var(--surface);
  font: inherit;
}
.speeds [aria-checked='true'],
.video-form .make[aria-disabled='false'] {
  background: var(--ink);
  color: var(--surface);
}
.speeds [aria-checked='true']:hover,
.video-form .make[aria-disabled='false']:hover {
  background: var(--ink-soft);
}
.video-form .make[aria-disabled='true'] {
  background: var(--surface);
  color: var(--ink-quiet);
  border-color: var(--link);
  cursor: default;
}
progress {
  appearance: none;
  flex: 1 1 80px;
  min-width: 80px;
  height: 14px;
  border: 0;
  border-radius: 7px;
  overflow: hidden;
  background: var(--off-fill);
}
progress::-webkit-progress-bar {
  background: var(--off-fill);
}
progress::-webkit-progress-value {
  background: var(--accent);
}
progress::-moz-progress-bar {
  background: var(--accent);
}
p {
  margin: 0 0 8px;
  overflow-wrap: anywhere;
}
p:empty {
  margin: 0;
}
</style>
