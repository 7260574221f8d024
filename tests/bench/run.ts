/**
 * `npm run bench`: prints each benchmark with its baseline. A missed target does not make it fail. `--only simulator`,
 * `browser` or `builds` runs one group, and `--json` prints data.
 */
import { parseArgs } from 'node:util'
import { launchBrowser } from '../../scripts/deck/browser.ts'
import { measureArchitectures } from './architecture.ts'
import { measureArticle } from './article.ts'
import { measureBuilds } from './builds.ts'
import { measureEngine } from './engine.ts'
import { figure, median, summarizeRounds, type Figure } from './figures.ts'
import { measureMessagesRound, measureScaleRounds, runBenchmark } from './programs.ts'
import { measureRest, RESTING_SLIDES } from './rest.ts'
import { measureScene } from './scene.ts'
import { withSites } from './site.ts'
import { measureStage } from './stage.ts'
import { measureFirstTaps } from './first-tap.ts'
import { measureVideo } from './video.ts'

const ROUNDS = 9

async function repeatMeasurement<T>(count: number, measure: (i: number) => Promise<T>): Promise<T[]> {
  const measured: T[] = []
  for (let i = 0; i < count; i++) measured.push(await measure(i))
  return measured
}

async function measureThroughput(): Promise<Figure[]> {
  const rounds = await repeatMeasurement(ROUNDS, async () => ({
    exact: await measureMessagesRound('exact'),
    checked: await measureMessagesRound('checked'),
  }))
  return [
    figure(
      'queue',
      'events/s',
      median(
        rounds.flatMap(({ exact, checked }) => [exact, checked]).map(([, bareEventsPerSecond]) => bareEventsPerSecond),
      ),
    ),
    summarizeRounds(
      'raft-5x20',
      'messages/s',
      rounds.map(({ exact }) => exact),
    ),
    summarizeRounds(
      'raft-5x20-checked',
      'messages/s',
      rounds.map(({ checked }) => checked),
    ),
  ]
}

async function measureMemory(msPerBareEvent: number): Promise<Figure[]> {
  const [thirtySecondRun, tenMinuteRun] = await repeatMeasurement(2, i =>
    runBenchmark<{ bytes: number; engineBytes: number; seekMs: number }>('memory.ts', i === 0 ? 'run' : 'long'),
  )
  const hour = await runBenchmark<{ perRequest: number; enginePerRequest: number }>('memory.ts', 'hour')
  const idle = await runBenchmark<{ perHeartbeat: number }>('memory.ts', 'calm')
  const coldStarts = await repeatMeasurement(5, () => runBenchmark<{ ms: number }>('open.ts'))
  return [
    figure('run-memory', 'bytes', thirtySecondRun.bytes, thirtySecondRun.engineBytes),
    figure('run-memory-long', 'bytes', tenMinuteRun.bytes, tenMinuteRun.engineBytes),
    figure('run-hour', 'bytes/request', hour.perRequest, hour.enginePerRequest),
    figure('run-calm', 'bytes/heartbeat', idle.perHeartbeat),
    figure('seek', 'ms', thirtySecondRun.seekMs, msPerBareEvent),
    figure('open', 'ms', median(coldStarts.map(({ ms }) => ms)), msPerBareEvent),
  ]
}

async function measureInBrowser(): Promise<Figure[]> {
  const browser = await launchBrowser()
  try {
    const figures = [...(await measureScene(browser)), ...(await measureStage(browser)), await measureVideo(browser)]
    await withSites(async urls => {
      figures.push(...(await measureFirstTaps(browser, urls)), ...(await measureArticle(browser, urls)))
      figures.push(...(await measureRest(browser, urls)))
    })
    return figures
  } finally {
    await browser.close()
  }
}

async function measureSimulator(): Promise<Figure[]> {
  const [queue, ...throughputs] = await measureThroughput()
  return [
    queue,
    ...throughputs,
    summarizeRounds('members-51', 'µs', await measureScaleRounds('members')),
    summarizeRounds('log-100k', 'µs', await measureScaleRounds('log')),
    ...(await measureMemory(1000 / queue.value)),
    ...measureEngine(queue.value),
    ...(await measureArchitectures()),
  ]
}

const GROUPS: Readonly<Record<string, () => Promise<Figure[]>>> = {
  simulator: measureSimulator,
  browser: measureInBrowser,
  builds: measureBuilds,
}

/** By result name. "Over" introduces the baseline, "likewise" repeats it, and a value's limit is in brackets. */
const DESCRIPTIONS: Readonly<Record<string, string>> = {
  'queue': 'the bare queue',
  'raft-5x20': 'five members, 20 writes/s, headless; over the bare queue',
  'raft-5x20-checked': 'the same with keyframes and every invariant',
  'members-51': 'a message among 51 members; over 3 members',
  'log-100k': 'a message on a log of 10⁵ entries; over an empty log',
  'run-memory': 'a run of 30 s; over its cluster alone (≤ 5,000,000 bytes)',
  'run-memory-long': 'a run of ten minutes; likewise (≤ 25,000,000 bytes)',
  'run-hour': 'growth of a run within an hour; over its cluster alone',
  'run-calm': 'growth of an idle run',
  'seek': 'a frame at any instant of 30 s; in events of the bare queue (≤ 5 ms)',
  'open': 'cold start to the first frame; likewise (≤ 10 ms)',
  'idle-second': 'a second of heartbeats; likewise',
  'frame-next': 'the next frame; likewise',
  'frame-before': 'the frame before; likewise',
  'lab-outcomes': 'the five outcomes of the slowest compared architecture; over the whole comparison',
  'lab-outcomes-median': 'of the median one; likewise',
  'scene': 'script of a frame of scene and journal alone, headless Chromium; over nothing drawn',
  'stage-7x50':
    'the whole stage, 7 members, 50 writes/s, log table, journal and timeline, at the tempo; likewise (≤ 1 ms)',
  'stage-7x50-p95': 'the same, 95th percentile (≤ 4 ms)',
  'stage-kafka': 'four brokers, two topics, 20 messages/s; likewise (≤ 1 ms; p95 ≤ 4 ms)',
  'stage-elasticsearch': 'six nodes, eight copies of shards, 10 requests/s; likewise',
  'stage-platform': 'eight nodes, sixteen pods, a site that is lost; likewise',
  'stage-fleet': 'two clusters and their hub, 40 requests/s, a site that is lost; likewise',
  'stage-7x50-1x': 'the same in real time, where every frame has new events',
  'rest-battements': 'main thread per frame of a resting slide; over a bare SVG page that moves as many shapes',
  'rest-memory': 'heap of a resting slide after 51 minutes of its clock; over the same after one',
  'video': 'the export of a video; over its duration',
  'picture-home': 'the front door’s picture on slow 4G; over the title of a stock Slidev deck of one slide',
  'tap-home': 'until it answers a tap; likewise',
  'picture-slide': 'the picture of a slide of the largest world; likewise',
  'tap-slide': 'until it answers a tap; likewise',
  'picture-labo': 'the lab’s picture; likewise',
  'tap-labo': 'until it answers a tap; likewise',
  'lire-blocking': 'blocking time while /lire loads on a phone, CPU four times slower; over that deck',
  'lire-scroll':
    'CPU time of the main thread while it scrolls at 600 px/s; over the same page with its scripts blocked',
  'lire-long-frames': 'time in frames over 50 ms during that scroll, CPU four times slower; over the whole scroll',
  'build-stock': 'the build of a stock Slidev deck of 77 plain slides',
  'build': 'a public build from nothing; over that build',
  'start': '“npm start” after a change to one note, until it serves; likewise',
  'export': '“npm run export”; likewise',
  'build-3x': 'the public build of three times the slides; over that of the talk',
  'start-3x': '“npm start”; likewise',
  'export-3x': '“npm run export”; likewise',
}

const TARGETS: Readonly<Record<string, { min?: number; max?: number }>> = {
  'raft-5x20': { min: 0.13 },
  'raft-5x20-checked': { min: 0.06 },
  'members-51': { max: 2 },
  'log-100k': { max: 1.2 },
  'lab-outcomes': { max: 0.25 },
  'lab-outcomes-median': { max: 0.25 },
  'video': { max: 1 },
  ...Object.fromEntries(RESTING_SLIDES.map(alias => [`rest-${alias}`, { max: 2 }])),
  'rest-memory': { max: 1.02 },
  'lire-blocking': { max: 1 },
  'lire-scroll': { max: 1.5 },
  'lire-long-frames': { max: 0.02 },
  'build': { max: 6 },
  'start': { max: 4 },
  'export': { max: 18 },
  ...Object.fromEntries(['build', 'start', 'export'].map(command => [`${command}-3x`, { max: 3 }])),
  ...Object.fromEntries(['home', 'slide', 'labo'].map(page => [`picture-${page}`, { max: 0.7 }])),
  'tap-home': { max: 2 },
  'tap-slide': { max: 1.5 },
  'tap-labo': { max: 1.5 },
}

function formatTarget(name: string, ratio: number | null): string {
  if (!(name in TARGETS) || ratio === null) return ''
  const { min = 0, max = Infinity } = TARGETS[name]
  return `${min > 0 ? `≥ ${min}` : `≤ ${max}`} ${ratio >= min && ratio <= max ? 'met' : 'missed'}`
}

function formatRow({ name, value, unit, ratio }: Figure): string {
  const cells = [
    name.padEnd(24),
    formatNumber(value).padStart(14),
    unit.padEnd(15),
    (ratio === null ? '' : formatNumber(ratio)).padStart(12),
    formatTarget(name, ratio).padEnd(13),
  ]
  return `${cells.join(' ')}  ${DESCRIPTIONS[name] ?? ''}`.trimEnd()
}

function formatNumber(n: number): string {
  return Math.abs(n) >= 100 ? Math.round(n).toLocaleString('en') : String(Number(n.toPrecision(3)))
}

const { values } = parseArgs({ options: { json: { type: 'boolean', default: false }, only: { type: 'string' } } })
const groups = values.only === undefined ? Object.keys(GROUPS) : [values.only]
if (!Object.hasOwn(GROUPS, groups[0])) throw new Error(`--only takes one of: ${Object.keys(GROUPS).join(', ')}.`)
const figures: Figure[] = []
for (const group of groups) figures.push(...(await GROUPS[group]()))
console.log(
  values.json
    ? JSON.stringify(figures)
    : [
        `${'figure'.padEnd(24)} ${'value'.padStart(14)} ${''.padEnd(15)} ${'ratio'.padStart(12)} target`,
        ...figures.map(formatRow),
      ].join('\n'),
)
