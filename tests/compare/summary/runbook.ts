/** Pastes the blocks of the recovery runbook (`docs/fiche.md`) into terminals, and checks what they print. */
import assert from 'node:assert/strict'
import { readSnippets, readSummary } from '../../../scripts/build/summary.ts'
import { Terminal } from '../hosts/terminal.ts'
import type { Cluster } from '../kubeadm/cluster.ts'

/** The blocks that each terminal loads first. */
const TOOLS = ['variables', 'functions', 'guards'] as const
export const STEPS = [
  'backup',
  'look',
  'fence',
  'copy',
  'survivor',
  'restore',
  'kubectl',
  'join',
  'verify',
  'return',
] as const
export type Step = (typeof STEPS)[number]

/** Values of the block that the reader adapts, as bash reads them. */
export type Variables = Readonly<Record<string, string>>

const SUCCESS = /(^|\n)OK$/

export class Runbook {
  /** The blocks run so far, as printed. */
  readonly usedBlocks: Record<string, string> = {}
  readonly blocks = readSnippets('runbook', [...TOOLS, ...STEPS])
  /** What the reader has written in the first block. Terminals load it again when it changes. */
  variables: Variables = {}
  private readonly terminals = new Map<string, { terminal: Terminal; tools: string; power: AbortSignal }>()
  private readonly cluster: Cluster

  constructor(cluster: Cluster) {
    this.cluster = cluster
  }

  /** @throws Error unless the block ends with OK */
  async run(step: Step, host: string, terminal?: Terminal): Promise<string> {
    const output = await this.paste(step, host, terminal)
    assert.match(output, SUCCESS, `On ${host}, runbook-${step} printed:\n${output}`)
    return output
  }

  /** @throws Error unless the block gives this reason, and no OK */
  async expectStop(step: Step, host: string, reason: RegExp, terminal?: Terminal): Promise<void> {
    const output = await this.paste(step, host, terminal)
    const message = `On ${host}, runbook-${step} should stop with ${reason}, but printed:\n${output}`
    assert.match(output, reason, message)
    assert.doesNotMatch(output, /^OK$/m, message)
  }

  /** Pastes a block and presses Ctrl+C as soon as it prints `cue`. */
  async interrupt(step: Step, host: string, cue: RegExp): Promise<void> {
    const terminal = await this.terminalOn(host)
    terminal.paste(this.use(step, `${host}, until Ctrl+C`))
    await terminal.waitForText(cue)
    assert.doesNotMatch(await terminal.interrupt(), /^OK$/m, `runbook-${step} went on after Ctrl+C.`)
  }

  /** Runs a command that the prose gives, such as a remedy. */
  async type(command: string, host: string): Promise<string> {
    console.log(`  ${command} on ${host}`)
    return (await this.terminalOn(host)).run(printed(command))
  }

  /** Runs `task` as a reader who has written other values. */
  async withVariables(changes: Variables, task: () => Promise<unknown>): Promise<void> {
    const { variables } = this
    this.variables = { ...variables, ...changes }
    await task()
    this.variables = variables
  }

  /** The reader's terminal on this host, with the tools loaded. */
  async terminalOn(name: string): Promise<Terminal> {
    const host = this.cluster.hosts[name]
    const known = this.terminals.get(name)
    const isOpen = known?.power === host.powerSignal
    const terminal = isOpen ? known.terminal : await Terminal.open(host)
    const tools = [adapt(this.blocks.variables, this.variables), this.blocks.functions, this.blocks.guards].join('\n')
    if (!isOpen || known.tools !== tools) assert.equal(await terminal.runAll(tools), '', 'The tools print something.')
    for (const block of TOOLS) this.usedBlocks[`runbook-${block}`] = this.blocks[block]
    this.terminals.set(name, { terminal, tools, power: host.powerSignal })
    return terminal
  }

  private async paste(step: Step, host: string, terminal?: Terminal): Promise<string> {
    return (terminal ?? (await this.terminalOn(host))).run(this.use(step, host))
  }

  private use(step: Step, place: string): string {
    console.log(`  runbook-${step} on ${place}`)
    return (this.usedBlocks[`runbook-${step}`] = this.blocks[step])
  }
}

/** Returns `command`, once it is found in the prose of the sheet. */
export function printed(command: string): string {
  const html = `<code>${command.replaceAll('&', '&amp;')}</code>`
  const blocks = readSummary().flatMap(page => page.flatMap(section => section.blocks))
  assert.ok(
    blocks.some(block => block.kind === 'text' && block.html.includes(html)),
    `The sheet does not print "${command}".`,
  )
  return command
}

function adapt(block: string, variables: Variables): string {
  return Object.entries(variables).reduce((text, [name, value]) => {
    const assignment = new RegExp(`(?<=^(?:declare -A )?${name}=)(".*?"|\\$?\\(.*?\\)|\\S+)`, 'm')
    assert.match(text, assignment, `runbook-variables does not set ${name}.`)
    return text.replace(assignment, () => value)
  }, block)
}
