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
        h(AuditAnswers, {
          key: audit.questionsKey.value,
          setup: audit.setup.value,
          suspended: audit.suspendedAnswers.value,
          storageClasses: ['ceph', 'nfs'],
          onAnswer: audit.updateAnswers,
        })
    },
  })
  // The page's state outlives it, with the answers of the previous test. Another cluster drops them.
  void audit.load({ kind: 'example' })
  const reader = FakeWorker.newest
  await reader.deliverAll()
  void audit.load({
    kind: 'dump',
    files: [{ name: '', content: new Blob([JSON.stringify(nodes)]) as globalThis.Blob }],
  })
  // One worker reads the dump, then another audits it.
  await reader.deliverAll()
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
    for (const [i, each] of etcd.split(', ').entries()) await field(`membre ${i + 1}`).setValue(each)
    await field('Quelles VM').setValue('all')
    for (const question of ['load balancer', 'témoin du stockage', 'ceph']) await field(question).setValue(site)
  }
  const shownMembers = () => [1, 2, 3].map(i => field(`membre ${i}`).element.value)
  return {
    form,
    field,
    shownMembers,
    place,
    answerAll,
    error: audit.worker.error,
    answers: () => audit.setup.value!.answers,
  }
}

const sitesIn = ({ loadBalancer, witness, storageClasses }: Answers) => [loadBalancer, witness, storageClasses?.ceph]
const NO_ANSWERS = [undefined, undefined, undefined]

it('offers the cluster’s sites and another place for etcd, and waits for every member', async () => {
  const { field, answers } = await mountQuestions()
  const offered = () =>
    field('membre 3')
      .findAll('option')
      .map(({ element }) => element.value)
  await field('tourne etcd').setValue('external')
  expect(offered()).toEqual(['', 'lyon', 'paris', 'Autre lieu'])
  await field('membre 1').setValue('lyon')
  await field('membre 2').setValue('Autre lieu')
  expect([answers().etcd, offered().at(-1)]).toEqual([[], 'Autre lieu 2'])
  await field('membre 3').setValue('paris')
  expect(answers().etcd).toEqual(['lyon', 'Autre lieu', 'paris'])
  await field('Combien').setValue('5')
  expect([answers().etcd, field('membre 1').element.value]).toEqual([[], 'lyon'])
  await field('Combien').setValue('1')
  expect(answers().etcd).toEqual(['lyon'])
  await field('tourne etcd').setValue('')
  expect(answers().etcd).toBeUndefined()
})

it('asks again for a member whose site was renamed before the others were chosen', async () => {
  const { field, shownMembers, place, answers } = await mountQuestions()
  await place('ouest', 'dc1')
  await field('tourne etcd').setValue('external')
  await field('membre 1').setValue('dc1')
  await place('ouest', 'Brest')
  for (const member of ['membre 2', 'membre 3']) await field(member).setValue('paris')
  expect([answers().etcd, shownMembers()]).toEqual([[], ['', 'paris', 'paris']])
})

it.each([
  ['Oui', 'paris'],
  ['Non', 'prais'],
])('asks whether a misspelt site is a known one, and obeys %s', async (choice, site) => {
  const { form, field, answers } = await mountQuestions()
  await field('est-2').setValue('prais')
  expect(form.get('[role=status]').text()).toMatch(/prais.*paris/)
  await form
    .findAll('button')
    .find(button => button.text().startsWith(choice))!
    .trigger('click')
  expect([answers().sites?.['est-2'], form.find('[role=status]').exists()]).toEqual([site, false])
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
  const { field, shownMembers, place, answerAll, answers } = await mountQuestions()
  await place('ouest', 'dc1')
  await answerAll('dc1', 'dc1, dc1, paris')
  await place('ouest', 'Brest')
  expect(sitesIn(answers())).toEqual(['Brest', 'Brest', 'Brest'])
  expect(answers().etcd).toEqual(['Brest', 'Brest', 'paris'])
  expect(field('ceph').element.value).toBe('Brest')
  expect(shownMembers()).toEqual(['Brest', 'Brest', 'paris'])
})

it('suspends the answers about a site whose nodes are separated, until they are all renamed', async () => {
  const { form, field, shownMembers, answerAll, answers } = await mountQuestions()
  await answerAll('paris', 'paris, paris, lyon')
  await field('est-1').setValue('Metz')
  expect([sitesIn(answers()), answers().etcd]).toEqual([NO_ANSWERS, []])
  expect([field('load balancer').element.value, ...shownMembers()]).toEqual(['', '', '', ''])
  expect(form.get('[role=status]').text()).toMatch(/etcd.*load balancer.*témoin.*ceph/)
  await field('ouest-1').setValue('Brest')
  await field('est-2').setValue('Metz')
  expect(sitesIn(answers())).toEqual(['Metz', 'Metz', 'Metz'])
  expect([answers().etcd, shownMembers()]).toEqual(Array(2).fill(['Metz', 'Metz', 'Brest']))
  expect(form.find('[role=status]').exists()).toBe(false)
})

it('prefers a new answer to a suspended one', async () => {
  const { field, answerAll, answers } = await mountQuestions()
  await answerAll('paris', 'paris, paris, lyon')
  await field('est-1').setValue('Metz')
  await field('load balancer').setValue('redundant')
  await field('nfs').setValue('lyon')
  await field('est-2').setValue('Metz')
  expect(sitesIn(answers())).toEqual(['redundant', 'Metz', 'Metz'])
})

it('asks again about a site without nodes, once etcd has left it', async () => {
  const { field, answerAll, answers } = await mountQuestions()
  await answerAll('Autre lieu', 'paris, lyon, Autre lieu')
  expect(sitesIn(answers())).toEqual(['Autre lieu', 'Autre lieu', 'Autre lieu'])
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
