import { selectedCut } from '../../scripts/build/cut.ts'
import { readDeck, ROOT } from '../../scripts/build/deck.ts'
import { outlineOf } from '../../scripts/editorial/outline.ts'

export const deckOutline = async (root: string = ROOT, cut = selectedCut()) =>
  outlineOf(await readDeck(root, cut), root, cut)
