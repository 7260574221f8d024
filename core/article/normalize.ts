/**
 * Normalizes text for search: ignores case, accents, ligatures and variants of apostrophes, dashes and spaces. Source
 * offsets are kept so that matches can be highlighted in the original text.
 */

const EQUIVALENTS: Readonly<Record<string, string>> = { 'œ': 'oe', 'æ': 'ae', '’': "'", '‑': '-', '–': '-' }

/** `offsets` has the source offset of each character of the new `text`, followed by the source's length. */
export function normalizeWithOffsets(text: string): { text: string; offsets: number[] } {
  let normalized = ''
  const offsets: number[] = []
  let sourceOffset = 0
  for (const letter of text) {
    const lower = letter.toLowerCase()
    const plain = (EQUIVALENTS[lower] ?? lower.normalize('NFD').replace(/\p{M}/gu, '')).replace(/[\s\u2060]/gu, ' ')
    normalized += plain
    while (offsets.length < normalized.length) offsets.push(sourceOffset)
    sourceOffset += letter.length
  }
  offsets.push(sourceOffset)
  return { text: normalized, offsets }
}

/** Same as `normalizeWithOffsets(text).text`, but fast enough for the whole deck. */
export function normalizeForSearch(text: string): string {
  return text
    .toLowerCase()
    .replaceAll(/[œæ’‑–]/g, character => EQUIVALENTS[character])
    .normalize('NFD')
    .replaceAll(/\p{M}/gu, '')
    .replaceAll(/[\s\u2060]/gu, ' ')
}

export function searchTermsOf(query: string): string[] {
  return normalizeForSearch(query)
    .split(' ')
    .filter(term => term !== '')
}

/**
 * Where a search term starts a word of a normalized text, so that « lien » does not find « client ». « split-brain »
 * also finds « split brain ».
 */
export function positionsOf(term: string, normalized: string): number[] {
  const [words, text] = [term, normalized].map(each => each.replaceAll(/(?<=\p{L})-/gu, ' '))
  const positions: number[] = []
  for (let i = text.indexOf(words); i >= 0; i = text.indexOf(words, i + 1))
    if (i === 0 || !/^\p{L}{2}/u.test(text.slice(i - 1, i + 1))) positions.push(i)
  return positions
}

export function findMatches(text: string, searchTerms: readonly string[]): { from: number; to: number }[] {
  const { text: normalized, offsets } = normalizeWithOffsets(text)
  const matches: { from: number; to: number }[] = []
  for (const term of searchTerms) {
    for (const i of positionsOf(term, normalized)) matches.push({ from: offsets[i], to: offsets[i + term.length] })
  }
  matches.sort((a, b) => a.from - b.from || a.to - b.to)
  const merged: { from: number; to: number }[] = []
  for (const { from, to } of matches) {
    const last = merged.at(-1)
    if (last && from <= last.to) last.to = Math.max(last.to, to)
    else merged.push({ from, to })
  }
  return merged.filter(({ from, to }) => to > from)
}
