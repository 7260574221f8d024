import { expect, it } from 'vitest'
import { createDeck } from '../../tests/support/deck-files.ts'
import { readDeck } from '../deck/deck.ts'
import { checkRecoveries } from './unfenced-recovery.ts'

const LOSE = '{ type: lose-site, site: A }'
const CUT = '{ type: cut, from: A, to: B }'
const FENCE = '{ type: fence-site, site: A }'
const RETURN = '{ type: restore-site, site: A }'
const FORCE = '{ type: etcdctl, client: ops, line: etcd --name m3 --data-dir /var/lib/etcd --force-new-cluster }'
const START_FORCED = '{ type: start, member: m3, forceNewCluster: true }'
const restoreOn = (member: string) => [
  `{ type: wipe-disk, member: ${member} }`,
  `{ type: restore, member: ${member}, backup: 0, initialCluster: [${member}] }`,
]

/** m1 and m2 are on A. At the first cue, a backup exists and m3 is stopped. `story` is on line 7. */
const SCENARIO = `world: etcd
description:
  sites: [A, B]
  links: [{ between: [A, B], latency: 1ms }]
  members: [{ name: m1, site: A }, { name: m2, site: A }, { name: m3, site: B }]
  clients: [{ name: ops, site: B, endpoints: [m3] }]
story:
  - { plus: 5s, act: { type: ask, client: ops, call: { kind: snapshot-save } } }
  - { plus: 1s, act: { type: crash, member: m3 } }
  - { plus: 1s, cue: Avant }
`
const stepsOf = (actions: string[]) => [...actions.map(act => `{ plus: 1s, act: ${act} }`), '{ plus: 3s, cue: Après }']

async function problemsOf(ending: string) {
  const root = createDeck({ 'slides.md': '---\nscenario: ./cas.yaml\n---\n\n<Run />', 'cas.yaml': SCENARIO + ending })
  const deck = await readDeck(root)
  expect(deck.problems).toEqual([])
  return checkRecoveries(deck.slides, root)
}

const problemsOfStory = (actions: string[]) =>
  problemsOf(
    stepsOf(actions)
      .map(step => `  - ${step}\n`)
      .join(''),
  )

it.each([[[LOSE, CUT, FORCE]], [[LOSE, START_FORCED]], [[LOSE, ...restoreOn('m3')]], [[LOSE, FORCE, FENCE]]])(
  'fails on the story %j, and gives the step to add',
  async actions => {
    expect(await problemsOfStory(actions)).toEqual([
      { file: 'cas.yaml', line: 7, message: expect.stringContaining(FENCE), advisory: false },
    ])
  },
)

it.each([
  [[LOSE, FENCE, FORCE]],
  [[FENCE, ...restoreOn('m3')]],
  [[FENCE, FORCE, RETURN]],
  [[CUT, FORCE]],
  [[LOSE, CUT]],
  [[LOSE, ...restoreOn('m1')]],
])('accepts the story %j', async actions => {
  expect(await problemsOfStory(actions)).toEqual([])
})

it('only advises on a story that shows the site coming back', async () => {
  expect(await problemsOfStory([LOSE, FORCE, RETURN])).toMatchObject([{ advisory: true }])
})

it('names the choice that has the mistake', async () => {
  const choice = `choices:\n  - { name: forcer, label: Forcer, story: [${stepsOf([LOSE, FORCE]).join()}] }`
  expect(await problemsOf(choice)).toMatchObject([{ line: 12 }])
})
