<script setup lang="ts">
/** Announces the current slide to screen readers. */
import { ref } from 'vue'
import { watchDebounced } from '@vueuse/core'
import { useNav } from '../../composables/slidev.ts'

const props = defineProps<{ initialSlideNo: number }>()

/** Slides that are only passed through are not announced. */
const DEBOUNCE_MS = 300

const { currentSlideNo, slides, total } = useNav()
const message = ref('')
let announcedSlideNo = props.initialSlideNo

watchDebounced(
  currentSlideNo,
  no => {
    if (no === announcedSlideNo) return
    announcedSlideNo = no
    const { title = '', frontmatter } = slides.value[no - 1]?.meta.slide ?? {}
    const heading = String(frontmatter?.question ?? title)
    message.value = `Diapositive ${no} sur ${total.value}${heading && ` : ${heading}`}`
  },
  { debounce: DEBOUNCE_MS, immediate: true },
)
</script>

<template>
  <Teleport to="body">
    <div class="announcer visually-hidden" role="status" aria-live="polite">{{ message }}</div>
  </Teleport>
</template>

<style scoped>
.announcer {
  position: fixed;
}
</style>
