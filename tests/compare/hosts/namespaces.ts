/** Linux namespaces held by one process, which ends when its input closes. They cannot outlive the check. */
import { spawn, type ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { text } from 'node:stream/consumers'

export class Namespaces {
  readonly pid: number
  private readonly holder: ChildProcess

  private constructor(holder: ChildProcess) {
    this.holder = holder
    this.pid = holder.pid!
  }

  /**
   * @param flags options of `unshare`
   * @param setup a bash script to run in the new namespaces
   */
  static async create(flags: readonly string[], setup: string): Promise<Namespaces> {
    // Detached, so that Ctrl+C reaches only the check, which then cleans up in order.
    const holder = spawn('unshare', [...flags, 'bash', '-ec', `${setup}\necho ready\nread`], { detached: true })
    const errors = text(holder.stderr)
    const isReady = await Promise.race([once(holder.stdout, 'data').then(() => true), errors.then(() => false)])
    if (!isReady) throw new Error(`Cannot set up namespaces: ${await errors}`)
    return new Namespaces(holder)
  }

  destroy(): void {
    this.holder.kill('SIGKILL')
  }
}

export const shellQuote = (word: string) => `'${word.replaceAll("'", `'\\''`)}'`
