<script setup lang="ts">
/**
 * The top of the talk's text: the front door, then the short answer. It is also the booklet's cover,
 * where the export fills `.attachments`.
 */
import { defineAsyncComponent } from 'vue'
import { useMounted } from '@vueuse/core'
import { publicUrl } from '../../composables/place.ts'
import { siteLegend } from '../../composables/site-names.ts'
import { themeText } from '../../composables/theme-config.ts'
import VideoLink from '../site/VideoLink.vue'
import Logos from '../slide/Logos.vue'
import reading from 'virtual:deck-reading'
import { PUBLISHED_PDFS } from '../../core/site-pages.ts'
import ArticleBlocks from './ArticleBlocks.vue'
import FrontDoor from './FrontDoor.vue'
import { article, sections } from './reading.ts'
import { hasPaperFigures } from './usePrinting.ts'

defineProps<{ isPreparing: boolean }>()
defineEmits<{ print: [] }>()
const QrCode = defineAsyncComponent(() => import('../share/QrCode.vue'))
const isMounted = useMounted()

const pdfs = import.meta.env.DECK_PDFS
  ? PUBLISHED_PDFS.filter(({ format }) => format !== 'recovery' || reading.guide.length > 0)
  : []
const booklet = pdfs.find(({ format }) => format === 'handout')
const otherPdfs = pdfs.filter(pdf => pdf !== booklet)
const pdfHref = (file: string) => import.meta.env.BASE_URL + file
const facts = themeText('facts')
</script>

<template>
  <header>
    <Logos v-if="isMounted" class="print-only" />
    <p v-if="!hasPaperFigures" class="without-figures print-only">
      <strong>Il manque des figures.</strong> Le menu du navigateur imprime sans attendre qu’elles soient dessinées.
      Annulez, puis utilisez le bouton «&nbsp;Imprimer&nbsp;» en haut de la page, ou Ctrl+P (⌘P sur Mac).
    </p>
    <FrontDoor>
      <a v-if="booklet" :href="pdfHref(booklet.file)" download>Le livret en PDF</a>
      <button type="button" aria-live="polite" :disabled="!isMounted" @click="$emit('print')">
        {{ isPreparing ? 'Patientez…' : booklet ? 'Imprimer' : 'Imprimer le livret' }}
      </button>
      <VideoLink />
    </FrontDoor>
    <p v-if="themeText('videoUrl')" class="print-only"><VideoLink /></p>
    <section
      v-if="article.shortAnswer.length > 0"
      id="reponse"
      class="short-answer"
      aria-label="La réponse courte"
      tabindex="-1"
    >
      <h2>La réponse courte</h2>
      <ArticleBlocks :blocks="article.shortAnswer" :section="sections[0]" :search-terms="[]" />
    </section>
    <p v-if="otherPdfs.length > 0" class="ways screen-only">
      En PDF : <a v-for="{ file, label } in otherPdfs" :key="file" :href="pdfHref(file)" download>{{ label }}</a>
    </p>
    <p class="screen-only">Un mot souligné de points s’explique d’un clic.</p>
    <p v-if="siteLegend()">Sites : {{ siteLegend() }}.</p>
    <p v-if="article.lacksSpeech">
      Cette version est publiée sans les notes : certaines diapositives n’y sont pas commentées.
    </p>
    <div class="colophon print-only">
      <a v-if="publicUrl() && hasPaperFigures" class="code" :href="publicUrl()">
        <QrCode :text="publicUrl()" label="Code QR : le site de la conférence" />
      </a>
      <div>
        <p v-if="publicUrl()">
          Les simulations se rejouent en ligne :
          <a :href="publicUrl()"
            ><strong>{{ publicUrl() }}</strong></a
          >
        </p>
        <p class="attachments" />
        <p class="facts">{{ facts }}</p>
      </div>
    </div>
  </header>
</template>

<style scoped>
.without-figures {
  padding: 3mm;
  border: 2px solid var(--ink);
}
.colophon {
  display: flex;
  gap: 4mm;
  align-items: center;
  overflow-wrap: anywhere;
}
.code {
  flex: 0 0 28mm;
}
.attachments:not(:empty) {
  margin-bottom: 2mm;
  font-size: 10pt;
}
.facts {
  color: var(--ink-soft);
  font-size: 10pt;
}
</style>
