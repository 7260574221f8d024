/** Finds the scripts and style sheets that a page needs, so that its HTML can ask for them without waiting. */
import { memoize } from 'es-toolkit'
import type { Rolldown } from 'vite'
import type { SitePage } from '../../../core/site-pages.ts'
import type { SourceSlide } from '../../deck/deck.ts'
import { chunksWith, ENTRY_MODULE, withDependencies } from '../talk-files.ts'

/** A page's modules, by the ends of their file names. Its HTML gets the addresses of their scripts in the same form. */
export interface Needs {
  start: string[]
  /** Loaded next. */
  picture?: string[]
  /** Loaded with the picture, by the lab's worker. */
  worker?: string[]
}

const SCOPE_ID = /data-v-[\da-f]{8}/g

const worldFile = (world: string) => `/sim/worlds/${world}/world.ts`
/** `platform-etcd` has the platform's scene. */
const sceneFile = (world: string) => `/components/scene/${world.replace('-etcd', '')}/renderer.ts`
const COVER_FILES = ['/LiveCluster.vue', worldFile('etcd')]

export const PAGE_NEEDS: Partial<Record<SitePage, Needs>> = {
  'lire': { start: ['/CoverFirst.vue', ...COVER_FILES] },
  'fiche': { start: ['/SummaryDocument.vue'] },
  'labo': {
    start: ['/LabPage.vue'],
    picture: [sceneFile('platform')],
    worker: ['/failure-worker.ts', worldFile('platform-etcd')],
  },
  'chez-vous': { start: ['/AuditPage.vue'] },
}

export function needsOfSlide({ frontmatter, scenarios }: SourceSlide, no: number): Needs {
  const worlds = [scenarios?.scenario, scenarios?.beside].flatMap(scenario => scenario?.world ?? [])
  const run = frontmatter.layout === 'cover' ? COVER_FILES : [...worlds.map(worldFile), ...worlds.map(sceneFile)]
  return { start: ['/pages/play.vue'], picture: [`__slidev_${no}.md`, '/ReplayPlayer.vue', ...run] }
}

export function createFileFinder(bundle: Rolldown.OutputBundle, base: string) {
  const chunks = Object.values(bundle).filter(file => file.type === 'chunk')
  const chunkByScope = new Map(chunks.flatMap(chunk => (chunk.code.match(SCOPE_ID) ?? []).map(id => [id, chunk])))
  const chunksEndingIn = memoize((ending: string) => chunksWith([ending], bundle))

  /** Each chunk follows those that it imports. */
  function chunksOf(fileEndings: readonly string[] = [], html = ''): Rolldown.OutputChunk[] {
    const drawn = [...new Set(html.match(SCOPE_ID))].flatMap(id => chunkByScope.get(id) ?? [])
    return withDependencies([...fileEndings.flatMap(ending => chunksEndingIn(ending)), ...drawn], bundle)
  }
  const urlsOf = (files: Rolldown.OutputChunk[]) =>
    files.toSorted((a, b) => b.code.length - a.code.length).map(({ fileName }) => base + fileName)

  /** @param snapshotHtml its scoped styles name the components that drew it, such as a panel loaded on demand */
  return function filesOf({ needs, module }: { needs?: Needs; module?: string }, snapshotHtml = '') {
    const start = chunksOf([ENTRY_MODULE, ...(needs?.start ?? [])])
    const picture = chunksOf(needs?.picture, snapshotHtml).filter(chunk => !start.includes(chunk))
    const styled = [...start, ...picture, ...chunksOf(module ? [module] : [])]
    return {
      scripts: { start: urlsOf(start), picture: urlsOf(picture), worker: urlsOf(chunksOf(needs?.worker)) },
      styles: [...new Set(styled.flatMap(({ viteMetadata }) => [...(viteMetadata?.importedCss ?? [])]))],
    }
  }
}
