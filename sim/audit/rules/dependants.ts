/** Tells how much an application matters to the others. */
import { groupBy } from '../model/group-by.ts'
import type { Application, Members } from './findings.ts'

/** Returns a function that counts the workloads that need an application in order to serve, directly or not. */
export function createDependantCounter(all: Members): (application: Application) => number {
  const needs = all.flatMap(caller => {
    const { links = [], entries = [], gates = [] } = caller.workload
    return [...links, ...entries, ...gates].flatMap(link => link.backends.map(i => ({ caller, provider: all[i] })))
  })
  const byProvider = groupBy(needs, ({ provider }) => provider)
  return ({ members }) => {
    const reached = new Set(members)
    // A Set's iterator also visits what is added meanwhile, so this follows whole chains.
    for (const member of reached) for (const { caller } of byProvider.get(member) ?? []) reached.add(caller)
    return reached.size - members.length
  }
}
