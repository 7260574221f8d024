/** Hashes a frame (what a simulation shows at one instant), to check that Node and browsers compute the same one. */
import type { Frame } from './run.ts'

/** 32-bit FNV-1a over the frame's JSON, as eight hexadecimal digits. */
export function digestOf(frame: Frame): string {
  const text = JSON.stringify(frame)
  let hash = 0x811c9dc5
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193)
  return (hash >>> 0).toString(16).padStart(8, '0')
}
