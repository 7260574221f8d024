/** The options of each command, with the description that `--help` and `docs/reference/commands.md` give of them. */
import type { ParseArgsOptionDescriptor } from 'node:util'

interface Option extends ParseArgsOptionDescriptor {
  /** An example of its value, or a word that stands for it. */
  value?: string
  effect: string
}

type Options = Record<string, Option>

interface Command {
  purpose: string
  options?: Options
  /** The command of Slidev that gets any other option. */
  passesTo?: string
}

export const DECK_OPTIONS = {
  'cut': { type: 'string', value: '30', effect: 'raccourcit la présentation à ce nombre de minutes' },
  'public': { type: 'boolean', effect: 'écarte ce qui est privé, comme « build » le fait par défaut' },
  'url': { type: 'string', value: 'example.org/talk', effect: 'l’adresse publique du site, à la place de publicUrl' },
  'browser-path': {
    type: 'string',
    value: 'CHEMIN',
    effect: 'le Chrome, Chromium ou Edge qui dessine les PDF et les aperçus',
  },
} as const satisfies Options

const SERVER_OPTIONS = {
  port: { type: 'string', value: '8080', effect: 'le port du serveur ; par défaut, 3030' },
  base: { type: 'string', value: '/talk/', effect: 'place le site sous ce chemin, qui commence et finit par /' },
} as const satisfies Options

export const START_OPTIONS = {
  ...SERVER_OPTIONS,
  'no-build': { type: 'boolean', effect: 'sert sans construire le plus récent de private/site/ et de dist/' },
} as const satisfies Options

export const BUILD_OPTIONS = {
  'out': {
    type: 'string',
    short: 'o',
    value: 'DOSSIER',
    effect: 'écrit dans ce dossier, où vos autres fichiers restent',
  },
  'private': {
    type: 'boolean',
    effect: 'construit votre version, notes privées comprises, dans private/site/ ou --out',
  },
  'single-file': { type: 'boolean', effect: 'écrit tout dans dist/index.html, ou dans le fichier donné à --out' },
  'with-pdfs': {
    type: 'boolean',
    effect: 'ajoute le livret, la fiche, le guide de reprise et les diapositives en PDF',
  },
  'without-prerendering': { type: 'boolean', effect: 'construit plus vite, sans un fichier HTML par page' },
} as const satisfies Options

export const EXPORT_OPTIONS = {
  'format': {
    type: 'string',
    multiple: true,
    value: 'handout,pptx',
    effect: 'html, pdf, pdf-per-slide, handout, summary, recovery, timing, script, pptx ou all',
  },
  'without-appendix': { type: 'boolean', effect: 'écrit pdf-per-slide sans les annexes ; va aussi avec pdf et pptx' },
} as const satisfies Options

export const OUTLINE_OPTIONS = {
  details: { type: 'boolean', effect: 'ajoute le minutage de chaque diapositive et de chaque clic' },
  json: { type: 'boolean', effect: 'donne ce minutage en JSON' },
  speech: { type: 'boolean', effect: 'affiche seulement le discours, sans les passages privés ni les annexes' },
  cut: DECK_OPTIONS.cut,
} as const satisfies Options

const SLIDEV_DEV_OPTIONS: Options = {
  ...SERVER_OPTIONS,
  open: { type: 'boolean', effect: 'ouvre la présentation dans le navigateur' },
  remote: { type: 'boolean', effect: 'sert aussi un téléphone du même réseau ; --remote=MOT choisit le mot de passe' },
}

const SLIDEV_BUILD_OPTIONS: Options = {
  'base': SERVER_OPTIONS.base,
  'router-mode': {
    type: 'string',
    value: 'hash',
    effect: 'met les adresses après #, pour un serveur sans page de repli',
  },
  'without-notes': { type: 'boolean', effect: 'retire les notes, qui sont publiées sinon' },
}

/** By the name of their npm script. The simulator has its own help. */
export const COMMANDS = {
  'start': {
    purpose: 'Construit votre version de la présentation, et la sert sur cette machine.',
    options: { ...START_OPTIONS, ...DECK_OPTIONS },
  },
  'dev': {
    purpose: 'Sert la présentation, et la recharge à chaque modification.',
    options: { ...SLIDEV_DEV_OPTIONS, ...DECK_OPTIONS },
    passesTo: 'slidev',
  },
  'build': {
    purpose: 'Construit le site public dans dist/.',
    options: { ...BUILD_OPTIONS, ...SLIDEV_BUILD_OPTIONS, ...DECK_OPTIONS },
    passesTo: 'slidev build',
  },
  'export': {
    purpose: 'Écrit vos documents dans exports/ et private/ : par défaut, tous les formats sauf pptx.',
    options: { ...EXPORT_OPTIONS, ...DECK_OPTIONS },
  },
  'outline': { purpose: 'Vérifie les diapositives, et donne la durée de la présentation.', options: OUTLINE_OPTIONS },
  'archive': {
    purpose: 'Enregistre la version actuelle des scénarios publiés, pour que leurs liens restent valables.',
  },
  'schemas': { purpose: 'Dessine les schémas Mermaid modifiés, et supprime les rendus qui ne servent plus.' },
  'reference': { purpose: 'Réécrit docs/reference/.' },
  'known-code': { purpose: 'Enregistre le code du projet que la construction a le droit d’exécuter.' },
} satisfies Record<string, Command>

export type CommandName = keyof typeof COMMANDS

export function helpOf(name: CommandName): string {
  const { purpose, options = {}, passesTo }: Command = COMMANDS[name]
  const rows = Object.entries(options).map(([key, option]) => [usageOf(key, option), option.effect])
  const width = Math.max(...rows.map(([usage]) => usage.length))
  return [
    `usage: npm run ${name}${rows.length > 0 ? ' -- [options]' : ''}`,
    purpose,
    rows.map(([usage, effect]) => `  ${usage.padEnd(width)}  ${effect}`).join('\n'),
    passesTo && `Les autres options vont à Slidev : npx ${passesTo} --help`,
  ]
    .filter(Boolean)
    .join('\n\n')
}

const usageOf = (name: string, { short, value }: Option) =>
  [`--${name}`, short && `, -${short}`, value && ` ${value}`].filter(Boolean).join('')
