/** Presses every button of the lab's picture, and checks in the simulator what stops and what comes back. */
import { mount } from '@vue/test-utils'
import { computed, shallowRef } from 'vue'
import { describe, expect, it } from 'vitest'
import { composeFile } from '../../../sim/architecture/compose.ts'
import { actionsOf, type DrawnPart, type Gesture } from '../../../sim/architecture/gestures.ts'
import { decodeArchitectureLink, encodeArchitectureLink } from '../../../sim/architecture/link.ts'
import { COMPARED, type Architecture } from '../../../sim/architecture/settings.ts'
import { architectureWith, FAULT_TIME } from '../../../sim/catalogue/outcomes.ts'
import { spanText } from '../../../sim/kernel/durations.ts'
import { SECOND } from '../../../sim/kernel/time.ts'
import { createEngine, runUntil } from '../../../sim/kernel/world.ts'
import { loadWorld } from '../../../sim/run/worlds.ts'
import type { FleetView } from '../../../sim/worlds/fleet/view.ts'
import type { PlatformView } from '../../../sim/worlds/platform/view.ts'
import { countForSuite } from '../../../tests/support/amount.ts'
import { architectureFiles, architectures } from '../../../tests/support/scenarios.ts'
import RunScene from '../../player/RunScene.vue'
import { loadRenderer } from '../../player/worlds.ts'
import { awaitedVotesOf, gatheredVotesOf } from '../../scene/platform/votes.ts'
import { STOPS_ON_TOUCH } from '../../scene/stops-on-touch.ts'
import { partOf, promotableOf, stoppedPartsOf, type LabView, type PartTarget } from './drawn-parts.ts'
import { consequenceText } from './frame-text.ts'
import { useTouch } from './useTouch.ts'

const durations = { ...architectures.assumed, vmStart: 5 * SECOND }

async function openLab<View extends LabView = PlatformView>(architecture: Architecture, changes = {}) {
  const scenario = await architectureWith(composeFile(architecture, architectureFiles), durations)
  const [world, renderer] = await Promise.all([loadWorld(scenario.world), loadRenderer(scenario.world)])
  const engine = createEngine(world, { ...(scenario.description as object), ...changes }, { seed: scenario.seed })
  const frameAfter = (delay: number) => {
    runUntil(engine, engine.kernel.now + delay)
    return {
      world: world.id,
      at: engine.kernel.now,
      view: world.view(engine.state, engine.kernel) as View,
      refusal: '',
      votes: [],
    }
  }
  const frame = shallowRef(frameAfter(FAULT_TIME))
  const gestures = shallowRef<readonly Gesture[]>([])
  const hand = useTouch(gestures, { frame: computed(() => frame.value), elapsed: computed(() => 0) })

  function playLastGesture(seconds: number): View {
    expect(world.act(engine.state, engine.kernel, actionsOf(gestures.value).at(-1)!.action)).toBeNull()
    frame.value = frameAfter(seconds * SECOND)
    return frame.value.view
  }

  function touch(part: DrawnPart['part'], name: string, seconds = 30): View {
    hand.touch({ part, name })
    return playLastGesture(seconds)
  }

  function buttons() {
    const scene = mount(RunScene, {
      props: { renderer, frame: frame.value, interactive: true, showsControlPlane: true },
      global: { provide: { [STOPS_ON_TOUCH as symbol]: true } },
    })
    const found = scene.findAll('[role=button]').map(button => {
      button.element.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter' }))
      return { ...partOf(scene.emitted<[PartTarget]>('open')!.at(-1)![0]), label: button.attributes('aria-label') }
    })
    scene.unmount()
    return found
  }

  return { hand, gestures, touch, playLastGesture, buttons }
}

const stoppedVms = ({ vms }: PlatformView) => vms.filter(({ status }) => status !== 'running').map(({ name }) => name)

const DRAWN_KINDS = [
  ['vmFailover', 'disks link load-balancer pod site vm witness'],
  ['twoClusters', 'app control-plane database link site'],
  ['vmFailoverConditions', 'disks link load-balancer pod site vm witness'],
  ['thirdZoneConditions', 'link load-balancer pod site vm'],
  ['single', 'link load-balancer pod site vm'],
] as const

it.each(DRAWN_KINDS.slice(0, countForSuite(2, 5)))(
  'in %s, each button stops itself, then starts',
  async (key, kinds) => {
    const lab = await openLab<LabView>(COMPARED[key])
    const buttons = lab.buttons()
    expect([...new Set(buttons.map(({ part }) => part))].sort().join(' ')).toBe(kinds)
    // Sites come last, since their VMs take time to return.
    for (const { part, name, label } of buttons.toSorted(
      (a, b) => Number(a.part === 'site') - Number(b.part === 'site'),
    )) {
      expect(stoppedPartsOf(lab.touch(part, name, 0))).toEqual([{ part, name }])
      expect(lab.buttons().find(each => each.part === part && each.name === name)!.label).not.toBe(label)
      expect(stoppedPartsOf(lab.touch(part, name, 0))).toEqual([])
    }
  },
)

describe('in one cluster', () => {
  it('a control plane stops alone, and the hypervisor leaves it off', async () => {
    const { touch } = await openLab(COMPARED.vmFailover)
    const view = touch('vm', 'cp1', 90)
    expect([stoppedVms(view), view.controlPlane.answers, view.service!.failed]).toEqual([['cp1'], true, 0])
    expect(consequenceText(view)).toBe('')
    expect(touch('vm', 'cp2').controlPlane.answers).toBe(false)
    expect(touch('vm', 'cp1').vms[0]).toMatchObject({ status: 'running', site: 'A' })
  })

  it('a stopped load balancer passes the VIP on, and nobody enters without one', async () => {
    const { touch } = await openLab(COMPARED.twoOne)
    expect(touch('load-balancer', 'A')).toMatchObject({
      entryPoint: { service: { holders: ['B'] } },
      service: { failed: 0 },
    })
    expect(touch('load-balancer', 'B', 1)).toMatchObject({ service: { served: 0 }, controlPlane: { answers: false } })
    expect(touch('load-balancer', 'A').service!.failed).toBe(0)
  })

  it('a stopped primary is replaced, and returns as a replica', async () => {
    const { touch } = await openLab(COMPARED.twoOne)
    const replaced = touch('pod', 'base-0', 60)
    expect(replaced.pods.filter(({ alive }) => !alive)).toMatchObject([{ name: 'base-0' }])
    expect(consequenceText(replaced)).toContain(spanText(Math.floor(replaced.service!.down / SECOND) * SECOND))
    const view = touch('pod', 'base-0')
    expect([view.managedDatabase!.primaries, view.pods.every(({ alive }) => alive)]).toEqual([['base-1'], true])
  })

  it('the storage runs on any two of its three votes', async () => {
    const { touch } = await openLab(COMPARED.vmFailover)
    expect(stoppedVms(touch('disks', 'A'))).toEqual([])
    expect(stoppedVms(touch('witness', 'C'))).toEqual(['cp1', 'cp2', 'cp3'])
    expect(stoppedVms(touch('disks', 'A'))).toEqual([])
  })

  it('a site that loses the storage keeps its workers, and the text says where its control plane went', async () => {
    const { touch } = await openLab(COMPARED.vmFailover)
    expect(consequenceText(touch('link', 'A-B', 90))).toMatch(/sans réponse.*seuls control planes.*B.*cp3.*A/)
  })

  it('says why the storage survives its witness, once it has been alone for long', async () => {
    const { touch } = await openLab(COMPARED.vmFailover)
    expect(consequenceText(touch('link', 'A-B', 330))).not.toMatch(/témoin/)
    const view = touch('witness', 'C', 10)
    expect([stoppedVms(view), consequenceText(view)]).toEqual([[], expect.stringMatching(/témoin.*A/)])
  })

  it('A and B gather no votes through a third site whose control plane is stopped', async () => {
    const { touch } = await openLab(COMPARED.thirdZone)
    const onC = touch('link', 'A-B', 1).vms.find(({ role, site }) => role === 'control-plane' && site === 'C')!
    const view = touch('vm', onC.name)
    expect([gatheredVotesOf(view), awaitedVotesOf(view)]).toEqual([1, 0])
  })

  it('a link cut by hand says which holder of the VIP the router follows', async () => {
    const { touch } = await openLab(COMPARED.twoOne)
    expect(consequenceText(touch('link', 'A-B', 10))).toMatch(/VIP.*routeur.*A/)
    expect(consequenceText(touch('link', 'A-B', 10))).not.toMatch(/VIP/)
  })

  it('a part of a lost site says so, and takes no gesture', async () => {
    const { touch, hand, gestures } = await openLab(COMPARED.twoOne)
    touch('site', 'B', 1)
    hand.touch({ part: 'vm', name: 'cp3' })
    expect([gestures.value.length, hand.obstacle.value]).toEqual([1, expect.stringContaining('B')])
  })
})

describe('in two clusters', () => {
  const users = [{ name: 'clients', to: 'A', fallback: 'B', every: SECOND / 2, writes: 2 }]

  it('an API survives one control plane, and not two', async () => {
    const { touch } = await openLab<FleetView>(COMPARED.twoClusters)
    expect(touch('control-plane', 'A-1', 1).clusters).toMatchObject([{ decides: true }, { decides: true }])
    expect(touch('control-plane', 'A-3', 1).clusters).toMatchObject([{ decides: false }, { decides: true }])
  })

  it('without the shop of A, the text says that B sends its writes to A', async () => {
    const { touch } = await openLab<FleetView>(COMPARED.twoClusters, { users })
    expect(consequenceText(touch('app', 'A'))).toMatch(/de B.*de A/)
    expect(consequenceText(touch('app', 'A'))).toBe('')
  })

  it.each(['site', 'database'] as const)('without the %s of A, B only reads until it is promoted', async part => {
    const { touch, hand, playLastGesture } = await openLab<FleetView>(COMPARED.twoClusters, { users })
    const view = touch(part, 'A')
    expect(view.users).toMatchObject([{ to: 'B', canWrite: false }])
    hand.promote(promotableOf(view)!)
    expect(playLastGesture(5).users).toMatchObject([{ to: 'B', downSince: -1 }])
    expect(touch(part, 'A')).toMatchObject({ data: { primaries: ['B'] }, users: [{ to: 'B', downSince: -1 }] })
  })

  it('after a promotion, customers stay on B when the former primary returns behind a cut link', async () => {
    const { touch, hand, playLastGesture } = await openLab<FleetView>(COMPARED.twoClusters, { users })
    touch('link', 'A-B', 1)
    hand.promote(promotableOf(touch('site', 'A'))!)
    playLastGesture(5)
    expect(touch('site', 'A')).toMatchObject({ data: { primaries: ['A', 'B'] }, users: [{ to: 'B' }] })
  })

  it('says why a shop that runs gets no customers', async () => {
    const { touch } = await openLab<FleetView>(COMPARED.twoClusters, { users })
    touch('database', 'B', 1)
    const view = touch('app', 'A')
    expect([view.users[0].to, consequenceText(view)]).toEqual(['A', expect.stringMatching(/base.*boutique de B/)])
  })
})

describe('a link with gestures', () => {
  const link = (gestures: string) =>
    `archi=1&clusters=1&cp=2-1-0&temoin=sans&entree=vip&par=A&reglages=sans&durees=1-2-3-4&hasard=routeur&gestes=${gestures}&panne=sans`

  it('keeps their order and times', () => {
    const fragment = link('1.arret.vm.cp1_30.relance.lien.A-B')
    const shared = decodeArchitectureLink(fragment)
    if (typeof shared === 'string') throw new Error(shared)
    expect(actionsOf(shared.gestures!)).toMatchObject([
      { at: SECOND, action: { type: 'stop-part', part: 'vm', name: 'cp1' } },
      { at: 31 * SECOND, action: { type: 'heal', from: 'A', to: 'B' } },
    ])
    expect(encodeArchitectureLink(shared)).toBe(fragment)
  })

  it.each(['', '0.arret.vm.cp1', '1.casse.vm.cp1', '1.arret.vm.cp1_2.arret'])('is refused with "%s"', gestures => {
    expect(decodeArchitectureLink(link(gestures))).toBeTypeOf('string')
  })
})
