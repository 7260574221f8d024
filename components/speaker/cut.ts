/**
 * Selects the slides of a shortened talk: `cut: 30` in a slide's frontmatter drops it from versions of 30 minutes or
 * less. Used by the build's `--cut` option and by the online player's short version.
 */

/** Whether the version of `talkMinutes` leaves out the slide, or the `src:` import, with this frontmatter. */
export function isCut(frontmatter: Record<string, unknown>, talkMinutes: number | undefined): boolean {
  return talkMinutes !== undefined && talkMinutes <= (parseCut(frontmatter.cut) ?? 0)
}

/** Reads `30`, `30min` or `30 min`; undefined for anything else. */
export function parseCut(value: unknown): number | undefined {
  const minutes = /^([1-9]\d*)\s*(?:min)?$/.exec(String(value).trim())?.[1]
  return minutes === undefined ? undefined : Number(minutes)
}
