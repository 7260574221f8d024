/** Tells a tool from the database whose image it uses. In doubt, a container is taken for the database. */
import { VENDOR_DATABASE } from '../guesses/names.ts'
import {
  CLIENT_NAME,
  SERVER_PORT,
  SERVER_PROGRAM,
  SHELL_UTILITY,
  TOOL_CONTAINER,
  TOOL_PROGRAM,
} from '../guesses/programs.ts'
import type { Pod } from './objects.ts'

type Container = Pod['spec']['containers'][number]

/** A shell, when it is given a script. */
const SHELL = /^(?:\S*\/)?(?:ba)?sh\s+(?=\S)/
/** What may come before the program of a statement: a keyword, a wrapper, an option, a number or a variable. */
const PREFIX = /^(?:while|until|do|done|if|then|else|fi|!|exec|env|nohup|setsid|nice|timeout|-.*|\d+[smhd]?|\w+=.*|)$/
/** The `&` of a redirection, as in `2>&1`, ends no statement. */
const SEPARATOR = /[;|\n]|(?<!>)&(?!>)/
/** A server is often left in the background, or replaces the shell. */
const BACKGROUND_OR_EXEC = /(?<![>&])&(?![>&])|\bexec\b/

/** @param commandLine its command and its arguments */
export function runsTool(
  { name, image, ports }: Container,
  commandLine: string,
  { isSidecar }: { isSidecar: boolean },
) {
  if (ports.some(port => SERVER_PORT.test(String(port.containerPort)))) return false
  const programs = programsOf(commandLine)
  const unknown = programs.filter(program => !isTool(program) && !SHELL_UTILITY.test(program))
  if (programs.length > 0 && unknown.length === 0) return true
  if (unknown.some(isServer)) return false
  if (TOOL_CONTAINER.test(`${image} ${name}`)) return true
  // Without a command, the image starts its database.
  if (programs.length === 0 || ports.length > 0 || isServer(name)) return false
  if (CLIENT_NAME.test(name)) return true
  return isSidecar && !BACKGROUND_OR_EXEC.test(commandLine) && programs.some(isTool)
}

const isTool = (program: string) => TOOL_PROGRAM.test(program) && !SERVER_PROGRAM.test(program)
const isServer = (name: string) => SERVER_PROGRAM.test(name) || VENDOR_DATABASE.test(name)

/** The program of each statement, without its folder or `.sh`. Options alone go to the image's own program. */
function programsOf(commandLine: string): string[] {
  if (commandLine.startsWith('-')) return []
  return commandLine
    .replace(SHELL, '')
    .split(SEPARATOR)
    .flatMap(statement => statement.split(/[\s"'()]+/).find(word => !PREFIX.test(word)) ?? [])
    .filter(word => !word.startsWith('#'))
    .map(path => (path.includes('/init.d/') ? 'service' : path.slice(path.lastIndexOf('/') + 1)))
    .map(program => program.replace(/\.sh$/, ''))
}
