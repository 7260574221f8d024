/** Checks what ties a slide to others: its `needs`, and the conditional passages of its notes. */
import { timingOf } from '../../core/speaker/cut.ts'
import { SOLO } from '../../core/notes/conditions.ts'
import { parseNote } from '../../core/notes/parse.ts'
import { nearestName } from '../../sim/kernel/nearest-name.ts'
import type { Problem, SourceDeck } from '../build/deck.ts'

/** A larger difference in length means another slide, such as `kafka` and `kafka-trois-sites`. */
const MAX_TYPO_LETTERS = 2

export function checkTransitions({ slides, cutSlides }: Pick<SourceDeck, 'slides' | 'cutSlides'>): Problem[] {
  const aliases = [...slides, ...cutSlides].map(({ frontmatter }) => String(frontmatter.routeAlias)).concat(SOLO)
  return slides.flatMap(({ file, line, frontmatter, note = '', uncutNote = '' }) => {
    const problems: Problem[] = []
    const report = (message: string, severity?: Pick<Problem, 'advisory'>) =>
      problems.push({ file, line, message, ...severity })

    if (frontmatter.routeAlias === SOLO)
      report(`dans les notes, [si ${SOLO}] désigne un orateur seul, et non cette diapositive`, { advisory: true })

    for (const alias of timingOf(frontmatter).needs ?? [])
      if (!aliases.includes(alias))
        report(`« needs » cite « ${alias} », qui est absente : masquez aussi cette diapositive, ou revoyez ses notes`, {
          advisory: true,
        })

    const [unpairedMark] = parseNote(note).flatMap(({ mark }) =>
      mark?.kind === 'unpaired' && mark.keyword !== 'choix' ? mark.source : [],
    )
    if (unpairedMark)
      // « [si besoin] » may be an aside rather than a mark.
      report(`${unpairedMark} est seul : un passage s’écrit [si adresse] … [/si], de même pour sans, min et max`, {
        advisory: /^\[s/.test(unpairedMark),
      })

    for (const { mark, conditions } of parseNote(uncutNote)) {
      if (mark?.kind === 'click' && conditions.some(condition => 'aliases' in condition))
        report('sortez [click] du passage [si] ou [sans]')
      const named = mark?.kind === 'open' && 'aliases' in mark.scope ? mark.scope.aliases : []
      // A deleted slide is a normal condition, so only a name that is close to another counts as a mistake.
      for (const alias of named.filter(each => !aliases.includes(each))) {
        const nearest = nearestName(alias, aliases)
        if (nearest && Math.abs(nearest.length - alias.length) <= MAX_TYPO_LETTERS)
          report(`les notes citent « ${alias} » : est-ce « ${nearest} » ?`, { advisory: true })
      }
    }
    return problems
  })
}
