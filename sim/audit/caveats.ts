/**
 * The cluster audit's warnings: things that the simulator does not model and that could change how a workload survives
 * a site loss. A workload with a caveat is never reported safe.
 */

interface CaveatRule {
  readonly text: string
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
    makesOutcomeUnknown: true,
    onlyIfPodsLost: true,
    text: 'Ses pods dépendent d’un opérateur ou d’un contrôleur non simulé.',
  },
  'devices': {
    makesOutcomeUnknown: true,
    onlyIfPodsLost: true,
    text: 'Ses pods demandent un port de l’hôte ou du matériel (GPU…).',
  },
  'selector': {
    makesOutcomeUnknown: true,
    onlyIfPodsLost: true,
    text: 'Son placement dépend de labels de namespace ou propres à un pod.',
  },
  'operator': { text: 'Un opérateur ou un contrôleur externe peut intervenir sur ses pods.' },
  'mixed': {
    onlyIfPodsLost: true,
    text: 'Ses pods diffèrent entre eux ou de leur modèle : un déploiement est-il en cours ?',
  },
  'quorum': { onlyIfPodsLost: true, text: 'Son propre quorum, ou la bascule de son primaire, reste à vérifier.' },
  'local-disk': {
    onlyIfPodsLost: true,
    text: 'Ses pods utilisent le disque du nœud : contenu et place libre sont inconnus.',
  },
  'capacity': { onlyIfPodsLost: true, text: 'La capacité des nœuds est inconnue.' },
  'contention': { onlyIfPodsLost: true, text: 'D’autres pods peuvent prendre la place de ses remplaçants.' },
  'moved-volume': { onlyIfPodsLost: true, text: 'Son volume doit suivre la VM sur l’autre site.' },
  'no-controller': { text: 'Son contrôleur manque dans l’export : le nombre de pods voulu est déduit.' },
  'storage': { text: 'Rien ne dit que son stockage survit à la perte de ce site.' },
  'preemption': { text: 'La préemption, non simulée, peut évincer des pods au profit de pods prioritaires.' },
  'order': { text: 'Le résultat varie avec l’ordre des évictions et le choix des nœuds : voici le pire observé.' },
  'api-unknown': { text: 'Le calcul suppose que l’API survit.' },
  'api-down': { text: 'Ses pods doivent pouvoir se passer de l’API.' },
  'dns': { text: 'Le DNS du cluster est interrompu.' },
  'acks': { text: 'Un message acquitté peut n’exister que sur le site perdu.' },
  'awareness': { text: 'Sans répartition par zone, toutes les copies d’un shard peuvent être sur ce site.' },
} satisfies Record<string, CaveatRule>

export type Caveat = keyof typeof RULES
export const CAVEATS: Readonly<Record<Caveat, CaveatRule>> = RULES

export const caveatsWhere = (conditions: Partial<Record<Caveat, boolean>>) =>
  (Object.keys(conditions) as Caveat[]).filter(caveat => conditions[caveat])
