/**
 * An ESLint rule that enforces the import directions between the project's layers.
 *
 * pages → components → composables → core → sim/ui → sim/run → sim/kernel. Worlds import sim/topology, sim/raft and
 * sim/kernel, but not each other. Relative imports are resolved to project paths before they are checked.
 */
import { posix } from 'node:path'
import type { TSESTree } from '@typescript-eslint/utils'
import type { Rule } from 'eslint'
import { worldNames } from '../../sim/run/worlds.ts'

/** The simulated systems of sim/worlds. platform-etcd is the adapter between two of them and has its own rule. */
const WORLDS = worldNames.filter(id => id !== 'platform-etcd')

interface Layer {
  /** The layer's files, relative to the project root. */
  files: RegExp
  allowed: RegExp
  typeOnly?: RegExp
  dynamicOnly?: RegExp
  packages: RegExp
  rule: string
}

const NO_PACKAGE = /^$/
const VALIBOT_ONLY = /^valibot$/
const SIM_PACKAGES = /^(?!vue|@vue|@vueuse\/|@slidev\/|node:)/
const ANY_BUT_SLIDEV = /^(?!@slidev\/client)/
const ANY = /^/

/** The folders of `components/`. Each may import those before it. */
const FEATURES = [
  'scene',
  'windows',
  'loading',
  'player',
  'site',
  'share',
  'figure',
  'slide',
  'speaker',
  'editing',
  'replay',
  'article',
  'lab',
  'audit',
]

/** Imports against that order, where an inversion would cost more than it clears up. */
const EXCEPTIONS = [
  // The session merges and stores playbacks, which are plain data. It has no other use that would justify a generic.
  {
    from: /^components\/windows\/(?:session|replica|requests|talk-state|saved-playbacks)\.ts$/,
    to: /^components\/player\/playback\/(?:playback|change|stored-playback)\.ts$/,
  },
  // This figure is the lab with three checkboxes, and must use its words and its runs.
  { from: /^components\/article\/remedies\//, to: /^components\/lab\/architecture\// },
]

/** The first match wins. Tests and test support may import any project file. */
export const layers: Layer[] = [
  { files: /^tests\/support\//, allowed: ANY, packages: ANY, rule: 'test support may import anything' },
  {
    files: /\.test\.ts$|^tests\//,
    allowed: ANY,
    packages: ANY_BUT_SLIDEV,
    rule: 'Slidev’s client is reached through composables/slidev.ts only',
  },
  {
    files: /^scripts\//,
    allowed: /^(?!components\/|composables\/|layouts\/)/,
    packages: ANY_BUT_SLIDEV,
    rule: 'scripts run in Node: what they share with the page is in core',
  },
  {
    files: /^sim\/cli\.ts$/,
    allowed: /^sim\/|^package\.json$/,
    packages: /^(?!vue|@vue|@vueuse\/|@slidev\/)/,
    rule: 'the command line knows sim/ and Node only',
  },
  {
    files: /^sim\/raft\//,
    allowed: /^sim\/raft\//,
    packages: NO_PACKAGE,
    rule: 'sim/raft imports only its own folder',
  },
  {
    files: /^sim\/kernel\//,
    allowed: /^sim\/kernel\//,
    packages: VALIBOT_ONLY,
    rule: 'sim/kernel imports only its own folder',
  },
  {
    files: /^sim\/topology\//,
    allowed: /^sim\/(?:topology|kernel)\//,
    packages: VALIBOT_ONLY,
    rule: 'sim/topology imports only itself and sim/kernel',
  },
  ...WORLDS.map((world): Layer => ({
    files: new RegExp(`^sim/worlds/${world}/`),
    allowed: new RegExp(`^sim/(?:worlds/${world}|topology|raft|kernel)/`),
    packages: VALIBOT_ONLY,
    rule: `sim/worlds/${world} imports only itself, sim/topology, sim/raft and sim/kernel: worlds do not know each other`,
  })),
  {
    files: /^sim\/worlds\/platform-etcd\//,
    allowed: /^sim\/(?:worlds\/(?:platform-etcd|platform|etcd)|raft|kernel)\//,
    packages: NO_PACKAGE,
    rule: 'sim/worlds/platform-etcd gives etcd to the platform: it imports these two, sim/raft and sim/kernel',
  },
  {
    files: /^sim\/run\/worlds\.ts$/,
    allowed: /^sim\/(?:run|kernel)\//,
    typeOnly: /^sim\//,
    dynamicOnly: /^sim\/worlds\/[^/]+\/world\.ts$/,
    packages: SIM_PACKAGES,
    rule: 'sim/run/worlds.ts loads worlds with import() only, so that a slide downloads its own',
  },
  {
    files: /^sim\/formats\/revisions\.ts$/,
    allowed: /^sim\/(?:formats|run|kernel)\//,
    dynamicOnly: /^sim\/catalogue\/revisions\.json$/,
    packages: NO_PACKAGE,
    rule: 'sim/formats/revisions.ts loads the archive with import() only: few visitors need them',
  },
  {
    files: /^sim\/formats\//,
    allowed: /^sim\/(?:formats|run|kernel)\//,
    packages: SIM_PACKAGES,
    rule: 'sim/formats imports only itself, sim/run and sim/kernel',
  },
  {
    files: /^sim\/run\//,
    allowed: /^sim\/(?:run|kernel)\//,
    packages: SIM_PACKAGES,
    rule: 'sim/run imports only itself and sim/kernel: it knows the World interface, not the worlds',
  },
  {
    files: /^sim\/catalogue\//,
    allowed: /^sim\/(?:catalogue|formats|run|kernel)\/|^sim\/worlds\/platform\/description\.ts$/,
    typeOnly: /^sim\//,
    packages: /^node:|^valibot$/,
    rule: 'sim/catalogue reads files with sim/formats, sim/run and sim/kernel',
  },
  {
    files: /^sim\/check\//,
    allowed: /^sim\/(?:check|kernel)\//,
    typeOnly: /^sim\/run\//,
    packages: SIM_PACKAGES,
    rule: 'sim/check imports itself, sim/kernel and types of sim/run',
  },
  {
    files: /^sim\/study\//,
    allowed: /^sim\/(?:study|worlds\/(?:etcd|elasticsearch)|raft|kernel|check)\//,
    packages: NO_PACKAGE,
    rule: 'sim/study imports itself, sim/worlds/etcd, sim/worlds/elasticsearch, sim/raft, sim/kernel and sim/check',
  },
  {
    files: /^sim\//,
    allowed: /^sim\//,
    packages: SIM_PACKAGES,
    rule: 'nothing under sim/ knows Vue, Slidev, Node or the page',
  },
  {
    files: /^core\//,
    allowed: /^(?:core|sim\/ui)\//,
    typeOnly: /^composables\/slidev\.ts$/,
    packages: SIM_PACKAGES,
    rule: 'core is plain TypeScript for the build and the page: it knows sim/ui, and neither Vue nor Node',
  },
  {
    files: /^composables\/slidev\.ts$/,
    allowed: /^(?:composables|core)\//,
    packages: ANY,
    rule: 'the adapter to Slidev knows composables only',
  },
  {
    files: /^composables\//,
    allowed: /^(?:composables|core)\//,
    packages: ANY_BUT_SLIDEV,
    rule: 'composables serve every feature, and import only composables and core; Slidev through composables/slidev.ts',
  },
  {
    files: /^components\/player\/worlds\.ts$/,
    allowed: /^components\/player\//,
    typeOnly: /^(?:sim\/ui\/run|components\/scene\/renderer)\.ts$/,
    dynamicOnly: /^components\/scene\//,
    packages: /^vue$/,
    rule: 'components/player/worlds.ts loads renderers with import() only, so that a slide downloads its own',
  },
  {
    files: /^components\/scene\//,
    allowed: new RegExp(`^(?:components/scene|composables|core)/|^sim/ui/(?:numbers|${WORLDS.join('|')})\\.ts$`),
    typeOnly: /^sim\/ui\//,
    packages: ANY_BUT_SLIDEV,
    rule: 'a scene draws the view that it is given, runs nothing and knows no other feature; Slidev through composables/slidev.ts',
  },
  ...FEATURES.map((feature, i): Layer => ({
    files: new RegExp(`^components/${feature}/`),
    allowed: new RegExp(`^(?:components/(?:${FEATURES.slice(0, i + 1).join('|')})|composables|core|sim/ui)/`),
    packages: ANY_BUT_SLIDEV,
    rule:
      `${feature} imports only the features before it (${FEATURES.slice(0, i).join(', ')}), ` +
      'the simulator through sim/ui, and Slidev through composables/slidev.ts',
  })),
  // A speaker's own components.
  {
    files: /^components\//,
    allowed: /^(?:components|composables|core|sim\/ui)\//,
    packages: ANY_BUT_SLIDEV,
    rule: 'components reach the simulator through sim/ui, and Slidev through composables/slidev.ts',
  },
  {
    files: /^setup\/(?:preparser|vite-plugins)\.ts$/,
    allowed: /^(?:scripts|core)\//,
    packages: ANY,
    rule: 'the preparser and the Vite plugins run in Node, and import scripts and core',
  },
  {
    files: /^setup\//,
    allowed: /^(?:setup|composables|components|core|styles)\//,
    typeOnly: /^sim\/ui\//,
    packages: ANY,
    rule: 'setup wires composables and components into Slidev',
  },
  {
    files: /^(?:layouts\/|[^/]+\.vue$)/,
    allowed: /^(?:layouts|components|composables|core)\//,
    typeOnly: /^sim\/ui\//,
    packages: ANY_BUT_SLIDEV,
    rule: 'layouts import components and composables; Slidev through composables/slidev.ts',
  },
]

export const directions: Rule.RuleModule = {
  meta: {
    type: 'problem',
    docs: { description: 'enforce import directions between layers' },
    messages: { direction: '{{from}} imports {{target}}: {{rule}}.' },
    schema: [],
  },
  create(context) {
    const from = posix.relative(context.cwd.replaceAll('\\', '/'), context.filename.replaceAll('\\', '/'))
    const layer = layers.find(({ files }) => files.test(from))
    if (layer === undefined) return {}

    const check = (node: Rule.Node, source: unknown, kind: ImportKind): void => {
      if (typeof source !== 'string') return
      const target = source.startsWith('.') ? posix.normalize(posix.join(posix.dirname(from), source)) : source
      if (EXCEPTIONS.some(exception => exception.from.test(from) && exception.to.test(target))) return
      if (!isAllowed(layer, target, source.startsWith('.'), kind))
        context.report({ node, messageId: 'direction', data: { from, target, rule: layer.rule } })
    }

    const checkDeclaration = (node: unknown): void => {
      const declaration = node as Declaration
      check(node as Rule.Node, declaration.source?.value, isTypeOnly(declaration) ? 'type' : 'value')
    }
    return {
      ImportDeclaration: checkDeclaration,
      ExportNamedDeclaration: checkDeclaration,
      ExportAllDeclaration: checkDeclaration,
      ImportExpression: node => check(node, node.source.type === 'Literal' ? node.source.value : undefined, 'dynamic'),
      TSImportType: (node: Rule.Node) => check(node, (node as unknown as TSESTree.TSImportType).source?.value, 'type'),
    } as Rule.RuleListener
  },
}

type Declaration = TSESTree.ImportDeclaration | TSESTree.ExportNamedDeclaration | TSESTree.ExportAllDeclaration
type ImportKind = 'value' | 'type' | 'dynamic'

function isAllowed(layer: Layer, target: string, isPath: boolean, kind: ImportKind): boolean {
  if (!isPath) return layer.packages.test(target)
  if (layer.allowed.test(target)) return true
  if (kind === 'type') return layer.typeOnly?.test(target) ?? false
  return kind === 'dynamic' && (layer.dynamicOnly?.test(target) ?? false)
}

function isTypeOnly(node: Declaration): boolean {
  if (node.type === 'ImportDeclaration') {
    return (
      node.importKind === 'type' ||
      (node.specifiers.length > 0 &&
        node.specifiers.every(specifier => specifier.type === 'ImportSpecifier' && specifier.importKind === 'type'))
    )
  }
  return node.exportKind === 'type'
}
