/** Which files of `public/reglages` an architecture needs, and where it differs from the one they were written for. */
import {
  hasTwoSiteDatabase,
  hasVoteOnC,
  preferredSiteOf,
  type Architecture,
  type Remedy,
} from '../../../sim/ui/architecture.ts'
import { REMEDY_LABELS } from './wording.ts'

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

/** The database's file for these sites and this storage, and the remedy that applies it. */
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
      controlPlanes[0] === controlPlanes[1] &&
        'Aucun de vos sites n’a la majorité d’etcd\u00A0: donnez-la d’abord à A.',
      controlPlanes[0] < controlPlanes[1] && 'Votre majorité est sur B\u00A0: c’est là qu’il faut garder le primaire.',
    ],
    'base-bascule-vm.yaml': [
      !remedies.includes('failoverDelay') && 'Retirez failoverDelay\u00A0: vous n’avez pas coché ce délai.',
      witness === 'C'
        ? `Dans le stockage, faites de ${preferredSiteOf(architecture)} le site préféré.`
        : `Ce fichier suppose un témoin sur un troisième site. Le vôtre est sur ${witness}\u00A0: perdre ${witness} arrête tout.`,
    ],
  }
  return (byFile[file] ?? []).filter(text => text !== false)
}
