/** The written version of a slide: the Markdown between a `::texte::` line and the notes. */

/** Fenced code comes first, so that a marker inside it is not one. */
const FENCE_OR_MARKER = /^[ \t]*(`{3,}|~{3,})[\s\S]*?^[ \t]*\1|^(::[ \t]*texte[ \t]*::)[ \t]*$/gim

/** `[image 2] Caption` on a line of its own. Without a number, it is the slide's key frame. */
export const FRAME_LINE = /^\[image(?:\s+(\d+))?\](?![(:])[ \t]*(.*)$/gim

/** Separates what the projector shows from the written version, which is undefined if the slide has none. */
export function splitWritten(content: string): { shown: string; written?: string } {
  const marker = [...content.matchAll(FENCE_OR_MARKER)].find(match => match[2])
  if (!marker) return { shown: content }
  return {
    shown: content.slice(0, marker.index).trimEnd(),
    written: content.slice(marker.index + marker[0].length).trim(),
  }
}
