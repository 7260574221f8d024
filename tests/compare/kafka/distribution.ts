/** Finds Kafka's jars, in `KAFKA_HOME` or through Maven, and builds the command lines that run them. */
import { execFile } from 'node:child_process'
import { createHash } from 'node:crypto'
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import process from 'node:process'
import { promisify } from 'node:util'
import { PROJECT_ROOT } from '../../../sim/catalogue/files.ts'
import { findPrograms } from '../programs.ts'

export const CLUSTER_ID = 'ZGV1eC1zaXRlcy1jaGVjaw'
/** Little CPU and memory per JVM, since dozens run at once. */
const JVM_FLAGS = ['-Xmx256m', '-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-XX:-UsePerfData']
const COPY_JARS = 'org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies'

export interface Distribution {
  readonly version: string
  /** Runs the main class that follows. */
  readonly java: readonly string[]
  /** What a host must see to run `java`. */
  readonly folders: readonly string[]
  /** A log directory as `kafka-storage.sh format` leaves it, for node 0. */
  readonly formattedFolder: string
  /** Runs a tool that needs no network, and returns its output. */
  runTool(...args: string[]): Promise<string>
}

const run = async ([program, ...args]: readonly string[]) =>
  (await promisify(execFile)(program, args, { maxBuffer: 1e8 })).stdout
const ownFile = (name: string) => join(import.meta.dirname, name)

export async function prepareDistribution(): Promise<Distribution> {
  const { JAVA_HOME, KAFKA_HOME } = process.env
  const { java, javac } = findPrograms(['java', 'javac'], JAVA_HOME && `${JAVA_HOME}/bin`, 'Install JDK 17 or later.')
  const key = createHash('sha256').update(`${java} ${KAFKA_HOME ?? readFileSync(ownFile('pom.xml'))}`)
  const cache = join(PROJECT_ROOT, 'node_modules/.cache/kafka', key.digest('hex').slice(0, 8))
  mkdirSync(cache, { recursive: true })
  const libs = resolve(KAFKA_HOME ?? cache, 'libs')
  if (!KAFKA_HOME && !existsSync(libs)) await downloadJars(libs)
  const version = existsSync(libs) && /kafka_2\.13-(\d+\.\d+\.\d+)\.jar/.exec(readdirSync(libs).join())?.[1]
  if (!version) throw new Error(`${libs} has no kafka_2.13 jar. KAFKA_HOME must be an unpacked Kafka release.`)
  cpSync(ownFile('log4j2.properties'), join(cache, 'log4j2.properties'))
  await run([javac, '-proc:none', '-cp', `${libs}/*`, '-d', cache, ownFile('Clients.java')])

  // A class-data archive shortens each start. `format` loads many of the classes that a server needs.
  const archive = join(cache, 'classes.jsa')
  const [formattedFolder, config] = [join(cache, 'formatted'), join(cache, 'format.properties')]
  writeFileSync(
    config,
    `process.roles=controller\nnode.id=0\ncontroller.quorum.voters=0@localhost:9093\nlisteners=CONTROLLER://:9093
controller.listener.names=CONTROLLER\nlog.dirs=${formattedFolder}`,
  )
  const jvm = [java, ...JVM_FLAGS, `-Dlog4j2.configurationFile=${cache}/log4j2.properties`]
  const format = ['kafka.tools.StorageTool', 'format', '--ignore-formatted', '-t', CLUSTER_ID, '-c', config]
  if (!existsSync(archive)) await run([...jvm, `-XX:ArchiveClassesAtExit=${archive}`, '-cp', `${libs}/*`, ...format])
  const command = [...jvm, `-XX:SharedArchiveFile=${archive}`, '-cp', `${libs}/*:${cache}`]
  // Debian keeps the JDK's configuration in /etc.
  const javaConfigs = readdirSync('/etc').flatMap(name => (name.startsWith('java') ? [`/etc/${name}`] : []))
  return {
    version,
    java: command,
    folders: [dirname(dirname(java)), ...javaConfigs, cache, libs],
    formattedFolder,
    runTool: (...args) => run([...command, ...args]),
  }
}

async function downloadJars(libs: string): Promise<void> {
  const { mvn } = findPrograms(['mvn'], undefined, 'Install Maven, or set KAFKA_HOME to an unpacked Kafka release.')
  console.log('Downloading Kafka with Maven.')
  await run([mvn, '-B', '-q', '-f', ownFile('pom.xml'), COPY_JARS, `-DoutputDirectory=${libs}.partial`]).catch(
    (error: { stdout: string }) => Promise.reject(new Error(`Maven failed:\n${error.stdout}`)),
  )
  renameSync(`${libs}.partial`, libs)
}
