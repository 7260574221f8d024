<script setup lang="ts">
/**
 * Overrides Slidev's `<Link>`, which also renders a slide's Markdown links. `#alias` leads to that slide, as it does in
 * the written version, and a link to a slide that this version or this PDF leaves out becomes plain text. A link to a
 * file of `public/` opens that file.
 */
import { computed } from 'vue'
import { findSlide } from '../../core/aliases.ts'
import { fileHrefOf, fileLinkAttributes } from '../../core/file-links.ts'
import { publicUrl } from '../../composables/place.ts'
import { useRouter } from '../../composables/router.ts'
import { useNav } from '../../composables/slidev.ts'

const { to } = defineProps<{ to: number | string; title?: string }>()
const { slides, isPrintMode, printRange } = useNav()

const path = computed(() => String(to).replace(/^#(?=.)/, '/'))
/** The address of a printed link must outlive the server that prints it. */
const base = computed(() => (isPrintMode.value && publicUrl() ? `${publicUrl()}/` : import.meta.env.BASE_URL))
/** The number or the alias that the link names; null if it leads to another page. */
const slideName = computed(() => {
  const { name, params } = useRouter().resolve(path.value)
  return name === 'play' && /^\w[\w-]*$/.test(String(params.no)) ? String(params.no) : null
})
/** NaN for an alias that no slide has. */
const slideNo = computed(() => findSlide(slides.value, slideName.value ?? '')?.no ?? Number(slideName.value))
/** `/kafka/` is a folder only if no slide has that alias. */
const fileHref = computed(() => {
  // Slidev also takes `//example.org` for a path of the deck.
  if (path.value.startsWith('//')) return path.value
  return slideNo.value > 0 ? undefined : fileHrefOf(String(to), base.value)
})
const isLeftOut = computed(
  () =>
    slideName.value !== null &&
    (isPrintMode.value ? !printRange.value.includes(slideNo.value) : Number.isNaN(slideNo.value)),
)
</script>

<template>
  <a v-if="fileHref" :href="fileHref" v-bind="fileLinkAttributes(base)"
    ><slot>{{ title }}</slot></a
  >
  <span v-else-if="isLeftOut"
    ><slot>{{ title }}</slot></span
  >
  <a v-else-if="isPrintMode" :href="slideName ? `#slide-${slideNo}` : `#${to}`"
    ><slot>{{ title }}</slot></a
  >
  <RouterLink v-else :to="path"
    ><slot>{{ title }}</slot></RouterLink
  >
</template>
