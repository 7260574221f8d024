/** Small dumps, each with its right answer and the source of that answer. */
import { readFileSync } from 'node:fs'
import { brotliDecompressSync } from 'node:zlib'

interface Check {
  readonly right: string
  readonly etcd?: 'stacked' | 'managed'
  readonly storageClasses?: string[]
  readonly site?: string
  readonly application?: string
  readonly outcomes?: string[]
  readonly seconds?: [number, number]
  readonly mentions?: string
  readonly incomplete?: boolean
  readonly refusal?: string
}

export interface Item {
  readonly kind: string
  readonly metadata: { readonly namespace?: string; readonly name: string }
}

export const readArchive = (name: string): unknown =>
  JSON.parse(
    brotliDecompressSync(readFileSync(new URL(`../../../../sim/audit/${name}.json.br`, import.meta.url))).toString(),
  )

export const CASES = readArchive('model-labelled-cases') as Record<string, { check: Check; items: Item[] }>
