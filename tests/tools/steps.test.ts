import { setImmediate } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { runSteps, type Step } from './steps.ts'

const [unit, lint, build] = ['unit', 'lint', 'build'].map((name): Step & { name: string } => ({ name }))
const browser = { name: 'browser', needs: [build] }

/** Runs the four steps. Each lasts until the test ends it. */
async function start(options: Parameters<typeof runSteps>[2]) {
  const endings = new Map<Step, (passed: boolean) => void>()
  const failed = runSteps([unit, lint, build, browser], step => new Promise(end => endings.set(step, end)), options)
  await setImmediate()
  return {
    failed,
    started: () => [...endings.keys()],
    end: (step: Step, passed = true) => (endings.get(step)!(passed), setImmediate()),
  }
}

it('starts the next step when one ends, while a longer one goes on', async () => {
  const { started, end, failed } = await start({ concurrency: 2, stopsAtFailure: true })
  expect(started()).toEqual([unit, lint])
  await end(lint)
  expect(started()).toEqual([unit, lint, build])
  await end(build)
  await end(browser)
  await end(unit)
  expect(await failed).toEqual([])
})

it('holds a step until those that it needs have passed', async () => {
  const { started, end } = await start({ concurrency: 8, stopsAtFailure: true })
  await end(lint)
  expect(started()).not.toContain(browser)
  await end(build)
  expect(started()).toContain(browser)
})

it('starts nothing after a failure, and also reports that of a running step', async () => {
  const { started, end, failed } = await start({ concurrency: 2, stopsAtFailure: true })
  await end(lint, false)
  await end(unit, false)
  expect(await failed).toEqual([lint, unit])
  expect(started()).toEqual([unit, lint])
})

it('can go on after a failure, without the steps that need the failed one', async () => {
  const { started, end, failed } = await start({ concurrency: 1, stopsAtFailure: false })
  await end(unit, false)
  await end(lint)
  await end(build, false)
  expect(await failed).toEqual([unit, build])
  expect(started()).not.toContain(browser)
})
