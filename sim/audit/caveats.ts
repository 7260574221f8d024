/**
 * The cluster audit's warnings: things that the simulator does not model and that could change how a workload survives
 * a site loss. A workload with a caveat is never reported safe.
 */

interface CaveatRule {
  readonly text: string
  /** Replaces « sous condition » in the table. */
  readonly short?: string
  /** The caveat matters only if the workload has a pod on the lost site. */
  readonly onlyIfPodsLost?: true
  /** The simulated counts mean nothing, so none is reported. */
  readonly makesOutcomeUnknown?: true
}

const RULES = {
  'no-site': { makesOutcomeUnknown: true, text: 'Le site de certains nœuds est inconnu.' },
  'no-pods': { makesOutcomeUnknown: true, text: 'Ses pods ou leurs nœuds manquent dans l’export.' },
  'no-volume': { makesOutcomeUnknown: true, text: 'Ses PV ou ses PVC manquent dans l’export.' },
  'mismatch': { makesOutcomeUnknown: true, text: 'Le modèle ne reproduit pas son état avant la panne.' },
  'scheduler': {
    makesOutcomeUnknown: true,
    onlyIfPodsLost: true,
    text: 'Un autre scheduler, ou un champ nodeName, place ses pods.',
  },
  'owner': {
    onlyIfPodsLost: true,
    short: 'selon son opérateur',
    text: 'Le remplacement de ses pods dépend d’un opérateur non simulé.',
  },
  'unreadable': {
    makesOutcomeUnknown: true,
    onlyIfPodsLost: true,
    text: 'Un champ de ses pods a une valeur que l’audit ne connaît pas.',
  },
  'devices': {
    makesOutcomeUnknown: true,
    onlyIfPodsLost: true,
    text: 'Ses pods demandent du matériel par une ResourceClaim.',
  },
  'selector': {
    makesOutcomeUnknown: true,
    onlyIfPodsLost: true,
    text: 'Son placement dépend de labels de namespace ou propres à un pod.',
  },
  'operator': { onlyIfPodsLost: true, text: 'Un opérateur ou un contrôleur externe peut intervenir sur ses pods.' },
  'mixed': {
    onlyIfPodsLost: true,
    text: 'Ses pods diffèrent entre eux ou de leur modèle : un déploiement est-il en cours ?',
  },
  'quorum': {
    onlyIfPodsLost: true,
    short: 'selon son quorum',
    text: 'Son propre quorum, ou la bascule de son primaire, reste à vérifier.',
  },
  'local-disk': {
    onlyIfPodsLost: true,
    text: 'Ses pods utilisent un dossier du nœud, dont le contenu ne les suit pas.',
  },
  'capacity': { onlyIfPodsLost: true, text: 'La capacité des nœuds est inconnue.' },
  'contention': { onlyIfPodsLost: true, text: 'D’autres pods peuvent prendre la place de ses remplaçants.' },
  'moved-volume': { onlyIfPodsLost: true, text: 'Son volume doit suivre la VM sur l’autre site.' },
  'no-controller': { text: 'Son contrôleur manque dans l’export : le nombre de pods voulu est déduit.' },
  'storage': { short: 'selon le stockage', text: 'Rien ne dit que son stockage survit à la perte de ce site.' },
  'one-replica': {
    short: 'volume à une seule copie',
    text: 'Son volume Longhorn n’a qu’une copie, peut-être sur ce site.',
  },
  'storage-return': {
    short: 'stockage interrompu',
    text: 'Son stockage s’interrompt, et son retour reste à vérifier.',
  },
  'primary-service': {
    short: 'selon ses clients',
    text: 'Sans son opérateur, le Service du primaire ne suit pas : seuls reviennent les clients qui interrogent les sentinelles.',
  },
  'preemption': { text: 'La préemption, non simulée, peut évincer des pods au profit de pods prioritaires.' },
  'order': { text: 'Le résultat varie avec l’ordre des évictions et le choix des nœuds : voici le pire observé.' },
  'api-unknown': { text: 'Le calcul suppose que l’API survit.' },
  'api-down': { short: 'doit se passer de l’API', text: 'Ses pods doivent pouvoir se passer de l’API.' },
  'search': {
    onlyIfPodsLost: true,
    text: 'La recherche est écourtée sur ce grand cluster : un autre ordre des évictions peut donner pire.',
  },
  'partial': { short: 'export partiel', text: 'Des pods absents de l’export peuvent empêcher son retour.' },
  'unready': { onlyIfPodsLost: true, text: 'Il lui manque déjà des pods : ses remplaçants peuvent échouer aussi.' },
  'dns': { short: 'DNS interrompu', text: 'Le DNS du cluster est interrompu.' },
  'ingress': { short: 'ingress interrompu', text: 'Un ingress est interrompu : ce qu’il publie est injoignable.' },
  'webhook': {
    onlyIfPodsLost: true,
    short: 'selon un webhook',
    text: 'Un webhook d’admission est en panne : s’il est bloquant, il refuse les remplaçants.',
  },
  'rejoin': { text: 'Les membres recréés doivent retrouver leur identité et leurs données.' },
  'min-isr': {
    short: 'selon min.insync.replicas',
    text: 'Les écritures dépendent de min.insync.replicas et de l’emplacement des partitions.',
  },
  'queues': {
    short: 'selon le type des files',
    text: 'Seules tiennent les files quorum dont la majorité des membres est hors de ce site.',
  },
  'synchronous': {
    short: 'selon la réplication',
    text: 'Si les écritures attendent un réplica synchrone ou la majorité des copies, elles se bloquent.',
  },
  'acks': { text: 'Un message acquitté peut n’exister que sur le site perdu.' },
  'awareness': {
    short: 'selon l’awareness',
    text: 'Sans répartition par zone, toutes les copies d’un shard peuvent être sur ce site.',
  },
} satisfies Record<string, CaveatRule>

export type Caveat = keyof typeof RULES
export const CAVEATS: Readonly<Record<Caveat, CaveatRule>> = RULES

export const caveatsWhere = (conditions: Partial<Record<Caveat, boolean>>) =>
  (Object.keys(conditions) as Caveat[]).filter(caveat => conditions[caveat])
