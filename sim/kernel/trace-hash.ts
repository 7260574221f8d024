/**
 * The running hash of a simulation's event log. Its state is four 32-bit words (lanes), which lets the CPU multiply in
 * parallel. Each input word is mixed into the least recently updated lane, and the most recent lane is added. The lanes
 * rotate with each word, so the result does not depend on how the input is split into chunks.
 */

export function hashChunk(lanes: Int32Array, words: Int32Array, from: number, to: number): void {
  let lane0 = lanes[0]
  let lane1 = lanes[1]
  let lane2 = lanes[2]
  let lane3 = lanes[3]
  let offset = from
  for (; offset + 4 <= to; offset += 4) {
    lane0 = (mixWord(lane0, words[offset]) + lane3) | 0
    lane1 = (mixWord(lane1, words[offset + 1]) + lane0) | 0
    lane2 = (mixWord(lane2, words[offset + 2]) + lane1) | 0
    lane3 = (mixWord(lane3, words[offset + 3]) + lane2) | 0
  }
  for (; offset < to; offset++) {
    const next = (mixWord(lane0, words[offset]) + lane3) | 0
    lane0 = lane1
    lane1 = lane2
    lane2 = lane3
    lane3 = next
  }
  lanes[0] = lane0
  lanes[1] = lane1
  lanes[2] = lane2
  lanes[3] = lane3
}

function mixWord(lane: number, word: number): number {
  const product = Math.imul(lane ^ word, 0x85ebca6b)
  return (product << 13) | (product >>> 19)
}
