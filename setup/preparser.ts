/**
 * Transforms slides as Slidev parses them: removes comments, loads simulation scenario files, shortens the talk to
 * `--cut` minutes, and shows `question:` as the title until the last click. It stores each click's speaking time in
 * `clickDurations` (seconds), because a build may drop the notes. In a public build, it removes the private cues.
 */
import { createRequire } from 'node:module'
import process from 'node:process'
import { isDeepStrictEqual } from 'node:util'
import { definePreparserSetup, type SlidevPreparserExtension } from '@slidev/types'
import { parseFrontmatter } from '../core/frontmatter.ts'
import { setCoverLayout } from '../core/cover.ts'
import { escapePlaceholders } from '../core/notes/markdown.ts'
import { withoutPrivateNotes } from '../core/notes/private-cues.ts'
import { keyClickOf } from '../core/paper/slide-content.ts'
import { clickDurationsOf } from '../core/notes/click-durations.ts'
import { noteForCut, noteForSlides, noteForSpeakers } from '../core/notes/conditions.ts'
import { isSoloTalk } from '../core/speaker-names.ts'
import { removeHeaderComments, withoutComments } from '../scripts/deck/comments.ts'
import { needsClickCopies } from '../scripts/deck/click-layout.ts'
import { cutPreparser } from '../scripts/build/cut-preparser.ts'
import { selectedCut } from '../scripts/deck/cut.ts'
import { isPublic, OWN_COMMAND_ENV, selectAudience } from '../scripts/deck/audience.ts'
import { splitWritten } from '../scripts/deck/reading/written.ts'
import type * as Scenarios from '../scripts/build/scenarios/preparser.ts'

const requireWithNode = createRequire(import.meta.url)

// `npx slidev` may run under a Node that reads no TypeScript, and this is the first of our files that it loads.
requireWithNode('../scripts/bin/require-node.cjs')

// Slidev transpiles and evaluates this file's imports at every edit. Node's own loader reads the simulator only once.
const { scenarioPreparser } = requireWithNode('../scripts/build/scenarios/preparser.ts') as typeof Scenarios

/** Recognizes the first slide by its frontmatter, in which `--cut` has replaced the duration. */
const coverExtension = (headmatter: object): SlidevPreparserExtension => ({
  name: 'deck:cover',
  transformSlide(_, frontmatter) {
    setCoverLayout(frontmatter, isDeepStrictEqual({ ...frontmatter, duration: 0 }, { ...headmatter, duration: 0 }))
    return Promise.resolve(undefined)
  },
})

/** From here on, and in the pages, a frontmatter has the schema's type. `readDeck` reports the wrong values. */
const frontmatterExtension: SlidevPreparserExtension = {
  name: 'deck:frontmatter',
  transformSlide(_, frontmatter) {
    const parsed = parseFrontmatter(frontmatter)
    if (parsed.defaults) parsed.defaults = parseFrontmatter(parsed.defaults)
    for (const key of Object.keys(frontmatter)) if (parsed[key] === undefined) delete frontmatter[key]
    for (const key of Object.keys(frontmatter)) frontmatter[key] = parsed[key]
    return Promise.resolve(undefined)
  },
}

const slideExtensions = (filepath: string, isSolo: boolean): SlidevPreparserExtension[] => [
  {
    name: 'deck:written',
    transformSlide(content, frontmatter) {
      removeHeaderComments(frontmatter, content)
      return Promise.resolve(splitWritten(content).shown)
    },
    transformNote: note => Promise.resolve(note && withoutComments(note)),
  },
  scenarioPreparser(filepath),
  {
    name: 'deck',
    transformSlide(content, frontmatter) {
      if ('handoutCues' in frontmatter) frontmatter.keyClick = keyClickOf(frontmatter)
      if (needsClickCopies(content)) frontmatter.hasClickCopies = true
      return Promise.resolve(
        frontmatter.question ? content.replace(/^# (.+)$/m, '# <AskedTitle>$1</AskedTitle>') : undefined,
      )
    },
    transformNote(uncutNote, frontmatter) {
      const note = uncutNote && noteForSpeakers(noteForCut(uncutNote, selectedCut()), isSolo)
      if (frontmatter.scenario)
        frontmatter.clickDurations = clickDurationsOf(
          // Animations keep the pace of the full talk, since slides can be skipped after the build.
          noteForSlides(note ?? '', { has: () => true }),
          frontmatter.clicks ?? 0,
          // Minutes during which the audience watches and nobody speaks.
          frontmatter.watch ?? 0,
          frontmatter.minutes ?? 0,
          // Every page downloads these numbers.
        ).map(seconds => Math.round(100 * seconds) / 100)
      return Promise.resolve(note && escapePlaceholders(isPublic() ? withoutPrivateNotes(note) : note))
    },
  },
]

export default definePreparserSetup(async ({ filepath, headmatter, mode }) => {
  // `slidev mcp` and `slidev theme eject` give no mode. They save what they have read, so they get the author's text.
  if (mode === undefined) return []
  if (['build', 'export'].includes(mode) && !process.env[OWN_COMMAND_ENV]) selectAudience('public')
  return [
    ...(await cutPreparser(filepath)),
    coverExtension(headmatter),
    frontmatterExtension,
    ...slideExtensions(filepath, isSoloTalk(headmatter)),
  ]
})
