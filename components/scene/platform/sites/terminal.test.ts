/** Tests the commands and YAML shown under the drawing of the simulated Kubernetes cluster. */
import { expect, it } from 'vitest'
import { parse } from 'yaml'
import { frozenScenario } from '../../../../tests/support/scenarios.ts'
import { frameAt, openRun } from '../../../../sim/run/run.ts'
import type { Scenario } from '../../../../sim/run/scenario.ts'
import type { PlatformDescription } from '../../../../sim/worlds/platform/description.ts'
import { podTemplateOf } from '../../../../sim/worlds/platform/kubernetes/pod-template.ts'
import type { PlatformView } from '../../../../sim/worlds/platform/view.ts'
import { platformEtcd } from '../../../../sim/worlds/platform-etcd/world.ts'
import { terminalLines } from './terminal.ts'

const topologyHonor = frozenScenario('topology-honor')
const topologyTrap = frozenScenario('topology-trap')
/** etcd has elected its leader, and nothing has failed yet. */
const API_UP_AT = 20_000_000

function terminalText(scenario: Scenario, focus: string[], detail = false): string {
  const { view } = frameAt<PlatformView>(openRun(platformEtcd, scenario), API_UP_AT)
  return terminalLines(view, API_UP_AT, focus, detail)
    .map(line => line.text)
    .join('\n')
}

it.each([topologyTrap, topologyHonor])(
  '$id: prints the constraint that the scheduler uses, as valid YAML',
  scenario => {
    const { topologySpreadConstraints } = podTemplateOf((scenario.description as PlatformDescription).workloads![0])
    expect(parse(terminalText(scenario, [], true))).toEqual({ topologySpreadConstraints })
  },
)

it('keeps the field that a longer constraint adds, on a slide', () => {
  expect(parse(terminalText(topologyHonor, []))).toEqual({
    topologySpreadConstraints: [{ maxSkew: 1, nodeTaintsPolicy: 'Honor' }],
  })
})

it('lists pods in the columns of kubectl, under their headings', () => {
  const [, heading, ...rows] = terminalText(topologyTrap, ['kubectl']).split('\n')
  expect(heading.split(/ +/)).toEqual(['NAME', 'READY', 'STATUS'])
  expect(rows.map(row => row.indexOf('Running'))).toEqual(Array(3).fill(heading.indexOf('STATUS')))
})

it('prints the command that labels the workers of the first zone', () => {
  expect(
    terminalText(topologyTrap, ['labels'])
      .replace(/\\\n +/g, '')
      .split('\n'),
  ).toEqual(['kubectl label node n1 n2 topology.kubernetes.io/region=paris topology.kubernetes.io/zone=A'])
})
