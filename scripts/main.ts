import process from 'node:process'

/** Runs a command's entry point. A failure prints its message, without a stack trace, and sets exit code 1. */
export async function runMain(main: () => void | Promise<void>): Promise<void> {
  try {
    await main()
  } catch (error) {
    console.error((error as Error).message)
    process.exitCode = 1
  }
}
