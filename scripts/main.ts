import process from 'node:process'
import { helpOf, type CommandName } from './deck/command-help.ts'

/** Runs the entry point of an npm script, or only prints its help if an argument asks for it. */
export async function runCommand(name: CommandName, main: () => void | Promise<void>): Promise<void> {
  const asksForHelp = process.argv.slice(2).some(arg => arg === '--help' || arg === '-h')
  if (asksForHelp) console.log(helpOf(name))
  else await runMain(main)
}

/** Runs a command's entry point. A failure prints its message, without a stack trace, and sets exit code 1. */
export async function runMain(main: () => void | Promise<void>): Promise<void> {
  try {
    await main()
  } catch (error) {
    console.error((error as Error).message)
    process.exitCode = 1
  }
}
