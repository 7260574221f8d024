/** Reads the controllers' decisions from their metadata log, with Kafka's own `kafka-dump-log.sh`. */
import type { Cluster } from './cluster.ts'
import type { Distribution } from './distribution.ts'

const SEGMENT = `/data/__cluster_metadata-0/${'0'.repeat(20)}.log`

export interface PartitionState {
  /** Unix time, ms. */
  readonly at: number
  readonly topic: string
  readonly partition: number
  readonly replicas: string[]
  /** Empty without a leader. */
  readonly leader: string
  readonly isr: string[]
  readonly elr: string[]
}

export interface Metadata {
  readonly states: PartitionState[]
  readonly elections: { readonly at: number; readonly controller: string }[]
}

/** Merges the newest log of each cluster. */
export async function readMetadata(cluster: Cluster, kafka: Distribution, controllers: Cluster['machines']) {
  const tool = kafka.version < '4.3' ? 'kafka.tools' : 'org.apache.kafka.tools'
  const files = controllers.map(({ name }) => cluster.hosts[name].path(SEGMENT))
  const dump = await kafka.runTool(`${tool}.DumpLogSegments`, '--cluster-metadata-decoder', '--files', files.join())
  const logs = dump.split(/^Dumping /m).slice(1)
  const lastEpochOf = (log: string) => Number([...log.matchAll(/partitionLeaderEpoch: (\d+)/g)].at(-1)?.[1] ?? 0)
  const metadata: Metadata = { states: [], elections: [] }
  for (const name of new Set(controllers.map(controller => controller.cluster))) {
    const [newest] = logs
      .filter((_, i) => controllers[i].cluster === name)
      .sort((a, b) => lastEpochOf(b) - lastEpochOf(a) || b.length - a.length)
    parseLog(newest, id => cluster.machines[id - 1]?.name ?? '', metadata)
  }
  return metadata
}

function parseLog(log: string, nameOf: (id: number) => string, { states, elections }: Metadata): void {
  const topics = new Map<string, string>()
  for (const [, time, json] of log.matchAll(/^\| offset: \d+ CreateTime: (\d+) [^{\n]*(\{.*)$/gm)) {
    const { type, data, leaderId } = JSON.parse(json)
    const at = Number(time)
    if (leaderId !== undefined) elections.push({ at, controller: nameOf(leaderId) })
    if (type === 'TOPIC_RECORD') topics.set(data.topicId, data.name)
    if (type === 'CLEAR_ELR_RECORD') {
      const last = states.findLast(state => state.topic === data.topicName)
      if (last) states.push({ ...last, at, elr: [] })
    }
    if (type !== 'PARTITION_RECORD' && type !== 'PARTITION_CHANGE_RECORD') continue
    // A change lists only the fields that differ.
    const [topic, partition] = [topics.get(data.topicId)!, data.partitionId]
    const last = states.findLast(state => state.topic === topic && state.partition === partition)!
    states.push({
      at,
      topic,
      partition,
      replicas: data.replicas?.map(nameOf) ?? last.replicas,
      leader: data.leader === undefined ? last.leader : nameOf(data.leader),
      isr: data.isr?.map(nameOf) ?? last.isr,
      elr: data.eligibleLeaderReplicas?.map(nameOf) ?? last?.elr ?? [],
    })
  }
}
