/** Tells a tool from the database whose image it uses. In doubt, a container is taken for the database. */
import { VENDOR_DATABASE } from '../guesses/names.ts'
import {
  CLIENT_NAME,
  IDLE_PROGRAM,
  NAMESAKE_CLIENT,
  SERVER_PORT,
  SERVER_PROGRAM,
  TOOL_PROGRAM,
} from '../guesses/programs.ts'
import type { Pod } from './objects.ts'

type Container = Pod['spec']['containers'][number]

/** A shell, when it is given a script. */
const SHELL = /^(?:\S*\/)?(?:ba)?sh\s+(?=\S)/
/** What may come before the program of a statement: a keyword, an option of the shell or a variable. */
const PREFIX = /^(?:while|until|do|done|if|then|else|fi|exec|!|-.*|\w+=.*|)$/
/** A single `&`, which may leave a server running behind a client. */
const BACKGROUND = /(?<![&>])&(?:\s|$)/

/** @param commandLine its command and its arguments */
export function runsTool({ name, ports }: Container, commandLine: string, { isSidecar }: { isSidecar: boolean }) {
  if (ports.some(port => SERVER_PORT.test(String(port.containerPort)))) return false
  const programs = programsOf(commandLine)
  if (programs.some(program => isServer(program) && !NAMESAKE_CLIENT.test(program))) return false
  if (TOOL_PROGRAM.test(name)) return true
  if (programs.length === 0) return false
  if (programs.every(program => IDLE_PROGRAM.test(program))) return true
  if (BACKGROUND.test(commandLine)) return false
  if (programs.some(program => TOOL_PROGRAM.test(program) || NAMESAKE_CLIENT.test(program))) return true
  return (isSidecar || CLIENT_NAME.test(name)) && ports.length === 0 && !isServer(name)
}

const isServer = (name: string) => SERVER_PROGRAM.test(name) || VENDOR_DATABASE.test(name)

/** The program of each statement, without its folder or `.sh`. Options alone go to the image's own program. */
function programsOf(commandLine: string): string[] {
  if (commandLine.startsWith('-')) return []
  return commandLine
    .replace(SHELL, '')
    .split(/[;|\n]|&[&\s]/)
    .flatMap(statement => statement.split(/[\s"'()]+/).find(word => !PREFIX.test(word)) ?? [])
    .map(path => path.slice(path.lastIndexOf('/') + 1).replace(/\.sh$/, ''))
}
