/**
 * Tests the audit, which simulates the loss of a site for a list of Kubernetes objects. A string such as 'AAB' gives
 * the site of each control plane, `Answers` are facts that the user adds, and a `Fix` is a what-if change.
 */
import { describe, expect, it } from 'vitest'
import type { PlatformView } from '../worlds/platform/view.ts'
import { auditCluster, auditSite } from './audit.ts'
import { createExample, createNode, createVolume, createWorkload, mountClaim, spreadOverZones } from './example.ts'
import { createForm, importForm } from './form.ts'
import { importCluster } from './input/import-cluster.ts'
import { collectObjects } from './input/read-dump.ts'
import { replayLoss } from './replay.ts'
import type { Answers, Fix } from './types.ts'
import { isSafe } from './wording.ts'

const controlPlanes = (zones: string) => [...zones].map((zone, i) => createNode(`cp${i}`, zone, true))
/** `createNode(name, site)` gives a Ready node with 16 CPUs, so it has room for only one pod that requests 9. */
const WORKERS = [createNode('a', 'A'), createNode('b', 'B')]
const NODES = [...controlPlanes('ABC'), ...WORKERS]
const NOT_READY = { status: { conditions: [{ type: 'Ready', status: 'False' }] } }

const setupOf = (objects: object[], answers: Answers = {}, fixes: Fix[] = []) => ({
  cluster: importCluster(collectObjects(objects)),
  answers,
  fixes,
})
/** A Deployment followed by one ready pod on each of `nodes`: index 0 is the controller, index 1 its first pod. */
const webDeployment = (spec = {}, nodes = ['a', 'b']) => createWorkload('Deployment', 'web', nodes, spec)
const specRequesting = (requests: object) => ({ containers: [{ resources: { requests } }] })
const replaceInJson = (objects: object[], from: string, to: string) =>
  JSON.parse(JSON.stringify(objects).replaceAll(from, to)) as object[]
const auditWebWithoutSiteA = (objects: object[], answers?: Answers, fixes?: Fix[]) =>
  auditSite(setupOf([...NODES, ...objects], answers, fixes), 'A').workloads.find(report =>
    report.name.startsWith('web'),
  )!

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
    ['', {}, 'unknown'],
    ['', { etcd: 'managed' }, 'up'],
  ])('on "%s" with %j is %s without site A', (zones, answers, api) => {
    expect(auditSite(setupOf([...controlPlanes(zones), ...WORKERS], answers), 'A').api).toBe(api)
  })

  it('does not count a member that is already down', () => {
    expect(auditSite(setupOf([...NODES, { ...NODES[2], ...NOT_READY }]), 'A').api).toBe('down')
  })

  it('is unknown when API server pods run without etcd pods', () => {
    const [, pod] = createWorkload('Node', 'cp0', ['cp0'])
    const apiServer = replaceInJson(replaceInJson([pod], 'cp0-0', 'kube-apiserver-cp0'), 'production', 'kube-system')
    expect(auditSite(setupOf([...NODES, ...apiServer]), 'A').api).toBe('unknown')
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
    ['degraded', 'unready', 1, [...webDeployment(), { ...webDeployment()[2], ...NOT_READY }]],
    ['manual', 'fencing', 0, statefulSet()],
    ['manual', 'fencing', 0, [...webDeployment(mountClaim('data'), ['a']), ...createVolume('data')]],
    ['down', 'volume-zone', 0, [...statefulSet(mountClaim('data')), ...createVolume('data', ['A'])]],
  ])('is %s because of %s, with %i pods', (outcome, cause, readyAtEnd, objects) => {
    expect(auditWebWithoutSiteA(objects)).toMatchObject({ outcome, cause, readyAtEnd })
  })

  it('returns after the grace period and its toleration', () => {
    const tolerations = [{ operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 900 }]
    expect(auditWebWithoutSiteA(webDeployment({ tolerations }, ['a'])).outageSeconds).toBeCloseTo(980, -2)
  })
})

describe('a workload with something that is not modelled', () => {
  const otherDeployment = (spec: object) => createWorkload('Deployment', 'other', ['a'], spec)
  const term = { topologyKey: 'rack', labelSelector: {}, namespaceSelector: { matchLabels: { team: 'x' } } }

  it.each<[string, object[]]>([
    ['scheduler', webDeployment({ schedulerName: 'volcano' })],
    ['scheduler', webDeployment({ nodeName: 'a' }, ['a'])],
    ['operator', createWorkload('Cluster', 'web', ['b'])],
    ['owner', createWorkload('Cluster', 'web', ['a', 'b'])],
    ['devices', webDeployment(specRequesting({ 'nvidia.com/gpu': 1 }))],
    ['devices', webDeployment({ containers: [{ ports: [{ hostPort: 80 }] }] })],
    [
      'selector',
      webDeployment({ affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } } }),
    ],
    ['storage', [...webDeployment(mountClaim('data'), ['b']), ...createVolume('data')]],
    ['storage', [...webDeployment(mountClaim('data'), ['b']), ...createVolume('data', ['A', 'B'])]],
    ['storage', webDeployment({ volumes: [{ name: 'data', nfs: {} }] })],
    ['local-disk', webDeployment({ volumes: [{ name: 'data', hostPath: {} }] })],
    ['no-volume', webDeployment(mountClaim('data'))],
    ['no-pods', webDeployment().slice(0, 1)],
    ['no-pods', webDeployment({}, ['b', 'absent'])],
    ['no-controller', webDeployment().slice(1)],
    ['no-site', [...webDeployment(), createNode('c', '')]],
    ['mismatch', webDeployment({}, ['b', ''])],
    ['mixed', [...webDeployment(), webDeployment({ nodeSelector: { disk: 'ssd' } })[0]]],
    ['quorum', createWorkload('StatefulSet', 'web', ['a', 'b'])],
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
    ['dns', [...webDeployment(), ...replaceInJson(otherDeployment({}), '"app":"other"', '"k8s-app":"kube-dns"')]],
  ])('gets the caveat %s and is not reported safe', (caveat, objects) => {
    const report = auditWebWithoutSiteA(objects)
    expect(report.caveats).toContain(caveat)
    expect(isSafe(report)).toBe(false)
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
  const view = replayLoss(setup, 'Paris', report).steps.at(-1)!.view as PlatformView
  expect([zone.api, report.readyAtEnd, view.workloads[0].alive]).toEqual([api, pods, pods])
})

// In the default form, site A has two of the three control planes, Kafka controllers and Elasticsearch masters, and B
// has the third. Each site has an instance of the database (`base`) and two Kafka brokers.
it('reports on the Kubernetes, Kafka and Elasticsearch clusters described in the form', () => {
  const causesOf = (site: string, settings = {}) => {
    const { workloads } = auditSite({ cluster: importForm({ ...createForm(), ...settings }), answers: {} }, site)
    return Object.fromEntries(workloads.map(report => [report.name, report.cause]))
  }
  expect(causesOf('A')).toMatchObject({ base: 'api', Kafka: 'kafka-quorum', Elasticsearch: 'elastic-quorum' })
  expect(causesOf('B')).toMatchObject({ web: 'none', base: 'volume-zone', Kafka: 'election' })
  expect(causesOf('B', { hasOperator: false, minInsyncReplicas: 3, shardReplicas: 0 })).toMatchObject({
    base: 'primary',
    Kafka: 'kafka-replicas',
    Elasticsearch: 'elastic-shards',
  })
})
