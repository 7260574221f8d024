/**
 * Runs the Kafka blocks of the summary sheet as printed, on three sites with dedicated controllers. The broker that
 * coordinates a consumer group is first cut off from the other brokers, which lets it confirm records alone if the
 * minimum ISR is 1. Then its site is destroyed.
 */
import assert from 'node:assert/strict'
import { setTimeout as sleep } from 'node:timers/promises'
import { readSnippets } from '../summary/snippets.ts'
import { shellQuote } from '../hosts/namespaces.ts'
import type { SummaryRun } from '../summary/record.ts'
import { Cluster } from './cluster.ts'
import type { Distribution } from './distribution.ts'
import { readMetadata } from './metadata-log.ts'

const SITES = ['A', 'B', 'C']
const TOPIC = 'commandes'
const DESCRIPTION = {
  sites: [...SITES, 'Clients'].map(name => ({ name })),
  links: [],
  controllers: SITES.map((site, i) => ({ name: `k${i + 1}`, site })),
  brokers: SITES.map((site, i) => ({ name: `b${i + 1}`, site })),
  topics: [{ name: TOPIC }],
  producers: [],
  consumers: [],
}
/** The scripts of a release only start these classes. */
const TOOLS = {
  'kafka-configs.sh': 'kafka.admin.ConfigCommand',
  'kafka-topics.sh': 'org.apache.kafka.tools.TopicCommand',
  'kafka-consumer-groups.sh': 'org.apache.kafka.tools.consumer.group.ConsumerGroupCommand',
}
/** As in the `broker.properties` that comes with Kafka. */
const SHIPPED =
  'offsets.topic.replication.factor=1\ntransaction.state.log.replication.factor=1\ntransaction.state.log.min.isr=1'
/** The usual advice, which the sheet warns against. It shows that this check can fail. */
const BROKER_FILE_ONLY = {
  broker: 'broker.rack=A\ndefault.replication.factor=3\nmin.insync.replicas=2\nunclean.leader.election.enable=false',
  commands: `kafka-topics.sh --bootstrap-server b1:9092 --create --topic ${TOPIC} --partitions 3 --replication-factor 3
kafka-topics.sh --bootstrap-server b1:9092 --describe`,
}

/** @throws Error unless the sheet's blocks survive the loss of a site, and the broker file alone does not */
export async function checkSheet(kafka: Distribution): Promise<SummaryRun> {
  const blocks = readSnippets('kafka', ['broker', 'commands'])
  const [sheet, brokerFileOnly] = await Promise.all([blocks, BROKER_FILE_ONLY].map(setup => loseSite(kafka, setup)))
  const findings = { sheet, brokerFileOnly }
  console.log(`The sheet on Kafka ${kafka.version}: ${JSON.stringify(findings)}`)
  assert.ok(sheet.minIsr === 2 && sheet.lost === 0, 'With the sheet’s settings, confirmed records are not safe.')
  assert.ok(sheet.committedAfter > 0 && sheet.unread === 0, 'With the sheet’s settings, the clients do not go on.')
  assert.ok(brokerFileOnly.lost > 0 && brokerFileOnly.committedAfter === 0, 'The broker file alone is now enough.')
  const named = { 'kafka-broker': blocks.broker, 'kafka-commands': blocks.commands }
  return { versions: { kafka: kafka.version }, findings, blocks: named }
}

async function loseSite(kafka: Distribution, setup: typeof BROKER_FILE_ONLY) {
  const cluster = await Cluster.open(DESCRIPTION, kafka)
  try {
    await cluster.start(({ site }) => `${SHIPPED}\n${setup.broker.replace('rack=A', `rack=${site}`)}`)
    const { b1 } = cluster.hosts
    for (const [name, tool] of Object.entries(TOOLS))
      b1.write(`/opt/scripts/${name}`, `#!/bin/sh\nexec ${kafka.java.map(shellQuote).join(' ')} ${tool} "$@"`, 0o755)
    const minIsr = Number(/min\.insync\.replicas=(\d)/.exec(await b1.run(setup.commands))?.[1])
    await cluster.ask('Clients', 'producer', TOPIC, { ':name': 'shop' })
    await cluster.ask('Clients', 'consumer', TOPIC, {
      ':name': 'reader',
      'group.id': 'g',
      'auto.offset.reset': 'earliest',
    })
    let sentCount = 0
    const sendFor = async (seconds: number) => {
      for (const end = sentCount + seconds; sentCount < end; await sleep(1_000))
        await cluster.ask('Clients', 'send', TOPIC, { ':name': 'shop', ':id': sentCount++, ':size': 100 })
    }
    await sendFor(20)
    const group = await b1.run('kafka-consumer-groups.sh --bootstrap-server b1:9092 --describe --group g --state')
    const coordinator = cluster.machines[Number(/\((\d+)\)/.exec(group)![1]) - 1]
    for (const { name } of DESCRIPTION.brokers)
      if (name !== coordinator.name) await cluster.applyFault({ type: 'cut', from: coordinator.name, to: name })
    await sendFor(60)
    await cluster.applyFault({ type: 'burn-site', site: coordinator.site })
    const firstAfter = sentCount
    await sendFor(100)

    const idsOf = (detail: string) => cluster.events.filter(event => event.detail === detail).map(({ value }) => value)
    const [confirmed, read] = [idsOf('OK'), idsOf('reader')]
    const survivors = DESCRIPTION.brokers.filter(({ name }) => name !== coordinator.name)
    const kept = survivors.flatMap(({ name }) => SITES.flatMap((_, i) => cluster.recordsOn(name, TOPIC, i)))
    const { states } = await readMetadata(cluster, kafka, DESCRIPTION.controllers)
    return {
      minIsr,
      offsetReplicas: states.find(({ topic }) => topic === '__consumer_offsets')!.replicas.length,
      sent: sentCount,
      confirmed: confirmed.length,
      lost: confirmed.filter(id => !kept.includes(id)).length,
      unread: confirmed.filter(id => !read.includes(id)).length,
      confirmedAfter: confirmed.filter(id => id >= firstAfter).length,
      committedAfter: idsOf('group').filter(id => id >= firstAfter).length,
    }
  } finally {
    cluster.close()
  }
}
