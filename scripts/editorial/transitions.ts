/** Checks what ties a slide to others: its `needs`, and the conditional passages of its notes. */
import { timingOf } from '../../core/speaker/cut.ts'
import { PASSAGE_MARK, slidePassagesOf } from '../../core/notes/passages.ts'
import { nearestName } from '../../sim/kernel/nearest-name.ts'
import type { Problem, SourceDeck } from '../build/deck.ts'

/** A larger difference in length means another slide, such as `kafka` and `kafka-trois-sites`. */
const MAX_TYPO_LETTERS = 2

export function checkTransitions({ slides, cutSlides }: Pick<SourceDeck, 'slides' | 'cutSlides'>): Problem[] {
  const aliases = [...slides, ...cutSlides].map(({ frontmatter }) => String(frontmatter.routeAlias))
  return slides.flatMap(({ file, line, frontmatter, note = '', uncutNote = '' }) => {
    const problems: Problem[] = []
    const report = (message: string, severity?: Pick<Problem, 'advisory'>) =>
      problems.push({ file, line, message, ...severity })

    for (const alias of timingOf(frontmatter).needs ?? [])
      if (!aliases.includes(alias))
        report(`« needs » cite « ${alias} », qui est absente : masquez aussi cette diapositive, ou revoyez ses notes`, {
          advisory: true,
        })

    const [unpairedMark] = note.match(PASSAGE_MARK) ?? []
    if (unpairedMark)
      // « [si besoin] » may be an aside rather than a mark.
      report(`${unpairedMark} est seul : un passage s’écrit [si adresse] … [/si], de même pour sans, min et max`, {
        advisory: /^\[s/.test(unpairedMark),
      })

    for (const passage of slidePassagesOf(uncutNote)) {
      if (/\[click(?::\d+)?\]/.test(passage.text)) report('sortez [click] du passage [si] ou [sans]')
      // A deleted slide is a normal condition, so only a name that is close to another counts as a mistake.
      for (const alias of passage.aliases.filter(each => !aliases.includes(each))) {
        const nearest = nearestName(alias, aliases)
        if (nearest && Math.abs(nearest.length - alias.length) <= MAX_TYPO_LETTERS)
          report(`les notes citent « ${alias} » : est-ce « ${nearest} » ?`, { advisory: true })
      }
    }
    return problems
  })
}
