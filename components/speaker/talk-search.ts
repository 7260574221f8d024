/** The G key's search beyond titles: notes, drawings and prepared answers. Loaded when the dialog first opens. */
import type { PreparedAnswer, SearchData } from 'virtual:deck-search'
import type { SlideInfo } from '../../composables/place.ts'
import { parseNote, wordsOf } from '../../core/notes/parse.ts'
import { hasWords, searchSlides } from './slide-search.ts'

type NotedSlide = SlideInfo & { readonly meta: { readonly slide: { readonly noteHTML?: string } } }

export type TalkSearch<S> = (query: string) => { slides: S[]; answers: PreparedAnswer[] }

/** A number is a slide's, and a shorter word would match every answer. */
const ANSWER_QUERY = /\p{L}[\p{L}\p{N}]{2}/u

/**
 * The slides that a matching answer names are found too, after those that have the words themselves. Only the
 * presenter's window searches the private cues and the answers.
 */
export function createTalkSearch<S extends NotedSlide>(
  slides: readonly S[],
  data: SearchData,
  { isPresenter }: { isPresenter: boolean },
): TalkSearch<S> {
  const texts = slides.map(({ no, meta }) => {
    const note = parseNote(meta.slide.noteHTML ?? '').filter(({ isPrivate }) => isPresenter || !isPrivate)
    return [data.shownWords[no - 1], ...note.map(wordsOf)].join(' ').replaceAll(/<[^>]+>|&\w+;/g, ' ')
  })
  return query => {
    const searched = isPresenter && ANSWER_QUERY.test(query) ? data.answers : []
    const asked = searched.filter(({ question, answer }) => hasWords(`${question} ${answer}`, query))
    const answers = [...new Set([...asked.filter(({ question }) => hasWords(question, query)), ...asked])]
    const named = answers.flatMap(answer => answer.slides.flatMap(title => searchSlides(slides, title).slice(0, 1)))
    return { slides: [...new Set([...searchSlides(slides, query, ({ no }) => texts[no - 1]), ...named])], answers }
  }
}
