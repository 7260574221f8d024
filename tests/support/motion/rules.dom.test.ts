/** A scenario without pace settings passes the rules, and each rule finds its fault once it is planted in the film. */
import { expect, it } from 'vitest'
import type { EtcdView } from '../../../sim/ui/etcd.ts'
import type { Scenario } from '../../../sim/run/scenario.ts'
import { every, film, type FilmFrame } from './film.ts'
import { findMotionFaults } from './rules.ts'

const elected = { event: 'role-changed', where: { to: 'leader' }, plus: 50_000, cue: 'Élu.' }
const scenario: Scenario = {
  id: 'election',
  title: 'Élection',
  world: 'etcd',
  seed: 17,
  description: {
    sites: [{ name: 'A' }, { name: 'B' }],
    links: [],
    members: [...'AAB'].map((site, i) => ({ name: `m${i + 1}`, site })),
    clients: [],
    settings: { version: '3.4.23' },
  },
  story: [elected, { plus: 50_000, act: { type: 'crash', member: 'm1' } }, elected],
}
const frames = await film({ name: '', scenario, seconds: [0, 12] }, every(250))

const redrawn = (pattern: RegExp, replacement: string) => (frame: FilmFrame) => ({
  ...frame,
  markup: frame.markup.replace(pattern, replacement),
})
const withShapes = (markup: string) => redrawn(/<\/svg>$/, `${markup}</svg>`)
const withState = (list: 'members' | 'links', change: object) => (frame: FilmFrame) => {
  const view = frame.view as EtcdView
  return { ...frame, view: { ...view, [list]: view[list].map(item => ({ ...item, ...change })) } }
}

it('finds no fault in an election', () => {
  expect(findMotionFaults(frames)).toEqual([])
})

it('shows the second tick before the crown', () => {
  const firstWith = (text: string) =>
    frames.findIndex(({ click, ms, markup }) => click === 1 && ms > 0 && markup.includes(text))
  expect(firstWith('2 voix')).toBeGreaterThan(firstWith('granted-vote'))
  expect(firstWith('2 voix')).toBeLessThan(firstWith('class="crown"'))
})

it.each([
  [/without a majority/, redrawn(/class="tally"/g, '')],
  [/no vote reached/, redrawn(/granted-vote/g, '')],
  [/is stopped/, withState('members', { status: 'down' })],
  [/past a cut/, withState('links', { cut: 'both' })],
  [/overlaps m2/, redrawn(/class="flow"/g, 'transform="translate(0 100)"')],
  [/covers “Site.B/, redrawn(/class="flow"/g, 'transform="translate(0 -50)"')],
  [/unknown end/, redrawn(/data-from="m2"/g, '')],
  [/unknown end/, redrawn(/data-to="m2"/g, 'data-to="nobody"')],
  [/no site is drawn/, redrawn(/^.*$/s, '<svg></svg>')],
  [/no message is drawn/, redrawn(/class="message/g, 'class="')],
  [/covers a terminal/, withShapes('<rect class="terminal" width="1168" height="300"></rect>')],
  [/covers a highlight/, withShapes('<rect fill="none" stroke="var(--gold)" width="600" height="300"></rect>')],
  [/things are gold/, withShapes('<g><circle fill="var(--gold)" r="1"></circle></g>'.repeat(3))],
  [/“Site.A” overlaps “texte”/, withShapes('<text x="40" y="46">texte</text>')],
  [/flickers/, (frame: FilmFrame) => (frame.ms === 750 ? { ...frame, markup: frames[0].markup } : frame)],
])('finds the fault %s', (fault, plant) => {
  expect(findMotionFaults(frames.map(plant)).join()).toMatch(fault)
})
