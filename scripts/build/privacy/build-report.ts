/** What Slidev's process has decided to publish, for the command that started it and prints the last lines. */
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import process from 'node:process'

/** The file to which Slidev's process writes its report. */
export const REPORT_ENV = 'DECK_REPORT'

export interface BuildReport {
  /** The speakers' own, relative to the project's folder. Scenarios are not among them. */
  publishedFiles: string[]
  /** Left out because only withheld slides or private cues name them. */
  privateFiles: string[]
  /** For any other reason. */
  leftOutFiles: string[]
  /** The ids that the pages' code asks for. */
  loadedScenarios: string[]
  /** The numbers of the slides that may load an image whose address only a browser knows. */
  slidesWithImages: number[]
}

export const emptyReport = (): BuildReport => ({
  publishedFiles: [],
  privateFiles: [],
  leftOutFiles: [],
  loadedScenarios: [],
  slidesWithImages: [],
})

/** Does nothing unless one of our commands has started this process. */
export function sendReport(report: BuildReport): void {
  const file = process.env[REPORT_ENV]
  if (file) writeFileSync(file, JSON.stringify(report))
}

/** Ends Slidev's process if a command will print the message, which the bundler would bury under its own stack. */
export function exitIfReported(failure: string): void {
  const file = process.env[REPORT_ENV]
  if (!file) return
  writeFileSync(file, JSON.stringify({ failure }))
  process.exit(1)
}

/**
 * Deletes the file, which names what is not published.
 *
 * @returns with `failure`, the message of a check that has stopped the build
 */
export function takeReport(file: string): { report: BuildReport; failure?: string } {
  const text = existsSync(file) ? readFileSync(file, 'utf8') : ''
  rmSync(file, { force: true })
  const { failure, ...rest } = JSON.parse(text || '{}') as Partial<BuildReport> & { failure?: string }
  return { report: { ...emptyReport(), ...rest }, failure }
}
