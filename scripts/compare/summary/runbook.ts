/** The recovery runbook of the summary sheet (`docs/fiche.md`): its blocks, and the failures that it is checked on. */
import assert from 'node:assert/strict'
import { readSnippets } from '../../build/summary.ts'
import type { Cluster } from '../kubeadm/cluster.ts'

const EXPECTED_OUTPUT = {
  variables: /^$/,
  functions: /^$/,
  backup: /Snapshot saved[^]*cles.tar\ncluster.yaml\netcd.db$/,
  decide: /is unhealthy/,
  fence: /(^ +server m[3-6] .*\n?){3}/m,
  copy: /copie-\d+\/member\/snap\/db$/,
  force: /^\w+, started, m3, .*$/,
  bump: /restauré$/,
  restore: /initialized successfully/,
  start: /^$/,
  kubectl: /^NAME +STATUS/m,
  invite: /^kubeadm join /m,
  join: /This node has joined the cluster/,
  verify: /^(.*, started, .*, false\n){3}(.* prêt\n?){3}$/,
  return: /^arrêté$/,
}
export type BlockName = keyof typeof EXPECTED_OUTPUT

export interface Failure {
  readonly initHost: string
  /** The control planes that lose power, and come back at the end. */
  readonly siteA: readonly string[]
  /** The control planes at the end. The recovery starts from the first. */
  readonly finalHosts: readonly string[]
  /** The blocks that give the first control plane a quorum. */
  readonly path: readonly BlockName[]
  /** m3 is cut off while site A accepts writes. */
  readonly isSurvivorBehind?: boolean
  readonly addresses?: Record<string, number>
}

const TWO_ONE = { siteA: ['m1', 'm2'], finalHosts: ['m3', 'm4', 'm5'], path: ['copy', 'force', 'start'] } as const
const NO_SURVIVOR = { finalHosts: ['m4', 'm5', 'm6'], path: ['restore'] } as const

/** etcd derives the cluster's ID from the address of the `init` host, so recovering there is a special case. */
export const FAILURES: Readonly<Record<string, Failure>> = {
  'survivor-init': { ...TWO_ONE, initHost: 'm3' },
  'survivor-joined': { ...TWO_ONE, initHost: 'm1' },
  'survivor-behind': { ...TWO_ONE, initHost: 'm3', isSurvivorBehind: true, path: ['copy', 'force', 'bump', 'start'] },
  'survivor-behind-no-bump': { ...TWO_ONE, initHost: 'm3', isSurvivorBehind: true },
  'backup-init': { ...NO_SURVIVOR, initHost: 'm3', siteA: ['m1', 'm2'], addresses: { m4: 3 } },
  'backup-three-zero': { ...NO_SURVIVOR, initHost: 'm1', siteA: ['m1', 'm2', 'm3'] },
}

export const lostHosts = ({ finalHosts }: Failure) => ['m1', 'm2', 'm3'].filter(name => !finalHosts.includes(name))

export const readRunbook = () => readSnippets('runbook', Object.keys(EXPECTED_OUTPUT) as BlockName[])

export class Runbook {
  /** The blocks run so far, as printed. */
  readonly usedBlocks: Record<string, string> = {}
  private readonly blocks = readRunbook()
  private readonly cluster: Cluster
  private readonly variables: string

  /** Only two variables are adapted: the lost hosts and the final ones. */
  constructor(cluster: Cluster, failure: Failure) {
    const addresses = failure.finalHosts.map(name => `[${name}]=${cluster.hosts[name].address}`)
    this.cluster = cluster
    this.variables = this.blocks.variables
      .replace(/PERDUS=".*?"/, `PERDUS="${lostHosts(failure).join(' ')}"`)
      .replace(/IP=\(.*?\)/, `IP=(${addresses.join(' ')})`)
  }

  /** @throws Error unless the block prints what the sheet announces, and succeeds (or, for `decide`, fails) */
  async run(block: BlockName, host: string): Promise<void> {
    for (const name of ['variables', 'functions', block] as const)
      this.usedBlocks[`runbook-${name}`] = this.blocks[name]
    const script = ['exec 2>&1', this.variables, this.blocks.functions, this.blocks[block]].join('\n')
    const output = await this.cluster.hosts[host].run(script).catch((error: Error) => {
      if (block === 'decide') return error.message
      throw error
    })
    assert.match(output, EXPECTED_OUTPUT[block], `On ${host}, runbook-${block} printed:\n${output}`)
  }
}
