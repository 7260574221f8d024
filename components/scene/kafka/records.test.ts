import { expect, it } from 'vitest'
import { SECOND } from '../../../sim/kernel/time.ts'
import { cueInstant, frameAt, openRun } from '../../../sim/run/run.ts'
import type { Scenario } from '../../../sim/run/scenario.ts'
import type { KafkaView } from '../../../sim/ui/kafka.ts'
import { kafka } from '../../../sim/worlds/kafka/world.ts'
import scenarios from '../../../tests/fixtures/slide-scenarios.json' with { type: 'json' }
import { columnsOfLog, holds, recordColumns } from './records.ts'

it('draws a follower with the start of the log, although a retried message came after a later one', () => {
  const scenario = scenarios.find(({ id }) => id === 'kafka-two-two') as Scenario
  const start = cueInstant(openRun(kafka, scenario), 0)
  const run = openRun(kafka, scenario, [
    { at: start, id: 'a', action: { type: 'lose-site', site: 'A' } },
    { at: start + 30 * SECOND, id: 'b', action: { type: 'restore-site', site: 'A' } },
    { at: start + 35 * SECOND, id: 'c', action: { type: 'cut', from: 'A', to: 'B' } },
  ])
  const { view } = frameAt<KafkaView>(run, start + 70 * SECOND)
  const { commandes } = recordColumns(view)
  expect(commandes.map(({ number }) => number)).toEqual([1, 2, 4, 3, 5, 6])
  const logs = view.brokers.flatMap(broker =>
    broker.replicas.map(replica =>
      columnsOfLog(commandes, broker, replica)
        .map(column => (holds(replica, column) ? '#' : '.'))
        .join(''),
    ),
  )
  expect(logs).toEqual(['###...', '###...', '######', '######'])
})
