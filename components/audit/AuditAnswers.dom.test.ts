/** Tests the questions with the page's state, which keeps their answers consistent. */
import { Blob } from 'node:buffer'
import { mount } from '@vue/test-utils'
import { afterEach, expect, it, vi } from 'vitest'
import { h } from 'vue'
import { createNode } from '../../sim/audit/example.ts'
import type { Answers } from '../../sim/ui/audit.ts'
import { FakeWorker, stubWorker } from '../../tests/support/fake-worker.ts'
import AuditAnswers from './AuditAnswers.vue'
import { useAudit } from './useAudit.ts'

const REGION = 'topology.kubernetes.io/region'

afterEach(() => {
  vi.unstubAllGlobals()
})

function createNodes(zones: Record<string, string>, labels: Record<string, object> = {}) {
  return Object.entries(zones).map(([name, zone]) => {
    const node = createNode(name, zone) as { metadata: { labels: object } }
    return { ...node, metadata: { ...node.metadata, labels: { ...node.metadata.labels, ...labels[name] } } }
  })
}

async function mountQuestions(nodes = createNodes({ 'est-1': 'paris', 'est-2': 'paris', 'ouest-1': 'lyon' })) {
  await stubWorker(() => import('./audit-worker.ts'))
  let audit!: ReturnType<typeof useAudit>
  const form = mount({
    setup() {
      audit = useAudit()
      return () =>
        audit.setup.value &&
        h(AuditAnswers, { setup: audit.setup.value, storageClasses: ['ceph', 'nfs'], onAnswer: audit.updateAnswers })
    },
  })
  void audit.load({
    kind: 'dump',
    files: [{ name: '', content: new Blob([JSON.stringify(nodes)]) as globalThis.Blob }],
  })
  await FakeWorker.newest.deliverAll()
  const field = (question: string) =>
    form
      .findAll('label')
      .find(label => label.text().includes(question))!
      .get<HTMLInputElement>('select, input')
  async function place(filter: string, site: string): Promise<void> {
    await field('Nom contenant').setValue(filter)
    await field('Leur site').setValue(site)
    await form.get('form').trigger('submit')
  }
  async function answerAll(site: string, etcd: string): Promise<void> {
    await field('tourne etcd').setValue('external')
    await field('chaque membre').setValue(etcd)
    await field('Quelles VM').setValue('all')
    for (const question of ['load balancer', 'témoin du stockage', 'ceph']) await field(question).setValue(site)
  }
  return { form, field, place, answerAll, error: audit.worker.error, answers: () => audit.setup.value!.answers }
}

const sitesIn = ({ loadBalancer, witness, storageClasses }: Answers) => [loadBalancer, witness, storageClasses?.ceph]
const NO_ANSWERS = [undefined, undefined, undefined]

it('reads the sites of an external etcd in any spelling, and forgets them when the user no longer knows', async () => {
  const { field, answers } = await mountQuestions()
  await field('tourne etcd').setValue('external')
  await field('chaque membre').setValue(' Paris,PARIS , Lyon,')
  expect(answers().etcd).toEqual(['paris', 'paris', 'lyon'])
  await field('tourne etcd').setValue('')
  expect(answers().etcd).toBeUndefined()
})

it('keeps only the storage classes that have an answer', async () => {
  const { field, answers } = await mountQuestions()
  await field('ceph').setValue('paris')
  await field('nfs').setValue('redundant')
  await field('ceph').setValue('')
  expect(answers().storageClasses).toEqual({ nfs: 'redundant' })
})

it('places only the nodes whose name matches, on a known site whatever its spelling', async () => {
  const { place, answers } = await mountQuestions()
  await place('est-2', 'Lyon')
  expect(answers().sites).toEqual({ 'est-1': '', 'est-2': 'lyon', 'ouest-1': '' })
})

it('makes every answer follow a site that is renamed', async () => {
  const { field, place, answerAll, answers } = await mountQuestions()
  await place('ouest', 'dc1')
  await answerAll('dc1', 'dc1, dc1, paris')
  await place('ouest', 'Brest')
  expect(sitesIn(answers())).toEqual(['Brest', 'Brest', 'Brest'])
  expect(answers().etcd).toEqual(['Brest', 'Brest', 'paris'])
  expect(field('ceph').element.value).toBe('Brest')
  expect(field('chaque membre').element.value).toBe('Brest, Brest, paris')
})

it('asks again about a site whose nodes are separated', async () => {
  const { field, place, answerAll, answers } = await mountQuestions()
  await answerAll('paris', 'paris, paris, lyon')
  await place('est-2', 'Metz')
  expect(sitesIn(answers())).toEqual(NO_ANSWERS)
  expect(answers().etcd).toEqual([])
  expect(field('load balancer').element.value).toBe('')
})

it('asks again about a site without nodes, once etcd has left it', async () => {
  const { field, answerAll, answers } = await mountQuestions()
  await answerAll('Metz', 'paris, lyon, Metz')
  expect(sitesIn(answers())).toEqual(['Metz', 'Metz', 'Metz'])
  await field('tourne etcd').setValue('stacked')
  expect(sitesIn(answers())).toEqual(NO_ANSWERS)
})

it('follows a zone into its region, and asks again about a region that another label divides', async () => {
  const regions = { a: { [REGION]: 'nord' }, b: { [REGION]: 'nord' }, c: { [REGION]: 'sud' } }
  const { field, answerAll, answers } = await mountQuestions(createNodes({ a: 'z1', b: 'z2', c: 'z3' }, regions))
  await answerAll('z2', 'z1, nord, z3')
  expect(answers().etcd).toEqual(['z1', 'nord', 'z3'])
  await field('Quel label').setValue(REGION)
  expect(sitesIn(answers())).toEqual(['nord', 'nord', 'nord'])
  await field('Quel label').setValue('topology.kubernetes.io/zone')
  expect(sitesIn(answers())).toEqual(NO_ANSWERS)
})

it('offers to group the nodes of a cluster that has too many sites', async () => {
  const racks = Object.fromEntries(Array.from({ length: 13 }, (_, i) => [`n${i}`, `rack-${i}`]))
  const { form, place, error } = await mountQuestions(createNodes(racks))
  expect(error.value).toMatch(/12 sites\. Regroupez[^-]*ci-dessous/)
  expect(form.get('details').element.open).toBe(true)
  await place('n1', 'Metz')
  await FakeWorker.newest.deliverAll()
  expect(error.value).toBe('')
})
