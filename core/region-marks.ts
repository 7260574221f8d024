/** The comments that delimit the lines which a slide quotes from a file. */

/** Matches a whole line. In a file read as Latin-1, a byte order mark is three characters. */
const REGION_MARK = /^(?:\xEF\xBB\xBF)?\s*(?:#|\/\/)\s*#?(?:end)?region\b\s*\S*\s*$/

/** A file as its readers get it. The other lines keep their endings. */
export const withoutRegionMarks = (text: string): string =>
  text.replaceAll(/[^\n]+\n?/g, line => (REGION_MARK.test(line) ? '' : line))
