<script setup lang="ts">
/** The link and QR code that open a slide's simulation on the lab page, as it is at the given click. */
import { ref, watchEffect } from 'vue'
import { cueFragment } from '../player/playback/story.ts'
import { LAB_PATH, publicHref } from '../../composables/place.ts'
import QrCode from './QrCode.vue'

const props = defineProps<{ scenarioId: string; click: number }>()
const url = ref('')
watchEffect(async () => {
  url.value = publicHref(`${LAB_PATH}#${await cueFragment(props.scenarioId, props.click)}`)
})
</script>

<template>
  <a v-if="url" class="run-address" :href="url">
    <QrCode :text="url" label="Code QR : rejouer cette simulation" />Rejouer cette simulation
  </a>
</template>

<style scoped>
.run-address {
  display: flex;
  flex-direction: column;
  gap: 4px;
  color: inherit;
  font-size: 14px;
  line-height: 1.15;
  text-align: center;
  text-decoration: none;
}
</style>
