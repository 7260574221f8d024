/** Which files of `public/reglages` an architecture needs, and where it differs from the one they were written for. */
import {
  hasTwoSiteDatabase,
  hasVoteOnC,
  preferredSiteOf,
  type Architecture,
  type Remedy,
} from '../../../sim/ui/architecture.ts'
import { REMEDY_LABELS } from './wording.ts'

const DATABASE_FILES = ['base-deux-sites.yaml', 'base-bascule-vm.yaml', 'base-trois-zones.yaml']

const REMEDIES_BY_FILE: Record<string, readonly Remedy[]> = {
  'boutique.yaml': ['sameZone'],
  'base-trois-zones.yaml': ['synchronous'],
  'keepalived.conf': ['releaseVip'],
  'haproxy.cfg': ['releaseVip'],
  'base-bascule-vm.yaml': ['stretchedWorkers', 'failoverDelay'],
}

/** What a file does for this architecture. Empty if the ticked remedies do not need it. */
export function purposesOf(file: string, architecture: Architecture): string[] {
  if (file === 'base-deux-sites.yaml') return hasTwoSiteDatabase(architecture) ? ['La base, sur deux sites'] : []
  return architecture.remedies
    .filter(remedy => REMEDIES_BY_FILE[file]?.includes(remedy))
    .map(each => REMEDY_LABELS[each])
}

/** The database's file that the ticked remedies apply; undefined if the database keeps its defaults. */
export const appliedDatabaseFileOf = (architecture: Architecture) =>
  DATABASE_FILES.find(file => purposesOf(file, architecture).length > 0)

/** The database's file that was written for these sites and this storage, and the remedy that applies it. */
export function databaseFileOf(architecture: Architecture): { name: string; remedy: Remedy } {
  if (hasVoteOnC(architecture) && !architecture.remedies.includes('stretchedWorkers'))
    return { name: 'base-trois-zones.yaml', remedy: 'synchronous' }
  if (architecture.witness !== null) return { name: 'base-bascule-vm.yaml', remedy: 'stretchedWorkers' }
  return { name: 'base-deux-sites.yaml', remedy: 'sameZone' }
}

export const hrefOfFile = (name: string) => `${import.meta.env.BASE_URL}reglages/${name}`

/** What to change in a file, or around it, to get what the lab simulates. */
export function adaptationsOf(file: string, architecture: Architecture): string[] {
  const { controlPlanes, entryPoint, entrySite, remedies, witness } = architecture
  const count = controlPlanes[0] + controlPlanes[1] + controlPlanes[2]
  const intended = databaseFileOf(architecture)
  // The files call A the side that has etcd's majority, and their commands bring the primary there.
  const majorityOnB =
    preferredSiteOf(architecture) === 'B' &&
    'Lien coupé, c’est B qui garde la majorité d’etcd\u00A0: le primaire doit y vivre. Dans ce fichier, échangez donc A et B.'
  const byFile: Record<string, (string | false)[]> = {
    'boutique.yaml': [
      entryPoint !== 'vip' && 'Vous n’avez pas de VIP\u00A0: ignorez le renvoi à keepalived.conf.',
      !remedies.includes('releaseVip') && 'Un load balancer ne doit envoyer les clients qu’aux workers de son site.',
    ],
    'keepalived.conf': [
      entrySite === 'B' && 'Vos clients entrent par B\u00A0: échangez les priorités de lb-a et de lb-b.',
    ],
    'haproxy.cfg': [
      count !== 3 && `Pour l’API, il faut une ligne «\u00A0server\u00A0» par control plane, soit ${count}.`,
    ],
    'base-deux-sites.yaml': [
      intended.name !== file &&
        `Ce fichier est écrit pour deux sites, sans bascule des VM, et promouvoir son réplica peut perdre des achats. Préférez ${intended.name}\u00A0: cochez «\u00A0${REMEDY_LABELS[intended.remedy]}\u00A0».`,
      intended.name === file &&
        controlPlanes[0] === controlPlanes[1] &&
        'Aucun de vos sites n’a la majorité d’etcd\u00A0: donnez-la d’abord à celui du primaire.',
      majorityOnB,
    ],
    'base-trois-zones.yaml': [majorityOnB],
    'base-bascule-vm.yaml': [
      !remedies.includes('failoverDelay') && 'Retirez failoverDelay\u00A0: vous n’avez pas coché ce délai.',
      witness === 'C'
        ? `Dans le stockage, faites de ${preferredSiteOf(architecture)} le site préféré.`
        : `Ce fichier suppose un témoin sur un troisième site. Le vôtre est sur ${witness}\u00A0: perdre ${witness} arrête tout.`,
      majorityOnB,
    ],
  }
  return (byFile[file] ?? []).filter(text => text !== false)
}

/** What the cards simulate for the database, and what in the ticked remedies makes a recovery longer. */
export function simulatedText(architecture: Architecture): string {
  const file = appliedDatabaseFileOf(architecture)
  const sentences = [
    `Base simulée\u00A0: CloudNativePG\u00A0${file ? `1.31, avec ${file}` : '1.30, sans réglage'}.`,
    file !== undefined && file !== 'base-trois-zones.yaml' && 'Son bail, plus long, retarde une bascule.',
    architecture.remedies.includes('releaseVip') && 'Une VIP lâchée met quelques secondes à revenir.',
  ]
  return sentences.filter(Boolean).join(' ')
}
