import { expect, it, onTestFinished, vi } from 'vitest'
import { createDeck } from '../../support/deck-files.ts'
import { findOperator } from './programs.ts'

const PROGRAMS = { 'manager': '', 'kubectl-cnpg': '' }

it('names the programs and the manifest that it needs', () => {
  vi.stubEnv('PATH', '')
  onTestFinished(() => void vi.unstubAllEnvs())
  expect(() => findOperator({ KUBE_BIN: createDeck({}) })).toThrow(/Cannot find manager.*CNPG_MANIFEST/)
  const KUBE_BIN = createDeck(PROGRAMS)
  expect(() => findOperator({ KUBE_BIN })).toThrow('CNPG_MANIFEST')
  expect(() => findOperator({ KUBE_BIN, CNPG_MANIFEST: 'absent.yaml' })).toThrow('absent.yaml')
})
