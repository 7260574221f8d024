/** The numbered steps of a recovery, as `help` prints them, with the names of the current state. */
import { isOpenBothWays, siteNameOf } from '../../../kernel/network.ts'
import { clusterKeyOf } from '../member/answer.ts'
import { DEFAULT_FOLDER } from '../member/folders.ts'
import { listedName, memberListOf } from '../member/membership.ts'
import { newMachineNames } from '../member/new-machine.ts'
import { isOnLostSite } from '../member/site-power.ts'
import type { MemberEntry } from '../member/types.ts'
import { hexId } from '../operator/ids.ts'
import {
  addLearnerCommand,
  copyCommand,
  etcdctl,
  forceCommand,
  restoreCommand,
  saveCommand,
  startCommand,
  stopCommand,
  type Peer,
} from '../operator/recovery-commands.ts'
import { quoteWord } from '../operator/words.ts'
import type { Client, EtcdState, Member } from '../state.ts'
import { findRestoredFolder, isGone, isReachable, isServing, latestBackupFile } from './recovery-state.ts'

const TARGET_MEMBER_COUNT = 3
const SURVIVOR_FILE = 'survivant.db'
const WAIT_FOR_START = 'sleep 3'
/** etcd refuses a change of members until they have been connected for 5 s. */
const WAIT_FOR_HEALTH = 'sleep 5'
const GROWTH_TITLE = '# 4. Revenir à trois membres, un par un.'
const NO_MACHINE_LEFT = '# Cette simulation ne peut pas avoir plus de machines.'

export const listText = (names: readonly string[]) =>
  names.length > 1 ? `${names.slice(0, -1).join(', ')} et ${names.at(-1)}` : names.join()

/** From step 1 to the first member added. */
export function restoreLines(state: EtcdState, operator: Client, survivor?: Member): string[] {
  const running = runningMachines(state, operator)
  const restored = findRestoredFolder(state, operator, survivor)
  if (restored)
    return [
      `# 3. La restauration est faite : démarrer ${restored.machine.name} dessus.`,
      ...running.map(({ name }) => stopCommand(name)),
      ...firstMemberLines(state, operator, restored.machine.name, restored.folder),
    ]
  const backupFile = latestBackupFile(state)
  if (!survivor && backupFile === undefined)
    return [
      '# Ni survivant ni sauvegarde à portée : il n’y a rien à restaurer.',
      '# Rétablissez ce qui est perdu, ou revenez avant la panne, puis retapez help.',
    ]
  const member = survivor && isOnSiteOf(state, operator, survivor) ? survivor.name : nextMachine(state, operator, [])
  if (member === undefined) return [NO_MACHINE_LEFT]
  const folder = freeFolder(state, member, 'reprise')
  const file = survivor ? SURVIVOR_FILE : quoteWord(backupFile!)
  const { version } = state.settings
  return [
    ...shutdownLines(state, operator),
    ...(survivor
      ? survivorLines(state, survivor, running)
      : [
          `# 2. Aucun survivant : prendre la sauvegarde, ${backupFile}. Tout ce qui l’a suivie est perdu.`,
          ...running.map(({ name }) => stopCommand(name)),
        ]),
    state.rules.bumpRevision
      ? '# 3. Restaurer en avançant la révision, pour que Kubernetes relise tout.'
      : `# 3. Restaurer. etcd ${version} ne sait pas avancer la révision : il faudra redémarrer tout ce qui le lit.`,
    '# Ces commandes agissent sur la machine que nomme --name.',
    restoreCommand(version, { member, file, folder, token: `reprise-${state.clusters.length}` }),
    ...firstMemberLines(state, operator, member, folder),
  ]
}

/** Steps 4 and 5, on the new cluster of `reference`. */
export function growthLines(state: EtcdState, operator: Client, reference: Member): string[] {
  const { members: entries } = reference.membership
  const isCurrent = ({ data }: Member) =>
    data?.lineage === reference.data!.lineage && entries.some(({ raftId }) => raftId === data.raftId)
  const voters = state.members.filter(m => isCurrent(m) && entries.some(e => e.machineId === m.id && !e.learner))
  const contact = voters.find(m => isServing(m) && isOnSiteOf(state, operator, m)) ?? reference
  if (!isOnSiteOf(state, operator, contact))
    return [`# La reprise se fait sur ${siteNameOf(state.network, contact.id - 1)} : prenez la console de ce site.`]
  const strangers = runningMachines(state, operator).filter(member => !isCurrent(member))
  const stops = strangers.length === 0 ? [] : ['# Arrêter ce qui n’est pas du nouveau cluster.']
  stops.push(...strangers.map(({ name }) => stopCommand(name)), ...unreachableLines(state, operator, isCurrent))
  const ending = formerLines(
    state,
    member => !entries.some(entry => entry.machineId === member.id && !isGone(state, entry)),
  )
  const change = (verb: string, { raftId }: MemberEntry) =>
    etcdctl(contact.name, `member ${verb} ${hexId(raftId, clusterKeyOf(state, reference))}`)

  const repairs = restartLines(state, operator, reference)
  if (repairs.length > 0) return [...stops, GROWTH_TITLE, ...repairs, WAIT_FOR_START, ...ending, 'help']
  const gone = entries.find(entry => isGone(state, entry))
  if (gone) {
    const reason = `# ${listedName(state, gone)} ne répondra pas : le retirer.`
    return [...stops, GROWTH_TITLE, reason, change('remove', gone), ...ending, 'help']
  }
  const steps = entries
    .filter(({ learner }) => learner)
    .flatMap(entry => [
      `# Donner sa voix à ${listedName(state, entry)}, une fois à jour.`,
      WAIT_FOR_START,
      change('promote', entry),
    ])
  if (entries.length < TARGET_MEMBER_COUNT)
    steps.push(...learnerLines(state, operator, contact.name, memberListOf(state, reference)))
  if (steps.length > 0) return [...stops, GROWTH_TITLE, ...steps, ...ending, 'help']
  return [
    ...stops,
    `# La reprise est finie : ${listText(voters.map(({ name }) => name))} votent. Pour le vérifier :`,
    etcdctl(contact.name, 'endpoint health --cluster'),
    ...ending,
  ]
}

/** Starts the members of the cluster of `reference` that are stopped, or were added and never ran. */
export function restartLines(state: EtcdState, operator: Client, reference: Member): string[] {
  const peers = memberListOf(state, reference)
  return reference.membership.members.flatMap(entry => {
    const machine = state.members[entry.machineId - 1]
    if (isGone(state, entry) || !isReachable(state, operator, machine)) return []
    const { name, node, data, pausedAt } = machine
    if (data?.raftId !== entry.raftId) return [startCommand(name, freeFolder(state, name, 'reprise'), peers)]
    if (node !== null && pausedAt < 0) return []
    return [...(node === null ? [] : [stopCommand(name)]), startCommand(name, quoteWord(machine.folder), peers)]
  })
}

function shutdownLines(state: EtcdState, operator: Client): string[] {
  const lostMachines = state.members.filter(({ id }) => isOnLostSite(state, id - 1))
  const sites = listText([...new Set(lostMachines.map(({ id }) => siteNameOf(state.network, id - 1)))])
  return [
    sites === ''
      ? '# 1. Éteindre pour de bon les membres perdus, sinon il y aura deux clusters.'
      : `# 1. Éteindre ${sites} pour de bon : ne rallumez rien, sinon il y aura deux clusters.`,
    ...unreachableLines(state, operator),
  ]
}

/** Only a member of the new cluster may be reconnected. Any other must stop where it is. */
function unreachableLines(state: EtcdState, operator: Client, isCurrent = (_: Member) => false): string[] {
  function instructionFor(member: Member): string {
    if (isCurrent(member)) return 'rétablissez le lien'
    if (isOnSiteOf(state, operator, member)) return 'arrêtez la machine, sans rétablir le lien'
    return `éteignez le site ${siteNameOf(state.network, member.id - 1)}, sans rétablir le lien`
  }
  const unreachable = state.members.filter(member => member.node !== null && !isReachable(state, operator, member))
  return [...new Set(unreachable.map(instructionFor))].map(instruction => {
    const names = unreachable.filter(member => instructionFor(member) === instruction).map(({ name }) => name)
    return `# ${listText(names)} ${names.length > 1 ? 'tournent' : 'tourne'} encore, hors de portée : ${instruction}.`
  })
}

/** A survivor that answers gives its snapshot without a quorum. Any other must first run alone, to apply its log. */
function survivorLines(state: EtcdState, survivor: Member, running: readonly Member[]): string[] {
  const { name, store, hasOtherClientPort } = survivor
  const title = `# 2. Prendre le survivant le plus avancé : ${name}. Ce qu’il n’a pas reçu est perdu.`
  const stops = running.map(member => stopCommand(member.name))
  const saved = state.backups[state.files.get(SURVIVOR_FILE) ?? -1]
  if (saved?.member === name && saved.revision === store.revision)
    return [title, `# Ses données sont déjà dans ${SURVIVOR_FILE}.`, ...stops]
  if (isServing(survivor)) return [title, saveCommand(name, SURVIVOR_FILE, { isPrivate: hasOtherClientPort }), ...stops]
  const copy = freeFolder(state, name, 'copie', `${DEFAULT_FOLDER}-copie`)
  return [
    title,
    '# Il ne répond pas : copier ses données, puis le relancer seul sur la copie, avec un port que ses clients ignorent.',
    ...stops,
    copyCommand(name, quoteWord(survivor.folder), copy),
    forceCommand(name, copy),
    WAIT_FOR_START,
    saveCommand(name, SURVIVOR_FILE, { isPrivate: true }),
    stopCommand(name),
  ]
}

function firstMemberLines(state: EtcdState, operator: Client, name: string, folder: string): string[] {
  const second = nextMachine(state, operator, [name])
  return [
    startCommand(name, quoteWord(folder), [{ name }]),
    GROWTH_TITLE,
    ...learnerLines(state, operator, name, [{ name }]),
    ...formerLines(state, member => member.name !== name && member.name !== second),
    'help',
  ]
}

function learnerLines(state: EtcdState, operator: Client, contact: string, peers: readonly Peer[]): string[] {
  const name = nextMachine(
    state,
    operator,
    peers.map(peer => peer.name),
  )
  if (name === undefined) return [NO_MACHINE_LEFT]
  return [
    `# ${name} entre sans voix, sur ${operator.description.site}, et copie les données. help donnera la suite.`,
    WAIT_FOR_HEALTH,
    addLearnerCommand(contact, name),
    startCommand(name, freeFolder(state, name, 'reprise'), [...peers, { name }]),
  ]
}

function formerLines(state: EtcdState, isLeftOut: (member: Member) => boolean): string[] {
  const names = state.members.filter(member => member.data !== null && isLeftOut(member)).map(({ name }) => name)
  return [`# 5. Ne jamais reconnecter les anciens membres${names.length > 0 ? ` : ${listText(names)}` : ''}.`]
}

const runningMachines = (state: EtcdState, operator: Client) =>
  state.members.filter(member => member.node !== null && isReachable(state, operator, member))

const isOnSiteOf = ({ network }: EtcdState, { description }: Client, { id }: Member) =>
  siteNameOf(network, id - 1) === description.site

/** A machine of the operator's site that reaches the members, or else a new one. Undefined if there is no room. */
function nextMachine(state: EtcdState, operator: Client, memberNames: readonly string[]): string | undefined {
  const members = state.members.filter(({ name }) => memberNames.includes(name))
  const usable = state.members.filter(
    machine =>
      isOnSiteOf(state, operator, machine) &&
      members.every(({ id }) => isOpenBothWays(state.network, machine.id - 1, id - 1)),
  )
  return [...usable.map(({ name }) => name), ...newMachineNames(state)].find(name => !memberNames.includes(name))
}

/** No data is erased: a machine that has some gets another folder. */
function freeFolder({ members }: EtcdState, name: string, suffix: string, preferred = DEFAULT_FOLDER): string {
  const machine = members.find(member => member.name === name)
  const isTaken = (folder: string) =>
    machine !== undefined && (machine.otherFolders.has(folder) || (machine.data !== null && machine.folder === folder))
  let folder = preferred
  for (let n = 1; isTaken(folder); n++) folder = `${DEFAULT_FOLDER}-${suffix}${n > 1 ? `-${n}` : ''}`
  return folder
}
