/** What each drawing that a scenario can name needs in order to be drawn. */
import type { PlatformDescription } from './description.ts'

/** Returns a French message if the cluster lacks what its named drawing shows, or null. */
export function validateDrawing(description: PlatformDescription): string | null {
  const missing = missingPartOf(description)
  return missing && `« settings.drawing » vaut « ${description.settings!.drawing} », qui demande ${missing}`
}

function missingPartOf({
  settings,
  sites,
  hosts,
  vms,
  storage,
  service,
  entryPoint,
  workloads = [],
}: PlatformDescription): string | null {
  switch (settings?.drawing) {
    case 'requests':
      if (service?.workload === undefined) return '« service.workload »'
      return entryPoint && !entryPoint.sites.includes(sites[2]?.name) ? null : '« entryPoint », hors du troisième site'
    case 'entry-point':
      if (service === undefined) return '« service »'
      return entryPoint && entryPoint.sites.length > 1 ? null : '« entryPoint », sur deux sites'
    case 'storage':
      if (hosts.some(({ site }) => site === storage?.witness)) return 'un témoin sur un site sans hôte'
      return vms.every(({ disk }) => disk === 'stretched') ? null : 'un disque « stretched » pour chaque VM'
    case 'spread':
      if (workloads.length !== 1) return 'une seule application'
      if (vms.some(({ disk }) => disk === 'stretched')) return 'des VM sans disque « stretched »'
      return workloads[0].spread || workloads[0].topologySpreadConstraints?.length
        ? null
        : 'une contrainte de répartition'
    default:
      return null
  }
}
