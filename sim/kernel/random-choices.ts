/** Seeded random choices for fuzz cases. Each named stream is independent, so adding one changes no other. */
import { randomInt, createRandom, happens, streamOf } from './random.ts'

export interface RandomChoices {
  /** A whole number, both ends included; they are rounded down. */
  readonly between: (from: number, to: number) => number
  readonly below: (bound: number) => number
  readonly chance: (probability: number) => boolean
  readonly pick: <const T>(list: readonly T[]) => T
  readonly shuffle: <T>(list: readonly T[]) => readonly T[]
}

/** The same seed and name give the same sequence. */
export function createRandomChoices(seed: number, name: string): RandomChoices {
  const stream = streamOf(createRandom(seed), name)
  const between = (from: number, to: number) =>
    Math.floor(from) + randomInt(stream, Math.floor(to) - Math.floor(from) + 1)
  return {
    between,
    below: bound => randomInt(stream, bound),
    chance: probability => happens(stream, probability),
    pick: list => list[randomInt(stream, list.length)],
    shuffle: list => {
      const remaining = [...list]
      return list.map(() => remaining.splice(randomInt(stream, remaining.length), 1)[0])
    },
  }
}
