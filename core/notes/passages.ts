/**
 * Passages of the notes that are only said in some versions of the talk.
 *
 * `[si kraft] … [/si]` is said if that slide is shown, and `[sans kraft] … [/sans]` if it is cut, hidden, deleted or
 * skipped. With several aliases, `si` needs one of them and `sans` needs none. These marks stay in the built deck,
 * because a slide can be skipped during the talk.
 *
 * `[max 30] … [/max]` and `[min 31] … [/min]` depend on `--cut` alone, and the build resolves them.
 */

const ALIASES = String.raw`[a-z][a-z0-9-]*(?:\s*,\s*[a-z][a-z0-9-]*)*`
const SLIDE_OPENING = String.raw`\[(si|sans)\s(${ALIASES})\]`
/** A passage that contains no other. */
const SLIDE_PASSAGE = new RegExp(String.raw`${SLIDE_OPENING}((?:(?!${SLIDE_OPENING})[\s\S])*?)\[\/\1\]`, 'g')
const LENGTH_PASSAGE = /\[(min|max)\s(\d+)\]((?:(?!\[\1\s\d)[\s\S])*?)\[\/\1\]/g

/** An opening or closing mark of either kind. */
export const PASSAGE_MARK = new RegExp(String.raw`${SLIDE_OPENING}|\[(?:(?:min|max)\s\d+|\/(?:si|sans|min|max))\]`, 'g')

/**
 * The notes as they are said when these slides are shown. A mark without its pair stays.
 *
 * @param note Markdown, or the HTML rendered from it
 */
export function noteForSlides(note: string, shownAliases: Pick<ReadonlySet<string>, 'has'>): string {
  const resolved = note.replaceAll(SLIDE_PASSAGE, (_, condition: string, aliases: string, passage: string) => {
    const isShown = splitAliases(aliases).some(alias => shownAliases.has(alias))
    return isShown === (condition === 'si') ? passage : ''
  })
  if (resolved === note) return note
  return noteForSlides(resolved.replaceAll(/<(p|li)>\s*<\/\1>/g, ''), shownAliases)
}

/** The notes as the version of `talkMinutes` says them. A mark without its pair stays. */
export function noteForCut(note: string, talkMinutes = Infinity): string {
  return note.replaceAll(LENGTH_PASSAGE, (_, bound: string, minutes: string, passage: string) => {
    const isSaid = bound === 'min' ? talkMinutes >= Number(minutes) : talkMinutes <= Number(minutes)
    return isSaid ? noteForCut(passage, talkMinutes) : ''
  })
}

/** Each `[si]` or `[sans]` passage, nested ones first, with the slides that it names. */
export function slidePassagesOf(note: string): { aliases: string[]; text: string }[] {
  const innermost = [...note.matchAll(SLIDE_PASSAGE)].map(([, , aliases, text]) => ({
    aliases: splitAliases(aliases),
    text,
  }))
  return innermost.length === 0 ? [] : [...innermost, ...slidePassagesOf(note.replaceAll(SLIDE_PASSAGE, ''))]
}

const splitAliases = (list: string) => list.split(/\s*,\s*/)
