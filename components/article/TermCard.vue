<script setup lang="ts">
/**
 * A popup with a term's definition or a source, next to its link. It closes on a tap elsewhere, on Escape, when the
 * link scrolls out of view, or after enough time to read it.
 */
import { computed, nextTick, onBeforeUnmount, ref, useTemplateRef } from 'vue'
import { useEventListener, useTimeoutFn } from '@vueuse/core'
import { textOf } from '../../core/article/markup.ts'
import { withDeckLinks } from './deck-links.ts'
import { article, terms } from './reading.ts'

/** Enough for slow readers. The card also stays open while it is hovered or focused. */
const MS_PER_WORD = 400
const MIN_OPEN_MS = 5_000
const GAP_PX = 8

const termsById = new Map<string, { term: string; definition: string }>([
  ...terms.map(term => [term.id, term] as const),
  ...article.sources.map((html, i) => [`source-${i + 1}`, { term: `Source ${i + 1}`, definition: html }] as const),
])
const card = useTemplateRef('card')
const openTermId = ref('')
const term = computed(() => termsById.get(openTermId.value))
const position = ref({ left: '0px', top: '0px' })
let activeLink: HTMLElement | null = null
let wasOpenedByKeyboard = false

const readingMs = () => MIN_OPEN_MS + textOf(term.value!.definition).split(/\s+/).length * MS_PER_WORD
const closeTimer = useTimeoutFn(closeUnlessInUse, readingMs, { immediate: false })

/**
 * Opens the definition at a link, or closes it if it is already open there.
 *
 * @returns whether the link leads to a term or a source
 */
async function toggle(link: HTMLElement, fromKeyboard: boolean): Promise<boolean> {
  const termId = link.getAttribute('href')?.slice(1) ?? ''
  if (!termsById.has(termId)) return false
  const wasOpenHere = link === activeLink
  close()
  if (wasOpenHere) return true
  activeLink = link
  wasOpenedByKeyboard = fromKeyboard
  openTermId.value = termId
  link.setAttribute('aria-expanded', 'true')
  await nextTick()
  positionCard()
  if (term.value) closeTimer.start()
  return true
}

function close(): void {
  closeTimer.stop()
  activeLink?.removeAttribute('aria-expanded')
  activeLink = null
  openTermId.value = ''
}

/** Places the card below the link if it fits, otherwise above. */
function positionCard(): void {
  if (!activeLink || !card.value) return
  // A wrapped link has one box per line; use the last.
  const linkBox = [...activeLink.getClientRects()].at(-1) ?? activeLink.getBoundingClientRect()
  if (linkBox.bottom < 0 || linkBox.top > innerHeight) return close()
  const { offsetWidth: width, offsetHeight: height } = card.value
  const isBelow = linkBox.bottom + GAP_PX + height <= innerHeight || linkBox.top < height + GAP_PX
  position.value = {
    left: `${Math.max(GAP_PX, Math.min(linkBox.left, document.documentElement.clientWidth - width - GAP_PX))}px`,
    top: `${isBelow ? linkBox.bottom + GAP_PX : activeLink.getBoundingClientRect().top - GAP_PX - height}px`,
  }
}

function closeUnlessInUse(): void {
  // On a touch screen, :hover remains after a tap.
  const isInUse =
    card.value?.matches(':focus-within') ||
    (wasOpenedByKeyboard && activeLink === document.activeElement) ||
    (matchMedia('(hover: hover)').matches && [card.value, activeLink].some(element => element?.matches(':hover')))
  if (isInUse) closeTimer.start()
  else close()
}

useEventListener(() => (term.value ? window : null), ['scroll', 'resize'], positionCard, { passive: true })
useEventListener(
  'pointerdown',
  event => {
    const target = event.target as Node
    if (activeLink && !activeLink.contains(target) && !card.value?.contains(target)) close()
  },
  { capture: true },
)
useEventListener(
  'keydown',
  event => {
    if (event.key !== 'Escape' || !activeLink) return
    event.preventDefault()
    event.stopPropagation()
    const linkToRefocus = card.value?.contains(document.activeElement) ? activeLink : null
    close()
    linkToRefocus?.focus()
  },
  { capture: true },
)
onBeforeUnmount(close)

defineExpose({ toggle })
</script>

<!-- eslint-disable vue/no-v-html -- docs/glossaire.md, rendered when the deck is built -->
<template>
  <div>
    <div v-show="term" ref="card" class="term-card" :style="position">
      <template v-if="term">
        <p class="name">
          <strong>{{ term.term }}</strong>
          <button type="button" aria-label="Fermer" @click="close">×</button>
        </p>
        <p v-html="withDeckLinks(term.definition)" />
      </template>
    </div>
    <!-- Always mounted: a live region inserted together with its text is not announced. -->
    <p class="sr-only" role="status">{{ term ? `${term.term} : ${textOf(term.definition)}` : '' }}</p>
  </div>
</template>

<style scoped>
.term-card {
  position: fixed;
  z-index: 100;
  width: min(380px, 100vw - 16px);
  padding: 6px 14px 10px;
  border: 2px solid var(--ink);
  border-radius: 10px;
  background: var(--surface);
  color: var(--ink);
  box-shadow: 0 6px 18px #1b1f2a33;
  font-size: 1.0625rem;
  line-height: 1.45;
}
.term-card :deep(a) {
  color: var(--accent-text);
  text-decoration: underline;
}
.name {
  display: flex;
  align-items: center;
  justify-content: space-between;
  gap: 8px;
}
button {
  flex: none;
  width: 44px;
  height: 44px;
  margin-right: -10px;
  font-size: 1.6rem;
  line-height: 1;
}
</style>
