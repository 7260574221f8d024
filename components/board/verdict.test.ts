/** Tests the quorum board's status sentence. In bet mode the audience has to guess, so the answer is hidden. */
import { expect, it } from 'vitest'
import { parseBoard, votesOf } from '../../composables/board.ts'
import { verdictOf } from './verdict.ts'

// Placement, bet mode, sentence. "2/1 −A": two control planes on A and one on B, with A lost. "4 −3 −4": four on one
// site, with the third and fourth lost.
it.each([
  ['3', false, '3 sur 3, il en faut 2\u00A0: quorum atteint.'],
  ['4 −3 −4', false, '2 sur 4, il en faut 3\u00A0: quorum perdu.'],
  ['2/1', true, 'est-ce possible\u202F?'],
  ['2/1 −A', true, '1 sur 3\u00A0: ont-ils le droit de décider\u202F?'],
])('%s, bet %s: « %s »', (placing, bet, text) => {
  expect(verdictOf(votesOf(parseBoard(placing)), bet)).toBe(text)
})

it('never reveals the quorum size or the outcome in bet mode', () => {
  for (const placing of ['2/1 −A', '2/1 −B', '2/2 −A', '3/2 −B', '4/1']) {
    expect(verdictOf(votesOf(parseBoard(placing)), true)).not.toMatch(/faut|quorum/)
  }
})
