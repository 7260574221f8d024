/**
 * Tests the audit, which simulates the loss of a site for a list of Kubernetes objects. A string such as 'AAB' gives
 * the site of each control plane, `Answers` are facts that the user adds, and a `Fix` is a what-if change.
 */
import { describe, expect, it } from 'vitest'
import {
  auditWebWithoutSiteA,
  auditWithoutSiteA,
  controlPlanes,
  extend,
  NODES,
  NOT_READY,
  replaceInJson,
  setupOf,
  specRequesting,
  staticPod,
  webDeployment,
  withLabels,
  WORKERS,
} from '../../tests/support/sim/audit/cluster.ts'
import type { PlatformView } from '../worlds/platform/view.ts'
import { auditCluster, auditSite } from './audit.ts'
import { createExample, createNode, createVolume, createWorkload, mountClaim, spreadOverZones } from './example.ts'
import { isSafe } from './model/outcomes.ts'
import { animateLoss } from './scenes/animation.ts'
import { animateProduct } from './scenes/product-simulations.ts'
import type { Answers, Fix } from './model/types.ts'

const otherDeployment = (spec: object, nodes = ['a']) => createWorkload('Deployment', 'other', nodes, spec)
const HOST_PORT = { containers: [{ ports: [{ hostPort: 80 }] }] }
const ON_SITE_A = { nodeSelector: { 'topology.kubernetes.io/zone': 'A' } }

describe('a site', () => {
  // Each zone has one control plane, but the region `north` has two.
  const nodes = (key: string) =>
    controlPlanes('ABC').map((node, i) => withLabels(node, { [key]: i < 2 ? 'north' : 'south' }))
  const REGION = 'topology.kubernetes.io/region'

  it.each([
    [nodes(REGION), {}, ['north down', 'south up', 'A up', 'B up', 'C up']],
    [nodes(REGION), { etcd: ['A', 'B', 'C'] }, ['north down', 'south up', 'A up', 'B up', 'C up']],
    [nodes(REGION), { siteLabel: 'topology.kubernetes.io/zone' }, ['A up', 'B up', 'C up']],
    [replaceInJson(nodes(REGION), '/zone', '/room'), {}, ['north down', 'south up']],
    [nodes('dc'), { siteLabel: 'dc' }, ['north down', 'south up']],
  ])('is a region, a zone or any label (%#)', (objects, answers, verdicts) => {
    expect(auditCluster(setupOf(objects, answers)).zones.map(({ zone, api }) => `${zone} ${api}`)).toEqual(verdicts)
  })

  it('is the cause when it is the only one', () => {
    const { zones } = auditCluster(setupOf([WORKERS[0], ...webDeployment({}, ['a'])]))
    expect(zones).toMatchObject([{ workloads: [{ outcome: 'down', cause: 'single-site' }] }])
  })
})

describe('the control plane', () => {
  it.each<[sites: string, answers: Answers, api: string]>([
    ['AAB', {}, 'down'],
    ['ABB', {}, 'up'],
    ['AABB', {}, 'down'],
    ['AAB', { failover: 'control-plane' }, 'up'],
    ['AAB', { sites: { cp0: 'C' } }, 'up'],
    ['ABC', { etcd: ['A', 'A', 'B'] }, 'down'],
    ['AAB', { etcd: ['A', 'B', 'C'] }, 'up'],
    ['AA', { etcd: ['A', 'B', 'C'] }, 'down'],
    ['ABC', { loadBalancer: 'A' }, 'down'],
    ['ABC', { loadBalancer: 'B' }, 'up'],
    ['', {}, 'unknown'],
    ['', { etcd: 'managed' }, 'up'],
  ])('on "%s" with %j is %s without site A', (zones, answers, api) => {
    expect(auditSite(setupOf([...controlPlanes(zones), ...WORKERS], answers), 'A').api).toBe(api)
  })

  it('does not count a member that is already down', () => {
    expect(auditSite(setupOf([...NODES, { ...NODES[2], ...NOT_READY }]), 'A').api).toBe('down')
  })

  it.each([
    ['unknown', ['kube-apiserver cp1']],
    ['down', ['etcd cp0', 'etcd cp1', 'etcd cp2 False']],
    ['up', ['etcd cp0 False', 'etcd cp1', 'etcd cp2']],
    ['down', ['etcd cp1', 'kube-apiserver cp0', 'kube-apiserver cp1 False']],
  ])('is %s with the pods %j', (api, pods) => {
    expect(auditWithoutSiteA(pods.map(pod => staticPod(...(pod.split(' ') as [string, string])))).api).toBe(api)
  })

  it('gives no control-plane label to a node that only runs etcd', () => {
    const [first, second] = controlPlanes('AB').map(node => withLabels(node, { 'node-role.kubernetes.io/etcd': '' }))
    const witness = withLabels(createNode('w', 'C'), { 'node-role.kubernetes.io/etcd': '' })
    const spec = {
      ...HOST_PORT,
      tolerations: [{ operator: 'Exists', effect: 'NoSchedule' }],
      nodeSelector: { 'node-role.kubernetes.io/control-plane': '' },
    }
    const { workloads } = auditSite(setupOf([first, second, witness, ...webDeployment(spec, ['cp0', 'cp1'])]), 'A')
    expect(workloads[0].readyAtEnd).toBe(1)
  })

  it.each([
    ['ABB', ['B']],
    ['AABB', []],
  ])('on %s stays on %j when the link is cut', (zones, apiZones) => {
    expect(auditCluster(setupOf(controlPlanes(zones))).cuts).toEqual([{ zone: 'A', apiZones }])
  })
})

describe('a workload', () => {
  const statefulSet = (spec = {}) => createWorkload('StatefulSet', 'web', ['a'], spec)
  const sidecar = { restartPolicy: 'Always', resources: { requests: { cpu: 5 } } }

  it.each<[outcome: string, cause: string, readyAtEnd: number, objects: object[]]>([
    ['serving', 'none', 2, webDeployment()],
    ['serving', 'none', 1, createWorkload('DaemonSet', 'web', ['a', 'b'])],
    ['recovers', 'one-site', 1, webDeployment({}, ['a'])],
    ['degraded', 'spread', 1, webDeployment(spreadOverZones('web'))],
    ['degraded', 'resources', 1, webDeployment({ ...specRequesting({ cpu: 5 }), initContainers: [sidecar] })],
    ['serving', 'none', 1, [...webDeployment(), { ...webDeployment()[1], ...NOT_READY }]],
    ['serving', 'none', 2, webDeployment(specRequesting({ 'ephemeral-storage': '50Mi' }))],
    ['serving', 'none', 2, createWorkload('ReplicaSet', 'web', ['a', 'b'])],
    ['recovers', 'one-site', 1, createWorkload('Job', 'web', ['a'])],
    ['recovers', 'one-site', 1, webDeployment(HOST_PORT, ['a'])],
    ['degraded', 'host-port', 1, webDeployment(HOST_PORT)],
    ['down', 'resources', 0, webDeployment(specRequesting({ 'nvidia.com/gpu': 1 }), ['a'])],
    [
      'down',
      'resources',
      0,
      [
        ...webDeployment(specRequesting({ 'ephemeral-storage': '2Gi' }), ['a']),
        ...replaceInJson([WORKERS[1]], '"pods"', '"ephemeral-storage":"1Gi","pods"'),
      ],
    ],
    ['down', 'no-node', 0, createWorkload('Operated', 'web', ['a'], { ...ON_SITE_A, schedulerName: 'other' })],
    ['manual', 'fencing', 0, statefulSet()],
    ['manual', 'fencing', 0, [...webDeployment(mountClaim('data'), ['a']), ...createVolume('data')]],
    ['down', 'volume-zone', 0, [...statefulSet(mountClaim('data')), ...createVolume('data', ['A'])]],
  ])('is %s because of %s, with %i pods', (outcome, cause, readyAtEnd, objects) => {
    expect(auditWebWithoutSiteA(objects)).toMatchObject({ outcome, cause, readyAtEnd })
  })

  it('competes with what a resized pod still holds, but not with a Terminating pod', () => {
    const [controller, pod] = otherDeployment(specRequesting({ cpu: 1 }), ['b'])
    const resized = extend(pod, 'status', { containerStatuses: [{ allocatedResources: { cpu: 9 } }] })
    const terminating = extend(resized, 'metadata', { deletionTimestamp: 'now' })
    const web = webDeployment(specRequesting({ cpu: 9 }), ['a'])
    expect([resized, terminating].map(other => auditWebWithoutSiteA([...web, controller, other]).readyAtEnd)).toEqual([
      0, 1,
    ])
  })

  it('is set apart if it is already down, but stays among the workloads', () => {
    const [controller, pod] = webDeployment({}, ['a'])
    expect(
      auditCluster(setupOf([...NODES, controller, { ...pod, ...NOT_READY }, ...otherDeployment({}, ['a', 'b'])])),
    ).toMatchObject({
      survives: true,
      alreadyBroken: [{ name: 'web', ready: 0, desired: 1 }],
      zones: Array(3).fill({
        applications: [{ name: 'other' }],
        workloads: [{ name: 'web', outcome: 'down', cause: 'unready', readyAtEnd: 0 }, { name: 'other' }],
      }),
    })
  })

  it.each([
    [301, 'cp2', 'order'],
    [501, 'a', 'search'],
  ])('keeps its verdict or says that the search was cut short, beside %i idle pods on %s', (count, node, caveat) => {
    // Only b suits `web`, and `other` may take it.
    const nodes = [withLabels(WORKERS[1], { pool: 'x' }), createNode('b2', 'B'), createNode('a2', 'A')]
    const web = webDeployment({ ...specRequesting({ cpu: 9 }), nodeSelector: { pool: 'x' } }, ['a'])
    const idle = createWorkload('Deployment', 'idle', Array(count).fill(node), ON_SITE_A)
    const report = auditWebWithoutSiteA([
      ...nodes,
      ...web,
      ...otherDeployment(specRequesting({ cpu: 9 }), ['a2']),
      ...idle,
    ])
    expect(report.caveats).toContain(caveat)
  })

  it('returns after the grace period and its toleration', () => {
    const tolerations = [{ operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 900 }]
    expect(auditWebWithoutSiteA(webDeployment({ tolerations }, ['a'])).outageSeconds).toBeCloseTo(980, -2)
  })
})

describe('a workload with something that is not modelled', () => {
  const term = { topologyKey: 'rack', labelSelector: {}, namespaceSelector: { matchLabels: { team: 'x' } } }

  it.each<[string, object[]]>([
    ['scheduler', webDeployment({ schedulerName: 'volcano' })],
    ['scheduler', webDeployment({ nodeName: 'a' }, ['a'])],
    ['operator', webDeployment({ readinessGates: [{}] })],
    ['owner', createWorkload('Cluster', 'web', ['a', 'b'])],
    ['devices', webDeployment({ resourceClaims: [{}] })],
    ['unreadable', webDeployment({ tolerations: [{ key: 'sla', operator: 'Gt', value: '950' }] })],
    ['unready', [...webDeployment(), { ...webDeployment()[2], ...NOT_READY }]],
    [
      'selector',
      webDeployment({ affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } } }),
    ],
    ['storage', [...webDeployment(mountClaim('data'), ['b']), ...createVolume('data')]],
    ['storage', [...webDeployment(mountClaim('data'), ['b']), ...createVolume('data', ['A', 'B'])]],
    ['storage', webDeployment({ volumes: [{ name: 'data', nfs: {} }] })],
    ['local-disk', webDeployment({ volumes: [{ name: 'data', hostPath: { path: '/srv/web' } }] })],
    ['no-volume', webDeployment(mountClaim('data'))],
    ['no-pods', webDeployment().slice(0, 1)],
    ['no-pods', webDeployment({}, ['b', 'absent'])],
    ['no-controller', webDeployment().slice(1)],
    ['no-site', [...webDeployment(), createNode('c', '')]],
    ['mismatch', webDeployment({}, ['b', ''])],
    ['mixed', [...webDeployment(), webDeployment({ nodeSelector: { disk: 'ssd' } })[0]]],
    ['quorum', createWorkload('StatefulSet', 'web', ['a', 'b'], { containers: [{ args: ['--join=web'] }] })],
    [
      'preemption',
      [
        ...webDeployment(specRequesting({ cpu: 9 }), ['b']),
        ...otherDeployment({ ...specRequesting({ cpu: 9 }), priority: 10 }),
      ],
    ],
    ['order', [...webDeployment(specRequesting({ cpu: 9 }), ['a']), ...otherDeployment(specRequesting({ cpu: 9 }))]],
    [
      'contention',
      [...webDeployment(specRequesting({ cpu: 9 }), ['a']), ...otherDeployment(specRequesting({ cpu: 1 }))],
    ],
  ])('gets the caveat %s and is not reported safe', (caveat, objects) => {
    const report = auditWebWithoutSiteA(objects)
    expect(report.caveats).toContain(caveat)
    expect(isSafe(report)).toBe(false)
  })

  it.each([
    [['a', 'b'], 'serving'],
    [['a'], 'conditional'],
  ])('in a dump of its namespace alone, with pods on %j, is %s, and the cluster is not cleared', (nodes, outcome) => {
    const web = webDeployment({}, nodes)
    const { survives, zones } = auditCluster(setupOf([...controlPlanes('ABC'), ...WORKERS, ...web]))
    expect([survives, zones[0].applications[0].outcome]).toEqual([false, outcome])
  })

  it('reports that a cluster survives only when its pods and sites are known', () => {
    const clusters = [[...NODES, ...webDeployment()], NODES, [createNode('a', ''), ...webDeployment({}, ['a'])]]
    expect(clusters.map(objects => auditCluster(setupOf(objects)).survives)).toEqual([true, false, false])
  })
})

// The example has two of its three control planes in Paris. Its `boutique` Deployment has four pods, two in Paris and
// two in Lyon, under a strict zone spread constraint.
it.each<[fixes: Fix[], api: string, pods: number]>([
  [[], 'down', 2],
  [['third-zone'], 'up', 2],
  [['third-zone', 'honor'], 'up', 4],
  [['failover', 'honor'], 'up', 4],
])('the example’s animation ends with the pod count of its report, with the fixes %j', (fixes, api, pods) => {
  const setup = setupOf(createExample(), {}, fixes)
  const zone = auditSite(setup, 'Paris')
  const report = zone.workloads.find(({ name }) => name === 'boutique')!
  const view = animateLoss(setup, 'Paris', report).steps.at(-1)!.view as PlatformView
  expect([zone.api, report.readyAtEnd, view.workloads[0].alive]).toEqual([api, pods, pods])
})

it.each([
  ['kafka', 'kafka-quorum'],
  ['elasticsearch', 'elastic-quorum'],
] as const)('simulates %s in 2/1, which only survives the loss of the smaller site', (world, cause) => {
  const machines = (prefix: string, sites: string) => [...sites].map((site, i) => ({ name: `${prefix}${i}`, site }))
  const layout = { sites: ['A', 'B'], voters: machines('v', 'AAB'), copies: machines('c', 'AAB') }
  expect(animateProduct(world, layout, 'A').obstacle).toBe(cause)
  expect(animateProduct(world, layout, 'B').obstacle).toBeUndefined()
})
