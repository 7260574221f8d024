<script setup lang="ts">
/**
 * In the cluster audit report: how to fix one cause of outage, and a link to its slide or its plan if this build has
 * it. The link opens a new tab, because the report is not saved.
 */
import { computed } from 'vue'
import { findSlide } from '../../core/aliases.ts'
import { hrefOf } from '../../composables/place.ts'
import { useNav } from '../../composables/slidev.ts'
import type { CauseText } from '../../sim/ui/audit.ts'

const { cause } = defineProps<{ cause: CauseText }>()
const { slides } = useNav()
const slide = computed(() => findSlide(slides.value, cause.slide ?? ''))
const hasPlan = computed(() => findSlide(slides.value, cause.plan ?? '') !== undefined)
</script>

<template>
  <p v-if="cause.advice">
    <span>{{ `${cause.advice} ` }}</span>
    <a v-if="slide" class="screen-only" :href="hrefOf(`/${cause.slide}`)" target="_blank">Diapositive {{ slide.no }}</a>
    <a v-if="hasPlan" class="screen-only" :href="hrefOf(`/lire#${cause.plan}`)" target="_blank">Lire le plan</a>
  </p>
</template>
