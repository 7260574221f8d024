<script setup lang="ts">
/**
 * Ends the talk. On the slide's last click, the QR codes of the lab's challenges and of the feedback form stand beside
 * the content, if they have a public URL. A visitor, who has nothing to scan, gets links under it.
 */
import { computed } from 'vue'
import { CHALLENGES_FRAGMENT, LAB_PATH, publicHref, publicUrl } from '../../composables/place.ts'
import { replayLayout } from '../../composables/replay/state.ts'
import { useNav, useSlideContext } from '../../composables/slidev.ts'
import { linkTarget, themeText } from '../../composables/theme-config.ts'
import { useIsPresenting } from '../../composables/windows/useIsPresenting.ts'
import FinaleLinks from '../replay/FinaleLinks.vue'
import QrCode from './QrCode.vue'

const { $clicks, $clicksContext, $renderContext } = useSlideContext()
const { isPresenter, isPrintMode } = useNav()
const isPresenting = useIsPresenting()

const feedbackUrl = themeText('feedbackUrl')
const codes = [
  {
    url: publicHref(`${LAB_PATH}#${CHALLENGES_FRAGMENT}`),
    title: 'Cassez-le',
    address: publicUrl().replace(/^https?:\/\//, ''),
  },
  { url: feedbackUrl && linkTarget(feedbackUrl), title: 'Votre avis' },
].filter(({ url }) => url)

const isLastClick = computed(() => $clicks.value >= $clicksContext.total)
/** Nobody can follow a link in a still picture either. */
const hasAudience = computed(
  () => isPresenting.value || isPresenter.value || isPrintMode.value || $renderContext.value === 'overview',
)
const showsLinks = computed(() => replayLayout.value || (codes.length === 0 && !hasAudience.value))
</script>

<template>
  <div class="invitation" :class="{ 'with-links': showsLinks }">
    <div class="half"><slot /></div>
    <!-- Hidden rather than absent, so that the content does not move at the last click. -->
    <FinaleLinks v-if="showsLinks" :style="isLastClick ? undefined : { visibility: 'hidden' }" />
    <div v-else-if="isLastClick && codes.length > 0" class="codes" :class="{ several: codes.length > 1 }">
      <a
        v-for="{ url, title, address } in codes"
        :key="url"
        :href="url"
        target="_blank"
        rel="noopener"
        @pointerdown.prevent
      >
        <QrCode :text="url" :label="`Code QR : ${title}`" />
        <strong>{{ title }}</strong>
        {{ address }}
      </a>
    </div>
  </div>
</template>

<style scoped>
.invitation {
  display: flex;
  gap: 28px;
  min-height: 0;
}
.with-links {
  flex-direction: column;
  gap: 18px;
}
.half {
  display: flex;
  flex: 1;
  flex-direction: column;
  justify-content: center;
  min-width: 0;
  min-height: 0;
}
.half > :deep(ol) {
  font-size: 30px;
  list-style: none;
  counter-reset: line;
}
.half > :deep(ol > li) {
  margin-left: 0;
  padding-left: 64px;
  line-height: 1.25;
  counter-increment: line;
}
.half > :deep(ol > li + li) {
  margin-top: 30px;
}
.half > :deep(ol > li::before) {
  content: counter(line);
  position: absolute;
  top: -4px;
  left: 0;
  width: 46px;
  border-radius: 50%;
  background: var(--ink);
  color: var(--paper);
  font-size: 26px;
  font-weight: 700;
  line-height: 46px;
  text-align: center;
}
.codes {
  display: grid;
  flex: none;
  place-content: center;
  gap: 6px;
  width: 230px;
}
.codes a {
  display: grid;
  justify-items: center;
  color: var(--ink);
  font-size: 19px;
  line-height: 1.15;
  text-align: center;
  text-decoration: none;
  overflow-wrap: anywhere;
}
strong {
  font-size: 26px;
}
.several .qr {
  width: 136px;
}
</style>
