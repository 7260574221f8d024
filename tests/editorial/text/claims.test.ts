/** The speakers' names are printed on every document, and they did not run the project's trials. */
import { readdirSync } from 'node:fs'
import { expect, it } from 'vitest'
import { ROOT } from '../../../scripts/deck/deck.ts'
import { PUBLISHED_DOCUMENTS, readSource } from '../../../scripts/deck/source-lines.ts'
import { deckTexts } from '../../support/text/deck-text.ts'
import { failOnProblems } from '../report.ts'

const FEW_WORDS = String.raw`(?:[\p{L}’,]+\s){0,3}`
const OUR_TRIALS = String.raw`(?:nos|notre|mes|mon)\s(?:propres?\s)?(?:essai|test|mesure|relevé|banc|vérification)`
const WE_HAVE = String.raw`(?:(?:nous|je|on)\s(?:ne\s|n’)?(?:les\s|l’)?|j’)(?:avons|avions|ai|a)\s`
const TRIED = '(?:essay|test|mesur|relev|vérifi|observ|constat|éprouv)é'
const CLAIM = new RegExp(String.raw`(?<!\p{L})(?:${OUR_TRIALS}|${WE_HAVE}${FEW_WORDS}${TRIED})`, 'iu')

/** In the notes, the speakers play a part, and may say « j’ai essayé » of the story's shop. */
const published = (await deckTexts()).filter(({ kind }) => kind !== 'note' && kind !== 'private')

it.each([
  ['Nos essais, en 1.34.3, le relançaient.', true],
  ['Nous n’avons pas essayé cette bascule.', true],
  ['Nous l’avons lu, pas essayé.', true],
  ['Sur le cluster que j’ai mesuré', true],
  ['Cette bascule n’a pas été essayée.', false],
  ['Nous recommandons trois zones. Faites vos essais.', false],
])('tells whether “%s” claims a trial', (text, isClaim) => {
  expect(CLAIM.test(text)).toBe(isClaim)
})

it('says what was tried, never that the speakers tried it', () => {
  const settings = readdirSync(`${ROOT}/public/reglages`).map(name => `public/reglages/${name}`)
  const lines = [...PUBLISHED_DOCUMENTS, 'docs/sources.md', 'docs/programme.md', ...settings].flatMap(file =>
    readSource(ROOT, file)
      .raw.split('\n')
      .map((text, index) => ({ file, line: index + 1, text })),
  )
  failOnProblems(
    [...lines, ...published].flatMap(({ file, line, text }) => {
      const claim = CLAIM.exec(text)
      return claim ? `${file}:${line}: ${claim[0]}` : []
    }),
    'Unless you ran this trial yourself, write « a été essayé » or « n’a pas été essayé ».',
  )
})
