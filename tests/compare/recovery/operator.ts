/** Types the commands of the recovery guide (`docs/reprise.md`) into terminals, and checks what the script prints. */
import assert from 'node:assert/strict'
import { Terminal } from '../hosts/terminal.ts'
import type { Cluster } from '../kubeadm/cluster.ts'
import { commandsOf, readGuide, readScript } from './sources.ts'

export const SETTINGS_FILE = '/etc/reprise.conf'
export const SCRIPT_FILE = '/opt/scripts/reprise.sh'
export const QUESTION = 'Pour confirmer'
const SUCCESS = /(^|\n)Suite : [^]*\nOK$/

/** Values of the settings file, by name. */
export type Settings = Readonly<Record<string, string>>

interface Typing {
  /** Answers a request for confirmation. The default is the host's name, which confirms. */
  readonly reply?: () => Promise<string> | string
  /** Settings that differ for this command only. */
  readonly settings?: Settings
}

export class Operator {
  readonly script = readScript()
  /** The commands of the guide typed so far. */
  readonly typed = new Set<string>()
  /** What the operator has changed in the output of `reprise.sh modele`. */
  settings: Settings = {}
  private template = ''
  private readonly printedCommands = commandsOf(readGuide())
  private readonly terminals = new Map<string, { terminal: Terminal; power: AbortSignal }>()
  private readonly cluster: Cluster

  constructor(cluster: Cluster) {
    this.cluster = cluster
  }

  installScript(script = this.script): void {
    for (const host of Object.values(this.cluster.hosts)) host.write(SCRIPT_FILE, script, 0o755)
  }

  /** Gives every host the example settings of the installed script. */
  async installSettings(): Promise<void> {
    await this.cluster.hosts.lb.run(this.printed(`modele > ${SETTINGS_FILE}`))
    this.template = this.cluster.hosts.lb.read(SETTINGS_FILE)
    for (const host of Object.values(this.cluster.hosts)) host.write(SETTINGS_FILE, this.template)
  }

  /** @throws Error unless the command names the next step and ends with OK */
  async run(args: string, host: string, typing?: Typing): Promise<string> {
    const output = await this.type(this.printed(args), host, typing)
    assert.match(output, SUCCESS, `On ${host}, ${args} printed:\n${output}`)
    assert.equal(await this.shell('echo $?', host), '0', `On ${host}, ${args} printed OK but failed.`)
    return output
  }

  /** @throws Error unless the command fails with this reason, and without OK */
  async expectStop(args: string, host: string, reason: RegExp, typing?: Typing): Promise<string> {
    const output = await this.type(this.printed(args), host, typing)
    const message = `On ${host}, ${args} should stop with ${reason}, but printed:\n${output}`
    assert.match(output, reason, message)
    assert.match(output, /^STOP : /m, message)
    assert.doesNotMatch(output, /^OK$/m, message)
    assert.equal(await this.shell('echo $?', host), '1', message)
    return output
  }

  /** Leaves a command running once it has printed `cue`. */
  async start(args: string, host: string, cue: RegExp): Promise<Terminal> {
    const output = await this.type(this.printed(args), host, {}, cue)
    assert.match(output, cue, `On ${host}, ${args} ended without printing ${cue}:\n${output}`)
    return this.terminalOn(host)
  }

  /** Presses Ctrl+C as soon as the command prints `cue`. */
  async interrupt(args: string, host: string, cue: RegExp): Promise<void> {
    const terminal = await this.start(args, host, cue)
    assert.doesNotMatch(await terminal.interrupt(), /^OK$/m, `${args} went on after Ctrl+C.`)
  }

  /** Runs any other command in the operator's terminal, such as a remedy that the script has printed. */
  async shell(command: string, host: string): Promise<string> {
    return (await this.terminalOn(host)).run(command)
  }

  /** Writes the settings file, types any command and answers its questions. */
  async type(command: string, host: string, { reply, settings }: Typing = {}, cue?: RegExp): Promise<string> {
    console.log(`  ${command} on ${host}`)
    this.cluster.hosts[host].write(SETTINGS_FILE, adapt(this.template, { ...this.settings, ...settings }))
    const terminal = await this.terminalOn(host)
    terminal.paste(command)
    return terminal.converse(QUESTION, reply ?? (() => host), cue)
  }

  /** Returns the call of the script with these arguments, once it is found in the guide. */
  printed(args: string): string {
    const command = `reprise.sh ${args}`
    assert.ok(this.printedCommands.includes(command), `The guide does not print "${command}".`)
    this.typed.add(command)
    return command
  }

  private async terminalOn(name: string): Promise<Terminal> {
    const host = this.cluster.hosts[name]
    const known = this.terminals.get(name)
    if (known?.power === host.powerSignal) return known.terminal
    const terminal = await Terminal.open(host)
    this.terminals.set(name, { terminal, power: host.powerSignal })
    return terminal
  }
}

function adapt(template: string, settings: Settings): string {
  return Object.entries(settings).reduce((text, [name, value]) => {
    const assignment = new RegExp(`^${name}=.*`, 'm')
    const line = `${name}="${value}"`
    // A released file lacks the newer settings.
    return assignment.test(text) ? text.replace(assignment, () => line) : `${text}${line}\n`
  }, template)
}
