/**
 * Groups the modules by what is used together. Left alone, the bundler writes a file for each combination of importers,
 * and a slide needs hundreds. This replaces Slidev's own groups, which need every module wrapped in a function, and
 * name a published file after the project's folder.
 */
import { posix } from 'node:path'
import type { Plugin, Rolldown } from 'vite'
import { worldNames } from '../../sim/run/worlds.ts'

type Modules = ReadonlySet<string>
type Graph = Pick<Rolldown.PluginContext, 'getModuleIds' | 'getModuleInfo'>

const SIMULATOR_ENTRY = /\/sim\/ui\/[\w-]+\.ts$/
/** Captures the names and the file of an import or a re-export. */
const NAMED_IMPORT = /(?:im|ex)port\s*\{([^}]*)\}\s*from\s*["'](.+?)["']/g
const SCRIPT_BEFORE_ANOTHER =
  /<script type="module" crossorigin [^>]*><\/script>\s*(?=<script type="module" crossorigin )/g

export function groupedChunks(): Plugin {
  let chunkNames = new Map<string, string>()
  return {
    name: 'deck:chunks',
    apply: 'build',
    buildEnd() {
      chunkNames = assignChunks(this)
    },
    // After a top-level `await`, Vite also gives a tag to each script that the entry imports. The deck expects one.
    transformIndexHtml: html => html.replaceAll(SCRIPT_BEFORE_ANOTHER, ''),
    outputOptions: options => ({
      ...options,
      strictExecutionOrder: false,
      codeSplitting: { groups: [{ name: id => chunkNames.get(id) ?? null, includeDependenciesRecursively: false }] },
    }),
  }
}

/**
 * A module goes to the first group that holds it. A group holds all that its modules import, so a chunk imports only
 * earlier ones, and there is no cycle. The bundler places the rest, such as each slide, panel and dialog.
 */
export function assignChunks(graph: Graph): Map<string, string> {
  const imports = new Map([...graph.getModuleIds()].map(id => [id, importsOf(id, graph)]))
  function usedBy(...fileEndings: string[]): Modules {
    const reached = new Set([...imports.keys()].filter(id => fileEndings.some(ending => id.endsWith(ending))))
    // The loop also visits the modules that it adds.
    for (const id of reached) for (const imported of imports.get(id) ?? []) reached.add(imported)
    return reached
  }
  const world = (name: string) => usedBy(`/sim/worlds/${name}/world.ts`)
  const scene = (name: string) => usedBy(`/components/scene/${name}/renderer.ts`)
  // `platform-etcd` imports two other worlds, and `noquorum` etcd's scene.
  const worlds = worldNames.filter(name => name !== 'platform-etcd')
  const scenes = worlds.filter(name => name !== 'noquorum')

  const entry = usedBy('index.html', '/setup/wording.ts')
  const layouts = usedBy(
    '/SlideWrapper.vue',
    '/layouts/scene.vue',
    '/layouts/default.vue',
    '/AskedTitle.vue',
    '/run/Run.vue',
  )
  const slides = usedBy('/pages/play.vue')
  const replay = usedBy('/ReplayPlayer.vue')
  const withoutPlayer = usedBy(
    '.md',
    '/pages/presenter.vue',
    '/SpeakerTools.vue',
    '/PresenterBar.vue',
    '/ReplayOffer.vue',
  )
  const run = usedBy('/SlideRun.vue')
  const stillCover = usedBy('/CoverPicture.vue', '/CoverVerdict.vue', '/Speakers.vue', '/StartChoices.vue')
  const cover = union(stillCover, usedBy('/LiveCluster.vue'))
  const picture = usedBy('/Picture.vue')
  const article = usedBy('/ArticlePage.vue')
  const lab = usedBy('/LabPage.vue', '/ArchitectureLab.vue')
  const audit = usedBy('/AuditPage.vue')
  /** What pages draw with. It needs no simulator, so that a still picture waits for none. */
  const kit = union(
    shared(...scenes.map(scene), union(replay, run, cover, article, lab)),
    shared(union(stillCover, picture), union(replay, run, lab)),
  )
  const workers = union(usedBy('-worker.ts'), ...worldNames.map(world))

  const groups: Record<string, Modules> = {
    // A worker cannot run a chunk that needs a page, so what workers use comes first.
    'helpers': shared(workers, union(entry, slides, layouts, kit, stillCover, picture)),
    'kernel': union(
      shared(workers, union(replay, run, cover, ...scenes.map(scene))),
      shared(union(...worlds.map(world)), lab),
      shared(...worlds.filter(name => name !== 'kafka').map(world)),
    ),
    'raft': shared(world('etcd'), world('kafka')),
    'etcd': shared(world('etcd'), world('platform-etcd')),
    'quorums': shared(workers, usedBy('/EightNames.vue')),
    'architecture': shared(workers, union(article, lab)),
    ...Object.fromEntries(worlds.map(name => [`world-${name}`, world(name)])),
    'index': entry,
    layouts,
    slides,
    kit,
    'common': shared(union(replay, run), union(cover, article, lab, audit)),
    ...Object.fromEntries(scenes.map(name => [`scene-${name}`, scene(name)])),
    'catalogue': shared(replay, union(run, withoutPlayer)),
    run,
    replay,
    picture,
    'comparison': shared(lab, union(article, audit)),
    lab,
    // The article needs all of these at once, and small files compress badly.
    'still-cover': stillCover,
    'summary': usedBy('/SummarySheets.vue'),
  }
  const chunkNames = new Map<string, string>()
  for (const [name, modules] of Object.entries(groups))
    for (const id of modules) if (!chunkNames.has(id)) chunkNames.set(id, name)
  return chunkNames
}

const union = (...sets: Modules[]): Modules => sets.reduce((all, set) => all.union(set), new Set())

/** What at least two of the sets hold. */
const shared = (...sets: Modules[]): Modules =>
  new Set([...union(...sets)].filter(id => sets.filter(set => set.has(id)).length > 1))

/** From an entry point of the simulator, the bundler keeps only the modules whose names are imported. */
function importsOf(id: string, graph: Graph): string[] {
  return (graph.getModuleInfo(id)?.importedIds ?? []).flatMap(imported => {
    if (!SIMULATOR_ENTRY.test(imported)) return imported
    const wanted = namedImportsOf(id, graph).filter(({ file }) => file === imported)
    if (wanted.length === 0) return imported
    return namedImportsOf(imported, graph)
      .filter(({ alias }) => wanted.some(({ name }) => name === alias))
      .map(({ file }) => file)
  })
}

function namedImportsOf(id: string, graph: Graph): { name: string; alias: string; file: string }[] {
  return [...(graph.getModuleInfo(id)?.code ?? '').matchAll(NAMED_IMPORT)].flatMap(([, names, path]) =>
    [...names.matchAll(/([\w$]+)(?: as ([\w$]+))?/g)].map(([, name, alias = name]) => ({
      name,
      alias,
      file: posix.join(posix.dirname(id), path),
    })),
  )
}
