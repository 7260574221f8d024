import { expect, it } from 'vitest'
import { fileHrefOf } from './file-links.ts'

it.each([
  ['/runbook.txt', '/talk/runbook.txt'],
  ['./docs/le plan.pdf#page=2', '/talk/docs/le plan.pdf#page=2'],
  ['../public/runbook.txt', '/talk/runbook.txt'],
  ['/talk/runbook.txt', '/talk/runbook.txt'],
  ['/demo/', '/talk/demo/'],
  ['/demo/#fin', '/talk/demo/#fin'],
  ['docs/plan.pdf', '/talk/docs/plan.pdf'],
  ['plan.pdf?v=2', '/talk/plan.pdf?v=2'],
  ['public/plan.pdf', '/talk/plan.pdf'],
  ['demo/', '/talk/demo/'],
  ['kafka', undefined],
  ['lire/', undefined],
  ['#etcd-3.6', undefined],
  ['mailto:nous@example.org', undefined],
  ['/', undefined],
  ['/12/', undefined],
  ['/lire/#fiche', undefined],
  ['/kafka', undefined],
  ['/labo#etcd-3.6', undefined],
  ['//example.org/a.txt', undefined],
  ['https://example.org/a.txt', undefined],
])('under /talk/, %s leads to the file %s', (target, href) => {
  expect(fileHrefOf(target, '/talk/')).toBe(href)
})
