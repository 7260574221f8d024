/** Reads `themeConfig.speakers`, in the browser and in the export. */
import { withoutMarkup } from './html.ts'

const SEPARATOR = /\s*(?:,|;|&|\/|·|\bet\b|\band\b|\+)\s*/i

/** @param speakers a text, a list, or nothing */
export function splitSpeakers(speakers: unknown): string[] {
  return [speakers]
    .flat()
    .flatMap(names => withoutMarkup(String(names ?? '')).split(SEPARATOR))
    .map(name => name.trim())
    .filter(name => name !== '')
}

export const speakersOf = ({ themeConfig }: Record<string, unknown>): string[] =>
  splitSpeakers((themeConfig as { speakers?: unknown } | null | undefined)?.speakers)

export const isSoloTalk = (headmatter: Record<string, unknown>): boolean => speakersOf(headmatter).length === 1

/** The first names of two speakers, or their full names if those are identical. Undefined unless there are two. */
export function speakerLabels(names: string[]): string[] | undefined {
  if (names.length !== 2) return undefined
  const firstNames = names.map(name => name.split(/\s+/)[0])
  return firstNames[0] === firstNames[1] ? names : firstNames
}
