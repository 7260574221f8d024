/** A small etcd scenario with choices: the default, another from the first cue, and one from the second. */
import { readScenario } from '../../sim/formats/scenario-file.ts'

export const CHOICES_YAML = `world: etcd
description:
  sites: [A]
  members: [{ name: m1, site: A }, { name: m2, site: A }, { name: m3, site: A }]
story:
  - { plus: 3s, cue: Tout va bien. }
  - { plus: 500ms, act: { type: crash, member: m1 } }
  - { plus: 3s, cue: m1 est arrêté. }
  - { plus: 1s, act: { type: restart, member: m1 } }
  - { plus: 3s, cue: m1 est revenu. }
choices:
  - { name: stop-m1, label: Arrêter m1, default: true }
  - name: stop-m2
    label: Arrêter m2
    story:
      - { plus: 1s, act: { type: crash, member: m2 } }
      - { plus: 3s, cue: m2 est arrêté., focus: [m2], expect: { members.m1.status: up } }
  - { name: then-m3, from: 1, label: Puis m3, story: [{ plus: 1s, act: { type: crash, member: m3 } }, { plus: 3s, cue: Plus de quorum. }] }
`

const read = await readScenario(CHOICES_YAML, { fileName: 'choix.yaml' })
if (!read.ok) throw new Error(read.error)
export const scenarioWithChoices = read.scenario
