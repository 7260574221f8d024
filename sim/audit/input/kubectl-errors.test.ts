import { expect, it } from 'vitest'
import { createNode } from '../example.ts'
import { readDump } from './read-dump.ts'

const refusal = (resource: string) =>
  `Error from server (Forbidden): ${resource} is forbidden: User "token-of-ci" cannot list resource at the cluster scope`
const reading =
  (...errors: string[]) =>
  () =>
    readDump([JSON.stringify(createNode('a', 'A')), ...errors, 'error: kubectl'].join('\n'))

it.each([
  ['mutatingwebhookconfigurations.admissionregistration.k8s.io', /webhooks qui refuseraient/],
  ['httproutes.gateway.networking.k8s.io', /par quel ingress/],
  ['l2advertisements.metallb.io', /annoncent une adresse/],
  ['persistentvolumes', /si les volumes survivent/],
  ['clusters.postgresql.cnpg.io', /réglages de réplication/],
  ['nodes', /ne peut rien évaluer/],
])('says what the audit would miss without %s', (resource, text) => {
  expect(reading(refusal(resource))).toThrow(text)
})

it('says it once for each of several refused kinds', () => {
  const kinds = ['validatingwebhookconfigurations', 'mutatingwebhookconfigurations', 'csidrivers.storage.k8s.io']
  expect(reading(...kinds.map(refusal))).toThrow(
    /pas les webhooks qui refuseraient les nouveaux pods, ni si les volumes/,
  )
})

it('says it for the usual kinds if the refusal stayed in the terminal', () => {
  expect(reading()).toThrow(/vert à tort.*webhooks.*routes.*volumes/)
})
