/**
 * Shorter versions of the talk. A slide with `cut: 30` is left out of `--cut 30` and of every shorter version.
 *
 * The selected length travels in `DECK_CUT`, because Slidev's command line rejects options it does not know.
 */
import process from 'node:process'
import { parseCut } from '../../components/speaker/cut.ts'

/**
 * Selects the version for this process and its children.
 *
 * @param option the value of `--cut`, if given
 * @throws Error when it is not a number of minutes
 */
export function selectCut(option: string | undefined): void {
  // Without the “--”, npm keeps the option for itself, and the full talk would be built.
  if (option === undefined && process.env.npm_config_cut)
    throw new Error('Écrivez « -- » avant les options : npm start -- --cut 30')
  if (option === undefined) return
  process.env.DECK_CUT = String(requireMinutes(option, '--cut'))
}

/** The selected length in minutes, or undefined for the full talk. */
export function selectedCut(): number | undefined {
  return process.env.DECK_CUT ? requireMinutes(process.env.DECK_CUT, 'DECK_CUT') : undefined
}

function requireMinutes(text: string, name: string): number {
  const minutes = parseCut(text)
  if (minutes === undefined)
    throw new Error(`${name} attend un nombre de minutes, comme 45, 30 ou 20, pas « ${text} ».`)
  return minutes
}
