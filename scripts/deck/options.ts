/**
 * The options that several commands share. Each sets a variable, because Slidev's command line rejects the options
 * that it does not know.
 */
import process from 'node:process'
import { parseArgs, type ParseArgsOptionsConfig } from 'node:util'
import { DECK_OPTIONS } from './command-help.ts'
import { selectCut } from './cut.ts'
import { selectAudience } from './audience.ts'
import { deckUrl } from './address.ts'

/** The variable that npm sets for an option that it has taken for its own. `build` stands for `--no-build`. */
const KEPT_BY_NPM =
  /^npm_config_(?:base|browser_path|build|cut|details|open|out|port|private|public|remote|router_mode|single_file|speech|url|with_pdfs|without_appendix|without_notes)$/

/** @throws Error when npm has kept an option: the `--` was missing, or PowerShell dropped it */
export function commandArguments(args = process.argv.slice(2), env = process.env): string[] {
  if (Object.keys(env).some(name => KEPT_BY_NPM.test(name)))
    throw new Error('Écrivez « -- » avant les options : npm start -- --cut 30. Dans PowerShell, tapez aussi npm.cmd.')
  return args
}

/**
 * Applies `--cut`, `--public`, `--url` and `--browser-path` to this process and its children.
 *
 * @returns the other arguments
 * @throws Error for an invalid value
 */
export function applyDeckOptions(args = commandArguments()): string[] {
  const { values, rest } = splitOptions(args, DECK_OPTIONS)
  selectCut(values.cut)
  if (values.public) selectAudience('public')
  if (values.url) process.env.DECK_URL = deckUrl({ DECK_URL: values.url }, '--url')
  if (values['browser-path']) process.env.DECK_BROWSER = values['browser-path']
  return rest
}

/** Reads these options, and returns the other arguments, which may be Slidev's. */
export function splitOptions<Options extends ParseArgsOptionsConfig>(args: string[], options: Options) {
  const ownIndexes = parseArgs({ args, options, strict: false, tokens: true }).tokens.flatMap(token => {
    if (token.kind !== 'option' || !Object.hasOwn(options, token.name)) return []
    if (token.value === '') throw new Error(`${token.rawName} attend une valeur.`)
    return token.inlineValue === false ? [token.index, token.index + 1] : token.index
  })
  const { values } = parseArgs({ args: ownIndexes.map(index => args[index]), options })
  return { values, rest: args.filter((_, index) => !ownIndexes.includes(index)) }
}

/** Whether this process was given the option, for those that Slidev hands to no plugin, such as `without-notes`. */
export const hasFlag = (name: string): boolean => [true, 'true'].includes(parseArgs({ strict: false }).values[name]!)
