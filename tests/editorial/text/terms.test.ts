/** Checks that no length of the talk uses a term before explaining it. */
import { readFileSync } from 'node:fs'
import { groupBy } from 'es-toolkit'
import { expect, it } from 'vitest'
import { createTermFinder } from '../../../core/article/markup.ts'
import { noteForCut, noteForSpeakers } from '../../../core/notes/conditions.ts'
import { withoutPrivateNotes } from '../../../core/notes/private-cues.ts'
import { slidesCutFrom, slidesToDrop, timingOf } from '../../../core/speaker/cut.ts'
import { glossaryOf } from '../../../scripts/build/reading/glossary.ts'
import { readDeck } from '../../../scripts/deck/deck.ts'
import { findUnexplainedTerms, termsIn } from '../../../scripts/editorial/terms.ts'
import { failOnProblems } from '../report.ts'

/** The words of the glossary that someone who operates Kubernetes knows. */
const KNOWN = [
  ...['API', 'bare metal', 'bascule', 'control plane', 'DNS', 'domaine de panne', 'HA', 'hyperviseur'],
  ...['kubelet', 'load balancer', 'majorité', 'nœud', 'pod', 'snapshot', 'StatefulSet', 'taint', 'VM'],
]
/** « un témoin, dont on reparlera » */
const ANNOUNCED = ['trois-hyperviseurs: témoin']

const { slides } = await readDeck()
const plan = slides.map(({ frontmatter, uncutNote = '' }) => ({
  alias: String(frontmatter.routeAlias),
  introduces: frontmatter.introduces ?? [],
  note: frontmatter.appendix ? '' : withoutPrivateNotes(uncutNote),
  ...timingOf(frontmatter),
}))
const introduced = plan.flatMap(({ introduces }) => introduces)

const finderOf = (terms: string[]) => createTermFinder(terms.map(term => ({ id: term, forms: [term] })))

function unexplainedWithout(absent: typeof plan, minutes?: number): string[] {
  const found = [false, true].flatMap(isSolo =>
    findUnexplainedTerms(
      plan.map(slide => ({
        ...slide,
        isShown: !absent.includes(slide),
        note: noteForSpeakers(noteForCut(slide.note, minutes), isSolo),
      })),
    ),
  )
  return [...new Set(found.map(({ saidBy, term }) => `${saidBy.alias}: ${term}`))].filter(
    use => !ANNOUNCED.includes(use),
  )
}

const REMEDY = 'Explain the term there, in a [sans …] passage that names the slide that introduces it.'

it('explains each term before using it, at every length from 20 to 51 minutes', () => {
  const lengths = Array.from({ length: 32 }, (_, i) => 20 + i)
  const uses = lengths.flatMap(minutes =>
    unexplainedWithout(slidesCutFrom(plan, minutes), minutes).map(use => ({ use, minutes })),
  )
  failOnProblems(
    Object.entries(groupBy(uses, ({ use }) => use)).map(
      ([use, all]) => `${use}, at ${all.map(({ minutes }) => minutes)}`,
    ),
    REMEDY,
  )
})

it('does so whichever slide is skipped, since added slides and delays change what goes', () => {
  const skippable = slidesToDrop(plan, Infinity).filter(({ introduces }) => introduces.length > 0)
  const problems = skippable.flatMap(skipped => {
    const rest = plan.filter(slide => slide !== skipped)
    const absent = [skipped, ...slidesCutFrom(rest, Infinity)]
    return unexplainedWithout(absent).map(use => `${use}, without ${skipped.alias}`)
  })
  failOnProblems(problems, REMEDY)
})

it('has a slide for each word of the glossary that is spoken', () => {
  const forms = glossaryOf(readFileSync('docs/glossaire.md', 'utf8')).flatMap(({ terms }) =>
    terms.flatMap(term => term.forms),
  )
  const spoken = new Set(termsIn(plan.map(({ note }) => note.replaceAll('*', '')).join('\n'), finderOf(forms)))
  expect(spoken).toContain('quorum')
  failOnProblems(
    [...spoken].filter(term => !introduced.includes(term) && !KNOWN.includes(term)),
    'Add these words to the “introduces:” of the slide that explains them.',
  )
})

it('introduces each term once, on a slide that says it', () => {
  const finder = finderOf(introduced)
  const unsaid = plan.flatMap(({ introduces, note }) => {
    const said = termsIn(note.replaceAll('*', ''), finder)
    return introduces.filter(term => !said.includes(term))
  })
  const repeated = introduced.filter((term, i) => introduced.indexOf(term) !== i)
  failOnProblems([...unsaid, ...repeated], 'Correct the “introduces:” that name these terms.')
})
