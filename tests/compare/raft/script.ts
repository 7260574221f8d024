/** Parses the data-driven test format: a command, its input, `----`, then the expected output up to a blank line. */

export interface Command {
  /** Line number in the file, from 1. */
  readonly line: number
  readonly name: string
  /** Arguments in order. `a=(1,2)` has two values, and a positional argument has none. */
  readonly args: readonly { readonly key: string; readonly values: readonly string[] }[]
  readonly input: string
  readonly expected: readonly string[]
}

const SEPARATOR = '----'

export function parseScript(text: string): Command[] {
  const lines = [...text.split(/\r?\n/).map(line => line.trimEnd()), '']
  const commands: Command[] = []
  for (let i = 0; i < lines.length; i++) {
    const head = lines[i].trim()
    if (head === '' || head.startsWith('#')) continue
    const separator = lines.indexOf(SEPARATOR, i)
    if (separator < 0) throw new Error(`line ${i + 1}: the command is not followed by "${SEPARATOR}"`)
    const end = lines.indexOf('', separator)
    const [name, ...args] = [...head.matchAll(/([^\s=]+)(?:=(\([^)]*\)|\S*))?/g)].map(([, key, values = '']) => ({
      key,
      values: values.match(/[^\s(),]+/g) ?? [],
    }))
    commands.push({
      line: i + 1,
      name: name.key,
      args,
      input: lines.slice(i + 1, separator).join(' '),
      expected: lines.slice(separator + 1, end),
    })
    i = end
  }
  return commands
}

export const valuesOf = ({ args }: Command, key: string) =>
  args.filter(arg => arg.key === key).flatMap(arg => arg.values)
export const positionalsOf = ({ args }: Command) => args.filter(arg => arg.values.length === 0).map(arg => arg.key)
export const isEnabled = (command: Command, key: string) => valuesOf(command, key)[0] === 'true'
