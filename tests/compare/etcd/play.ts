/** Plays a console session on a real or a simulated cluster, through one interface. */
import { OutputNormalizer } from './normalize.ts'
import type { Exchange } from './transcript.ts'

/** Initial wait until membership changes are allowed (server.go HealthInterval is 5 s). */
export const WARM_UP_SECONDS = 7
/** Time for a process to start, fail to start, or notice its removal. */
const EXIT_WAIT_SECONDS = 2
const MAX_ITERATIONS = 500

export interface ClusterDriver {
  /** Runs a line and returns its output, followed by `[exit N]` if it failed. */
  type(line: string): Promise<readonly string[]>
  /** "m1: reason" for each process that has exited on its own since the last call. */
  takeExits(): readonly string[]
  wait(seconds: number): Promise<void>
  stop(): Promise<void>
}

export async function play(cluster: ClusterDriver, lines: readonly string[], memberCount: number): Promise<Exchange[]> {
  const normalizer = new OutputNormalizer()
  const exchanges: Exchange[] = []
  try {
    // These outputs are not compared: they only give the normalizer the members' ids.
    normalizer.normalize(await cluster.type('etcdctl member list'))
    normalizer.normalize(await cluster.type('etcdctl endpoint status'))
    const m1Id = normalizer.idOf('m1')
    if (memberCount > 1) await cluster.type(`etcdctl move-leader ${m1Id}`)
    await cluster.wait(0.5)
    cluster.takeExits()
    for (const command of lines) {
      const output = normalizer.normalize(await runLine(cluster, fillPlaceholders(command, normalizer)))
      if (mayCauseExit(command)) await cluster.wait(EXIT_WAIT_SECONDS)
      exchanges.push({
        command,
        output: [
          ...output,
          ...cluster
            .takeExits()
            .map(text => `[${normalizer.normalizeLine(text)}]`)
            .sort(),
        ],
      })
    }
  } finally {
    await cluster.stop()
  }
  return exchanges
}

/** Runs a line. For `while COMMAND; do :; done`, returns the output of the run that fails. */
async function runLine(cluster: ClusterDriver, line: string): Promise<readonly string[]> {
  const loop = /^while (.*); do :; done$/.exec(line)
  if (!loop) return cluster.type(line)
  for (let i = 0; i < MAX_ITERATIONS; i++) {
    const output = await cluster.type(loop[1])
    if (output.at(-1)?.startsWith('[exit ')) return output
  }
  return ['it never failed']
}

/** Replaces `{lease1}` with the first lease's id and `{m2}` with that member's id, or with 0 if it is not known. */
function fillPlaceholders(line: string, normalizer: OutputNormalizer): string {
  return line
    .replace(/\{lease(\d+)\}/g, (_, n: string) => normalizer.leases[Number(n) - 1] ?? '0')
    .replace(/\{([a-z]\w*)\}/g, (_, name: string) => normalizer.idOf(name) ?? '0')
}

/** Whether the line starts or removes a member, which may then exit shortly after. */
const mayCauseExit = (line: string) => line.startsWith('etcd ') || /"type": *"(?:re)?start"|member remove/.test(line)

/** Whether the command runs until it is interrupted. */
export const isEndless = (line: string) => /^etcdctl .*\b(?:watch|keep-alive(?!.*--once))\b/.test(line)
export const WATCH_SECONDS = 2
