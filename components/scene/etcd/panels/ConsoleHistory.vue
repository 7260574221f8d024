<script setup lang="ts">
/** The commands of a console and their output. It shows the latest lines, but the output of `help` from its start. */
import { useTemplateRef, watch } from 'vue'
import type { ConsoleCommandView } from '../../../../sim/ui/etcd.ts'
import { warningFor } from './command-warning.ts'
import { isComment } from './help-progress.ts'

const { client, commands, interactive } = defineProps<{
  client: string
  commands: readonly ConsoleCommandView[]
  interactive: boolean
}>()

const EXAMPLE = 'etcdctl member list'
const log = useTemplateRef('log')

watch([log, () => commands.at(-1)?.id], scrollToLatest, { flush: 'post' })

function scrollToLatest(): void {
  if (!log.value || !interactive) return
  // The column is reversed: 0 is its end.
  log.value.scrollTop = 0
  const help = commands.at(-1)?.isHelp && log.value.querySelector('article:last-child')
  if (help) log.value.scrollTop = help.getBoundingClientRect().top - log.value.getBoundingClientRect().top
}

function classesOf({ isHelp }: ConsoleCommandView, { text, error }: ConsoleCommandView['output'][number]) {
  if (isHelp) return { step: isComment(text) }
  return { error, table: /^[+|]/.test(text) }
}
</script>

<template>
  <div
    ref="log"
    class="past"
    :class="{ still: !interactive }"
    role="log"
    :tabindex="interactive ? 0 : undefined"
    :aria-label="`Sortie de la console de ${client}`"
  >
    <div>
      <p v-if="interactive && commands.length === 0" class="state">
        Rien n’a encore été tapé ici. Essayez <code lang="en">{{ EXAMPLE }}</code>, ou <code lang="en">help</code>.
      </p>
      <article v-for="c in commands" :key="c.id">
        <p class="line">{{ client }} $ {{ c.line }}</p>
        <p v-if="c.hidden" class="state">… {{ c.hidden }} lignes avant celles-ci</p>
        <pre
          v-if="c.output.length"
        ><span v-for="(out, i) in c.output" :key="i" :class="classesOf(c, out)">{{ out.error ? '! ' : '' }}{{ out.text }}{{ '\n' }}</span></pre>
        <p v-if="c.exit > 0" class="exit">code {{ c.exit }}</p>
        <p v-else-if="interactive && warningFor(c)" class="warning">
          {{ warningFor(c) }}
        </p>
      </article>
    </div>
  </div>
</template>

<style scoped>
.past {
  flex: 1;
  min-height: 0;
  overflow: auto;
  display: flex;
  flex-direction: column-reverse;
}
.past:focus-visible {
  outline: 2px solid var(--gold);
}
.still {
  overflow: hidden;
}
.error,
.exit {
  color: var(--bad-text);
}
.warning,
.step {
  color: var(--gold);
}
.step {
  font-family: var(--font-text);
}
.state code {
  padding: 0;
  border: 0;
  background: none;
  color: inherit;
  font: inherit;
}
.line {
  font-weight: 700;
  overflow-wrap: anywhere;
}
pre {
  font: inherit;
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
.table {
  white-space: pre;
  overflow-wrap: normal;
}
</style>
