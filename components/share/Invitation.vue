<script setup lang="ts">
/**
 * Ends the talk. On the slide's last click, the QR codes of the lab's challenges and of the feedback form stand beside
 * the content, if they have a public URL. A visitor, who has nothing to scan, gets links under it.
 */
import { computed, useTemplateRef } from 'vue'
import { CHALLENGES_FRAGMENT, LAB_PATH, publicHref, publicUrl } from '../../composables/place.ts'
import { replayLayout } from '../../composables/replay-state.ts'
import { useNav, useSlideContext } from '../../composables/slidev.ts'
import { linkTarget, themeText } from '../../composables/theme-config.ts'
import { useIsPresenting } from '../windows/useIsPresenting.ts'
import FinaleLinks from '../site/FinaleLinks.vue'
import QrCode from './QrCode.vue'

const { $clicks, $clicksContext, $renderContext } = useSlideContext()
const { isPresenter, isPrintMode } = useNav()
const isPresenting = useIsPresenting()

const feedbackUrl = themeText('feedbackUrl')
const codes = [
  {
    url: publicHref(`${LAB_PATH}#${CHALLENGES_FRAGMENT}`),
    title: 'Cassez-le',
    // A long address is broken after a dot or a slash.
    addressParts: publicUrl()
      .replace(/^https?:\/\//, '')
      .split(/(?<=[./])/),
  },
  { url: feedbackUrl && linkTarget(feedbackUrl), title: 'Votre avis' },
].filter(({ url }) => url)

const isLastClick = computed(() => $clicks.value >= $clicksContext.total)
/** Nobody can follow a link in a still picture either. */
const hasAudience = computed(
  () => isPresenting.value || isPresenter.value || isPrintMode.value || $renderContext.value === 'overview',
)
const showsLinks = computed(() => replayLayout.value || (codes.length === 0 && !hasAudience.value))
/** Firefox 115 has no `:has()`. */
const content = useTemplateRef('content')
const hasPicture = computed(() => Boolean(content.value?.querySelector('.picture')))
</script>

<template>
  <div
    class="invitation"
    :class="{
      'with-picture': hasPicture,
      'with-links': showsLinks,
      'several-codes': !showsLinks && codes.length > 1,
      'list-only': !showsLinks && codes.length === 0,
    }"
  >
    <div ref="content" class="half"><slot /></div>
    <!-- Hidden rather than absent, so that the content does not move at the last click. -->
    <FinaleLinks v-if="showsLinks" :style="isLastClick ? undefined : { visibility: 'hidden' }" />
    <div v-else-if="isLastClick && codes.length > 0" class="codes">
      <a
        v-for="{ url, title, addressParts } in codes"
        :key="url"
        :href="url"
        target="_blank"
        rel="noopener"
        @pointerdown.prevent
      >
        <QrCode :text="url" :label="`Code QR : ${title}`" />
        <span>
          <strong>{{ title }}</strong>
          <template v-for="(part, i) in addressParts" :key="i">{{ part }}<wbr /></template>
        </span>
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
.invitation + :deep(.speakers) {
  font-size: 20px;
  line-height: 1.2;
}
/* The names also take the spacing that the default layout leaves under its content. */
.default > .invitation + :deep(.speakers) {
  margin-block: -6px -52px;
}
.default > .invitation.list-only:not(.with-picture) + :deep(.speakers) {
  margin-top: 36px;
}
/* A picture needs the height, so it also takes the spacing around it. */
.default > .invitation.with-picture {
  margin-top: -12px;
}
.default > .invitation.with-picture:last-child {
  margin-bottom: -43px;
}
/* An upright phone has no such spacing. */
[data-replay='portrait'] #slideshow .invitation {
  margin-block: 0;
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
.half > :deep(.picture + p) {
  margin: 8px 0 0;
  font-size: 26px;
  line-height: 1.2;
  text-align: center;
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
  display: block;
  font-size: 26px;
}
.qr {
  width: 200px;
}
/* Two codes fit in the height of the list with their words beside them. */
.several-codes .codes {
  width: 350px;
}
.several-codes .codes a {
  grid-template-columns: 144px minmax(0, 1fr);
  gap: 8px;
  place-items: center start;
  font-size: 18px;
  text-align: left;
}
.several-codes .qr {
  width: 100%;
}
.several-codes .half > :deep(ol) {
  font-size: 27px;
}
/* Beside a picture, width is what is short. The codes shrink if a long address or long names take their height. */
.several-codes.with-picture .codes {
  display: flex;
  flex-direction: column;
  width: 230px;
}
.several-codes.with-picture .codes a {
  display: flex;
  flex-direction: column;
  gap: 0;
  min-height: 0;
  place-items: center;
  text-align: center;
}
.several-codes.with-picture .qr {
  width: 136px;
  min-height: 0;
}
.several-codes.with-picture strong {
  font-size: 20px;
}
</style>
