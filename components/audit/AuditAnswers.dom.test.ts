import { mount } from '@vue/test-utils'
import { expect, it } from 'vitest'
import { collectObjects, createExample, importCluster, type Answers } from '../../sim/ui/audit.ts'
import AuditAnswers from './AuditAnswers.vue'

const cluster = importCluster(collectObjects(createExample()))

function mountQuestions() {
  const form = mount(AuditAnswers, {
    props: { setup: { cluster, answers: {} }, sites: ['A', 'B'], storageClasses: ['ceph', 'nfs'] },
  })
  const field = (question: string) =>
    form
      .findAll('label')
      .find(label => label.text().includes(question))!
      .get('select, input')
  return { form, field, answers: () => form.emitted<[Answers]>('answer')!.at(-1)![0] }
}

it('reads the sites of an external etcd, and forgets them when the user no longer knows', async () => {
  const { field, answers } = mountQuestions()
  await field('etcd').setValue('external')
  await field('chaque membre').setValue(' A,A , B,')
  expect(answers().etcd).toEqual(['A', 'A', 'B'])
  await field('etcd').setValue('')
  expect(answers().etcd).toBeUndefined()
})

it('sends only the storage classes that have an answer', async () => {
  const { field, answers } = mountQuestions()
  await field('ceph').setValue('A')
  await field('nfs').setValue('redundant')
  await field('ceph').setValue('')
  expect(answers().storageClasses).toEqual({ nfs: 'redundant' })
})

it('places only the nodes whose name matches', async () => {
  const { form, field, answers } = mountQuestions()
  const { name } = cluster.nodes.at(-1)!
  await field('Nom contenant').setValue(name)
  await field('Leur site').setValue('Lyon')
  await form.get('form').trigger('submit')
  expect(Object.entries(answers().sites!).filter(([, site]) => site)).toEqual([[name, 'Lyon']])
})

it('asks for the witness once VMs restart, and forgets a site that no longer exists', async () => {
  const { form, field, answers } = mountQuestions()
  await field('Quelles VM').setValue('all')
  expect(answers().witness).toBeUndefined()
  await field('témoin').setValue('A')
  expect(answers().witness).toBe('A')
  await form.setProps({ sites: ['B', 'Lyon'] })
  expect(answers().witness).toBeUndefined()
})
