/**
 * What each part of the project may import. A path that ends with a slash is a folder.
 *
 * pages → components → composables → core → sim/ui → sim/run → sim/kernel.
 */
import { worldNames } from '../../sim/run/worlds.ts'
import { FEATURES } from '../deck/modules/features.ts'

/** A layer may always import its own files. */
export interface Layer {
  imports: string[]
  /** Allowed with `import type` only. */
  types?: string[]
  /** Allowed with `import()` only. */
  lazy?: string[]
  packages: RegExp
}

const NONE = /^$/
const VALIBOT = /^valibot$/
const NO_VUE_OR_NODE = /^(?!vue|@vue|@slidev\/|node:)/
/** Slidev's client is reached through `composables/slidev.ts`. */
export const NO_SLIDEV_CLIENT = /^(?!@slidev\/client)/
export const ANY = /^/

/** platform-etcd is the adapter between two worlds, and has its own layer. */
const WORLDS = worldNames.filter(id => id !== 'platform-etcd')
const ENGINE = ['sim/run/', 'sim/kernel/']
const SHARED = ['composables/', 'core/']

/** The stages of the audit. Each may import those before it. The files at the top of `sim/audit/` run them. */
const AUDIT_STAGES = [
  'model',
  'guesses',
  'text',
  'products',
  'input',
  'workloads',
  'graph',
  'simulation',
  'facts',
  'rules',
  'wording',
].map(name => `sim/audit/${name}/`)

const each = (paths: string[], layerOf: (index: number) => Layer) =>
  Object.fromEntries(paths.map((path, i) => [path, layerOf(i)]))

/** A file belongs to the longest path that it starts with. */
export const LAYERS: Record<string, Layer> = {
  'sim/': { imports: [], packages: NO_VUE_OR_NODE },
  'sim/cli.ts': { imports: ['sim/', 'package.json'], packages: /^(?!vue|@vue|@slidev\/)/ },
  'sim/raft/': { imports: [], packages: NONE },
  'sim/kernel/': { imports: [], packages: /^(?:valibot|damerau-levenshtein)$/ },
  'sim/topology/': { imports: ['sim/kernel/'], packages: VALIBOT },
  // Worlds do not know each other.
  ...each(
    WORLDS.map(world => `sim/worlds/${world}/`),
    () => ({ imports: ['sim/topology/', 'sim/raft/', 'sim/kernel/'], packages: VALIBOT }),
  ),
  'sim/worlds/platform-etcd/': {
    imports: ['sim/worlds/platform/', 'sim/worlds/etcd/', 'sim/raft/', 'sim/kernel/'],
    packages: NONE,
  },
  'sim/run/': { imports: ['sim/kernel/'], packages: NO_VUE_OR_NODE },
  // A slide downloads only its own world, and few visitors need the archive.
  'sim/run/worlds.ts': {
    imports: ENGINE,
    types: ['sim/'],
    lazy: worldNames.map(world => `sim/worlds/${world}/world.ts`),
    packages: NO_VUE_OR_NODE,
  },
  'sim/formats/revisions.ts': {
    imports: ['sim/formats/', ...ENGINE],
    lazy: ['sim/catalogue/revisions.json'],
    packages: NONE,
  },
  'sim/formats/': { imports: ENGINE, packages: NO_VUE_OR_NODE },
  'sim/catalogue/': {
    imports: ['sim/formats/', ...ENGINE, 'sim/worlds/platform/description.ts'],
    types: ['sim/'],
    packages: /^node:|^valibot$/,
  },
  'sim/check/': { imports: ['sim/kernel/'], types: ['sim/run/'], packages: NO_VUE_OR_NODE },
  'sim/study/': {
    imports: ['sim/worlds/etcd/', 'sim/worlds/elasticsearch/', 'sim/raft/', 'sim/kernel/', 'sim/check/'],
    packages: NONE,
  },
  ...each(AUDIT_STAGES, i => ({
    imports: [...AUDIT_STAGES.slice(0, i), 'sim/worlds/platform/', 'sim/formats/', 'sim/kernel/'],
    packages: NO_VUE_OR_NODE,
  })),

  // Both the build and the page run it.
  'core/': { imports: ['sim/ui/'], types: ['composables/slidev.ts'], packages: NO_VUE_OR_NODE },
  'composables/': { imports: ['core/'], packages: NO_SLIDEV_CLIENT },
  'composables/slidev.ts': { imports: SHARED, packages: ANY },
  // A speaker's own components.
  'components/': { imports: [...SHARED, 'sim/ui/'], packages: NO_SLIDEV_CLIENT },
  ...each(FEATURES, i => ({ imports: [...FEATURES.slice(0, i), ...SHARED, 'sim/ui/'], packages: NO_SLIDEV_CLIENT })),
  // A scene draws the view that it is given, and runs nothing.
  'components/scene/': {
    imports: [...SHARED, ...['numbers', ...WORLDS].map(name => `sim/ui/${name}.ts`)],
    types: ['sim/ui/'],
    packages: NO_SLIDEV_CLIENT,
  },
  // A slide downloads only its own renderer.
  'components/player/worlds.ts': {
    imports: ['components/player/'],
    types: ['sim/ui/run.ts', 'components/scene/renderer.ts'],
    lazy: ['components/scene/'],
    packages: /^vue$/,
  },
  'layouts/': { imports: ['components/', ...SHARED], types: ['sim/ui/'], packages: NO_SLIDEV_CLIENT },
  'setup/': { imports: ['components/', ...SHARED, 'styles/'], types: ['sim/ui/'], packages: ANY },

  // These run in Node: what they share with the page is in core.
  'scripts/': { imports: ['core/', 'sim/', 'setup/', 'package.json'], packages: NO_SLIDEV_CLIENT },
  // The build runs the editorial checks, and both read the deck.
  'scripts/editorial/': { imports: ['scripts/deck/', 'scripts/main.ts', 'core/', 'sim/'], packages: NO_SLIDEV_CLIENT },
  'scripts/deck/': { imports: ['core/', 'sim/', 'package.json'], packages: NO_SLIDEV_CLIENT },
  'scripts/bin/': { imports: ['lib/'], packages: NO_SLIDEV_CLIENT },
  'setup/preparser.ts': { imports: ['scripts/', 'core/'], packages: ANY },
  'setup/vite-plugins.ts': { imports: ['scripts/', 'core/'], packages: ANY },
}

/** Imports against the order of the features, where an inversion would cost more than it clears up. */
export const EXCEPTIONS = [
  // The session merges and stores playbacks, which are plain data. It has no other use that would justify a generic.
  {
    from: /^components\/windows\/(?:session|replica|requests|talk-state|saved-playbacks)\.ts$/,
    to: /^components\/player\/playback\/(?:playback|change|stored-playback)\.ts$/,
  },
  // This figure is the lab with three checkboxes, and must use its words and its runs.
  { from: /^components\/article\/remedies\//, to: /^components\/lab\/architecture\// },
]
