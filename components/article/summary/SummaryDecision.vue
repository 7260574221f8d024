<script setup lang="ts">
/** The talk's decision rule, as its slide draws it at the last click. */
import { providePortrait } from '../../../composables/replay-state.ts'
import PictureDrawing from '../../figure/PictureDrawing.vue'
import { moduleOfPicture, type PictureModule } from '../../figure/picture-modules.ts'

const { upright } = defineProps<{ upright?: boolean }>()
providePortrait(() => upright)

const modules = import.meta.glob<PictureModule>('/drawings/on-etire.{yaml,yml}', { eager: true })
const picture = moduleOfPicture('on-etire', modules)?.default
const alt =
  'Avec un control plane et une copie de la base dans un troisième site, à moins de 10\u00A0ms, étirez sur trois zones, base comprise. Sinon, si A et B sont à moins de 5\u00A0ms, si les VM repartent seules et si le stockage est synchrone, avec son témoin sur un troisième site, même loin, étirez sur deux sites. Sinon, faites deux clusters, un par site.'
</script>

<template>
  <PictureDrawing v-if="picture" :picture="{ ...picture, alt }" :click="picture.steps?.length" />
</template>
