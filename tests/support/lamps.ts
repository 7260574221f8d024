/**
 * A minimal world, with a scenario and a renderer, for testing code that works with any of them: lamps that turn off
 * one second after being lit.
 */
import { h, type FunctionalComponent } from 'vue'
import { NOBODY } from '../../sim/kernel/queue.ts'
import { record } from '../../sim/kernel/trace.ts'
import { schedule, type World } from '../../sim/kernel/world.ts'
import type { Scenario } from '../../sim/run/scenario.ts'
import type { Renderer } from '../../components/scene/renderer.ts'

interface LampsState {
  readonly names: readonly string[]
  readonly lit: boolean[]
}
interface LampsView {
  readonly lamps: readonly { readonly name: string; readonly lit: boolean }[]
}
type LightAction = {
  readonly type: 'light'
  readonly lamp: string
}

const LIT_EVENT = 0
const OUT_EVENT = 1
const LIT_DURATION = 1_000_000

export const lamps: World<readonly string[], LampsState, LightAction, LampsView> = {
  id: 'lamps',
  eventTypes: [
    { name: 'lit', fields: [['lamp', 'int']] },
    { name: 'out', fields: [['lamp', 'int']] },
  ],
  valueLabels: () => null,
  validateDescription: () => null,
  validateAction: () => null,
  classifyAction: () => ({ kind: 'client', searchWords: [] }),
  build: names => ({ names, lit: names.map(() => false) }),
  act({ names, lit }, kernel, { lamp }) {
    const lampIndex = names.indexOf(lamp)
    if (lit[lampIndex]) return { refused: 'already', subject: lamp }
    lit[lampIndex] = true
    record(kernel.trace, kernel.now, LIT_EVENT, lampIndex)
    schedule(kernel, LIT_DURATION, OUT_EVENT, NOBODY, lampIndex)
    return null
  },
  handle({ lit }, kernel, { body }) {
    lit[body as number] = false
    record(kernel.trace, kernel.now, OUT_EVENT, body as number)
  },
  // An event that is due for a paused process is kept unchanged until it resumes.
  deferWhilePaused: (_state, _kernel, due) => due,
  view: ({ names, lit }) => ({ lamps: names.map((name, i) => ({ name, lit: lit[i] })) }),
  // Plays the 1,000 simulated µs after each event in 400 ms.
  slowMotionOf: () => ({ virtualDuration: 1_000, playbackMs: 400 }),
  // From 0 (routine) to 3 (major).
  importance: () => 2,
  narrate: ({ names }, code, fields) => `La lampe ${names[fields[0]]} ${code === LIT_EVENT ? 's’allume' : 's’éteint'}.`,
  // No event is marked on the timeline.
  landmark: () => null,
  modelLimits: 'Des lampes.',
  explainRefusal: ({ subject }) => `La lampe ${subject} est déjà allumée.`,
  immutableProperties: [],
}

export const evening: Scenario = {
  id: 'evening',
  title: 'Le soir',
  world: 'lamps',
  seed: 1,
  description: ['salon', 'cuisine'],
  story: [
    { cue: 'Tout est éteint.', plus: 1_000 },
    { act: { type: 'light', lamp: 'salon' }, plus: 1_000 },
    { cue: 'Le salon est allumé.', event: 'lit', plus: 500_000 },
  ],
}

interface SceneProps {
  readonly view: LampsView
  readonly at: number
  readonly interactive: boolean
  readonly focus?: unknown
  readonly messages?: unknown
  readonly portrait?: boolean
}

const LampScene: FunctionalComponent<
  SceneProps,
  { open: (target: { lamp: string }, x: number, y: number) => void; inspect: (id: number) => void }
> = ({ view, interactive }, { emit }) =>
  h(
    'svg',
    { class: 'scene', viewBox: '0 0 100 50' },
    view.lamps.map(({ name, lit }, i) =>
      h('g', {
        'class': ['lamp', { lit }],
        'aria-label': name,
        'role': interactive ? 'button' : 'img',
        'onClick': () => interactive && emit('open', { lamp: name }, 0.2 + 0.5 * i, 0.5),
      }),
    ),
  )
LampScene.props = ['view', 'at', 'interactive', 'focus', 'messages', 'portrait']
LampScene.emits = ['open', 'inspect']

const CountPanel: FunctionalComponent<{ readonly view: LampsView }> = ({ view }) =>
  h('p', { class: 'count-of-lamps' }, `${view.lamps.filter(l => l.lit).length} sur ${view.lamps.length}`)
CountPanel.props = ['view']

export const renderer: Renderer<LampsView, { readonly lamp: string }, LightAction> = {
  scene: LampScene,
  panels: [{ id: 'count', title: 'Compte', component: CountPanel, propsOf: ({ frame }) => ({ view: frame.view }) }],
  targetsOf: view => view.lamps.map(({ name }) => ({ lamp: name })),
  titleOf: ({ lamp }) => `Lampe ${lamp}`,
  menuItemsFor: (view, { lamp }) =>
    view.lamps.some(l => l.name === lamp && l.lit)
      ? []
      : [{ label: `Allumer ${lamp}`, action: { type: 'light', lamp } }],
  verdictOf: () => ({ tone: 'good', headline: 'Tout va bien' }),
  lossOf: () => ({ count: 0, erasedCount: 0, text: '' }),
  describeScene: view => ({
    tables: [
      {
        caption: 'Les lampes',
        headings: ['Lampe', 'État'],
        rows: view.lamps.map(({ name, lit }) => [name, lit ? 'allumée' : 'éteinte']),
      },
    ],
    lists: [],
  }),
}
