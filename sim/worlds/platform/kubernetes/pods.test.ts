import { expect, it } from 'vitest'
import { createEngine, restoreKeyframe, runUntil, saveKeyframe, type Engine } from '../../../kernel/world.ts'
import type { PlatformState } from '../state.ts'
import { generateFuzzCase } from '../verification/fuzz-case.ts'
import { platform } from '../world.ts'
import { usageOf } from './node-usage.ts'

function expectIndexesToMatch({ objects, workloads, nodes, vms, podSpecs, readyCounts }: PlatformState): void {
  const { pods, podsByWorkload, podsByNode, unboundPods, usageByNode } = objects
  // Positions also show that an index holds the same objects, and not copies.
  const positionsOf = (lists: readonly (typeof pods)[]) => lists.map(list => list.map(pod => pods.indexOf(pod)))
  const onNodes = nodes.map((_, node) => pods.filter(pod => pod.node === node))
  const ofWorkloads = workloads.map((_, workload) => pods.filter(pod => pod.workload === workload))
  expect(positionsOf([unboundPods, ...podsByNode, ...podsByWorkload])).toEqual(
    positionsOf([pods.filter(pod => pod.node < 0), ...onNodes, ...ofWorkloads]),
  )
  expect(usageByNode).toEqual(onNodes.map(each => usageOf(each, podSpecs)))
  const ready = vms.flatMap(vm => vm.containers).filter(container => container.ready)
  expect(readyCounts).toEqual(workloads.map((_, workload) => ready.filter(each => each.workload === workload).length))
}

it('keeps the indexes of pods and the counts of ready containers right, through random faults and keyframes', () => {
  for (let seed = 1; seed <= 40; seed++) {
    const { description, actions } = generateFuzzCase(seed)
    let engine = createEngine(platform, description, { seed })
    for (const { at, action } of actions) {
      runUntil(engine, at)
      platform.act(engine.state, engine.kernel, action)
      engine = restoreKeyframe(platform, saveKeyframe(engine)) as Engine<PlatformState>
      expectIndexesToMatch(engine.state)
    }
  }
})
