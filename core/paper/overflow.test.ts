import { expect, it } from 'vitest'
import { describeFaults } from './overflow.ts'

const SOUND = { isCut: false, smallestTextPx: null, smallestLabel: null }

it.each([
  [{ isCut: true }, /^déborde.: coupez-la en deux/],
  [{ smallestTextPx: 9.24 }, /^a un texte trop petit \(9,2.px\).: coupez-la en deux/],
  [{ smallestLabel: { px: 6, isDiagramTall: true } }, /libellés.*\(6.px\).*de gauche à droite$/],
  [{ smallestLabel: { px: 6, isDiagramTall: false } }, /libellés.*simplifiez le schéma$/],
  [{ isCut: true, smallestTextPx: 10 }, /^déborde et a un texte trop petit/],
])('says what is wrong with %j, and its remedy', (drawn, expected) => {
  expect(describeFaults({ ...SOUND, ...drawn })).toMatch(expected)
})

it('has nothing to say of text at the floor', () => {
  expect(describeFaults({ ...SOUND, smallestTextPx: 11.98, smallestLabel: { px: 12, isDiagramTall: true } })).toBeNull()
})
