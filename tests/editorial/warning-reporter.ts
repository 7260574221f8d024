/** The Vitest reporter of `npm run test:warnings`. It prints failed checks as warnings, without stack traces. */
import type { Reporter, TestModule } from 'vitest/node'

export default class WarningReporter implements Reporter {
  onTestRunEnd(modules: readonly TestModule[]): void {
    const errors = modules.flatMap(module => [
      ...module.errors(),
      ...[...module.children.allTests()].flatMap(test => test.result().errors ?? []),
    ])
    for (const { message } of errors) console.warn(`warning: ${message}\n`)
    console.log(`Warnings about the talk: ${errors.length}. “npm run test:editorial” also checks its layout.`)
  }
}
