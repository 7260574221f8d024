/** Recognises the deck's own version of the files whose names Slidev imposes, which authors replace or add code to. */
import { createHash } from 'node:crypto'

/** After changing one of these files, copy its new checksum from the failure of `known-code.test.ts`. */
export const STOCK_CHECKSUMS: Record<string, string> = {
  'global-top': '869727194ae4',
  'layouts/chapter': '30ed27bbb4d2',
  'layouts/cover': '2f99471956bc',
  'layouts/default': 'e6697409d696',
  'layouts/scene': 'd0988e52d85b',
  'layouts/split': 'e6a65a2393cb',
  'setup/main': 'dca571a4ee7a',
  'setup/root': '371c6697b6d4',
  'setup/routes': 'bfb2a909b632',
  'setup/shortcuts': 'c923c91ec694',
  'slide-bottom': '19d48949fa33',
  'slide-top': '12f569393148',
  'styles/index': 'dc85145fd72d',
}

const STYLES = /^<style[^]*?<\/style>|^import ['"][^'"]+\.css['"]/gm
/** What a formatter may add or remove. */
const FORMATTING = /[\s'";,(){}]/g

export function checksumOf(source: string): string {
  const code = source.replaceAll(STYLES, '').replaceAll(FORMATTING, '')
  return createHash('sha256').update(code).digest('hex').slice(0, 12)
}
