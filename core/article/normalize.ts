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

/** The regular plurals of French and of English. « VMs » has a singular, whereas « cas » is no plural of « ça ». */
const PLURAL_ENDINGS = [
  { plural: /(?<=...|.[^aeiou])[sx]$/, singular: '' },
  { plural: /(?<=..)aux$/, singular: 'al' },
  { plural: /(?<=..)ies$/, singular: 'y' },
  { plural: /(?<=ss|ch)es$/, singular: '' },
]

interface Span {
  from: number
  to: number
}

/**
 * Where a search term starts a word of a normalized text, so that « lien » does not find « client ». « split-brain »
 * also finds « split brain ». A plural also finds its singular, but only as a whole word, so that « accès » does not
 * find « accepter ».
 */
export function spansOf(term: string, normalized: string): Span[] {
  const [words, text] = [term, normalized].map(each => each.replaceAll(/(?<=\p{L})-/gu, ' '))
  const endsWord = ({ to }: Span) => !/\p{L}/u.test(text.charAt(to))
  const singularSpans = singularsOf(words).flatMap(singular => wordStartsOf(singular, text))
  return [...wordStartsOf(words, text), ...singularSpans.filter(endsWord)]
}

const singularsOf = (word: string) =>
  PLURAL_ENDINGS.filter(({ plural }) => plural.test(word)).map(({ plural, singular }) => word.replace(plural, singular))

function wordStartsOf(words: string, text: string): Span[] {
  const spans: Span[] = []
  for (let i = text.indexOf(words); i >= 0; i = text.indexOf(words, i + 1))
    if (i === 0 || !/^\p{L}{2}/u.test(text.slice(i - 1, i + 1))) spans.push({ from: i, to: i + words.length })
  return spans
}

export function findMatches(text: string, searchTerms: readonly string[]): Span[] {
  const { text: normalized, offsets } = normalizeWithOffsets(text)
  const matches: Span[] = []
  for (const term of searchTerms) {
    for (const { from, to } of spansOf(term, normalized)) matches.push({ from: offsets[from], to: offsets[to] })
  }
  matches.sort((a, b) => a.from - b.from || a.to - b.to)
  const merged: Span[] = []
  for (const { from, to } of matches) {
    const last = merged.at(-1)
    if (last && from <= last.to) last.to = Math.max(last.to, to)
    else merged.push({ from, to })
  }
  return merged.filter(({ from, to }) => to > from)
}
