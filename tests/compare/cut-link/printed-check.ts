/** The read-only command that ends a database's file, and the output that the file tells its reader to expect. */

export interface PrintedCheck {
  readonly command: string
  /** One `name=value` per line. */
  readonly expected: readonly string[]
}

const COMMAND = /^# {3}kubectl get cluster.*(?:\r?\n# {4}.*)*/m

/** @throws Error if the file lacks the command or its output */
export function printedCheckOf(database: string): PrintedCheck {
  const command = COMMAND.exec(database)?.[0]
  const expected = command && database.split(command)[1].match(/(?<=^# {5})\w+=.*/gm)
  if (!expected) throw new Error('The file must end with "kubectl get cluster" and the output to expect.')
  return { command: command.replaceAll(/^# {3}/gm, ''), expected }
}

/** The expected lines that the command did not print. */
export function findMissingLines({ expected }: PrintedCheck, output: string): string[] {
  const printed = output.split('\n').map(line => line.trim())
  return expected.filter(line => !printed.includes(line))
}
