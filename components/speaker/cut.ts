/**
 * Selects the slides of a shortened talk: `cut: 30` in a slide's frontmatter drops it from versions of 30 minutes or
 * less, and `[max 30]` or `[min 31]` limits a passage of the notes to some versions.
 */

export function isCut(frontmatter: Record<string, unknown>, talkMinutes: number | undefined): boolean {
  return talkMinutes !== undefined && talkMinutes <= (parseCut(frontmatter.cut) ?? 0)
}

/** An opening or closing mark of a passage that only some versions say. */
export const VERSION_MARK = /\[(?:(?:min|max)\s\d+|\/(?:min|max))\]/g
const VERSION_PASSAGE = /\[(min|max)\s(\d+)\]((?:(?!\[\1\s\d)[\s\S])*?)\[\/\1\]/g

/** The notes as the version of `talkMinutes` says them. A mark without its pair stays. */
export function noteForCut(note: string, talkMinutes = Infinity): string {
  return note.replaceAll(VERSION_PASSAGE, (_, bound: string, minutes: string, passage: string) => {
    const isSaid = bound === 'min' ? talkMinutes >= Number(minutes) : talkMinutes <= Number(minutes)
    return isSaid ? noteForCut(passage, talkMinutes) : ''
  })
}

/** Reads `30`, `30min` or `30 min`; undefined for anything else. */
export function parseCut(value: unknown): number | undefined {
  const minutes = /^([1-9]\d*)\s*(?:min)?$/.exec(String(value).trim())?.[1]
  return minutes === undefined ? undefined : Number(minutes)
}
