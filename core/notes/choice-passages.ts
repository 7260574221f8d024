/**
 * The notes of a slide whose scenario has choices. `[choix eteindre-a] … [/choix]` is said only if that choice is
 * played. These functions take Markdown, or the HTML rendered from it.
 */

const SPEAKER = String.raw`(\[[AB]\][ \t]*)?`
const OPENING = String.raw`\[choix\s([^\]\s]+)\]`
/** The speaker's mark may come before or after the opening mark. */
const PASSAGE = new RegExp(
  String.raw`${SPEAKER}${OPENING}[ \t]*${SPEAKER}((?:(?!\[choix\s)[\s\S])*?)\s*\[\/choix\]`,
  'g',
)

export const CHOICE_MARK = new RegExp(String.raw`${OPENING}|\[\/choix\]`, 'g')

interface ChoicePassage {
  readonly name: string
  /** `[A] `, `[B] ` or ''. */
  readonly speaker: string
  readonly text: string
}

type Choices = readonly { readonly name: string; readonly label: string }[]

export function choicePassagesOf(note: string): ChoicePassage[] {
  return [...note.matchAll(PASSAGE)].map(([, before, name, after, text]) => ({
    name,
    speaker: before ?? after ?? '',
    text,
  }))
}

export function replaceChoicePassages(note: string, replace: (passage: ChoicePassage) => string): string {
  return note.replaceAll(PASSAGE, match => replace(choicePassagesOf(match)[0]))
}

/** The notes as they are said when a choice is played. By default, the choice with the longest passage. */
export function noteForChoice(note: string, name?: string): string {
  const passages = choicePassagesOf(note)
  if (passages.length === 0) return note
  const played = name ?? passages.sort((a, b) => b.text.length - a.text.length)[0].name
  const said = replaceChoicePassages(note, each => (each.name === played ? each.speaker + each.text : ''))
  return said.replaceAll(/<(p|li)>\s*<\/\1>/g, '')
}

/** « 3 · Couper A–B »: the key that plays a choice, and its label. For an unknown choice, its name. */
export function choiceTitle(name: string, choices: Choices = []): string {
  const index = choices.findIndex(choice => choice.name === name)
  return index < 0 ? name : `${index + 1}\u00A0· ${choices[index].label}`
}

/** For paper, where every passage appears after the title of its choice. */
export function withChoiceTitles(note: string, choices?: Choices): string {
  return replaceChoicePassages(
    note,
    ({ name, speaker, text }) => `${speaker}**Choix ${choiceTitle(name, choices)}.** ${text}`,
  )
}
