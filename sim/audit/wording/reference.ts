/** The text of `docs/reference/audit.md`, made from the tables that the audit runs on. */
import type { Caveat } from '../model/codes.ts'
import { groupBy } from '../model/group-by.ts'
import { OUTCOMES } from '../model/outcomes.ts'
import type { Report } from '../model/types.ts'
import { PRODUCTS } from '../products/products.ts'
import { SETTING_RULES } from '../products/setting-rules.ts'
import { DOUBT_RULES, isBlocking, subjectOf } from '../rules/doubt-rules.ts'
import { CAUSES } from './causes.ts'
import { CAVEATS } from './caveats.ts'
import { OUTCOME_LABELS } from './text.ts'

const REPORT_FIELDS: Record<keyof Report | 'unacknowledged', string> = {
  clusterName: 'le nom du cluster',
  namespaces: 'ceux de `--namespace`',
  isComplete: 'faux s’il manque des nœuds, le site d’un nœud, les pods, un namespace ou un type d’objet',
  missing: 'les `namespaces` et les types (`kinds`) à ajouter à l’export, s’il y en a',
  absentNodes: 'les nœuds qui portent des pods et manquent dans l’export, s’il y en a',
  unplacedNodes: 'les nœuds sans site, s’il y en a',
  unjudged: 'si aucun site n’est connu, les applications de l’export, qui restent sans verdict',
  survives: 'vrai si l’export est complet et sans constat',
  zones:
    'la perte de chaque site, la pire d’abord : `zone`, `siteLabel`, `api` (`up`, `down` ou `unknown`), `apiReason`, puis les verdicts `controlPlane`, `applications` et `workloads`',
  cuts: 'pour chaque site coupé des autres (`zone`), les sites qui gardent l’API (`apiZones`)',
  alreadyBroken: 'ce qui manquait de pods prêts avant la panne',
  unacknowledged: 'les constats que `--acknowledge` ne nomme pas',
  storageClasses: 'les classes qui attendent une option `--storage-class`, ou qui l’ont reçue',
  unseen: 'ce que l’audit n’a pas pu voir',
  notes: 'ce qu’il a supposé',
}

const VERDICT_FIELDS = {
  'namespace, kind, name': 'l’application ou le workload',
  'outcome': OUTCOMES.map(outcome => `\`${outcome}\` (${OUTCOME_LABELS[outcome]})`).join(', '),
  'cause, caveats, reason': 'les codes ci-dessus, et l’explication en français',
  'assumption': 'le réglage à vérifier, avec lequel le verdict serait sûr',
  'release, dependsOn': 'pour une application : sa release Helm ou son propriétaire, et ce qui aggrave son verdict',
  'dependantCount': 'pour une application touchée : le nombre de workloads qui ont besoin d’elle, même indirectement',
  'desired, lostPods, lostVolumes':
    'pour un workload : les pods voulus, les pods prêts perdus, les volumes sans autre copie',
  'readyAfterLoss': 'ses pods prêts juste après la perte, ou `null` si l’audit ne peut pas le dire',
  'readyAtEnd, readyAtBest': 'ses pods prêts à la fin, dans le pire et le meilleur des ordres joués',
  'outageSeconds':
    'pour un workload : sa durée sans aucun pod, ou `null` si elle ne finit pas. Pour une application : sa coupure certaine, s’il y en a une, ou `null` si sa durée est inconnue',
  'nodeFolders': 'avec `local-disk` : les dossiers du nœud où ses pods peuvent garder des données',
}

const SUBJECTS = { 'service': 'le service', 'members': 'les membres', 'new-pods': 'les remplaçants' }

const code = (text: string) => `\`${text}\``
const table = (header: string, rows: readonly (readonly (string | undefined)[])[]) =>
  [header, header.replace(/[^|]+/g, '---'), ...rows.map(cells => `| ${cells.join(' | ')} |`)].join('\n')
const fieldTable = (fields: Record<string, string>) =>
  table(
    '| champ | sens |',
    Object.entries(fields).map(([names, text]) => [names.replace(/\w+/g, code), text]),
  )

export function auditPage(): string {
  const caveats = [...new Set([...DOUBT_RULES.map(rule => rule.caveat), ...(Object.keys(CAVEATS) as Caveat[])])]
  const doubts = caveats.map(caveat => {
    const subject = `${SUBJECTS[subjectOf(caveat)]}${isBlocking(caveat) ? ', non évalué' : ''}`
    return [code(caveat), subject, CAVEATS[caveat].text, CAVEATS[caveat].check]
  })
  const products = [...groupBy(PRODUCTS, product => product.name)].map(([name, rows]) => [
    name,
    SETTING_RULES[name]?.map(rule => code(rule.name)).join(', '),
    rows.map(row => code(row.source)).join(', '),
  ])
  const causes = Object.entries(CAUSES).map(([cause, { title, advice }]) => [code(cause), title, advice])
  return `${[
    '# Les règles de l’audit',
    'Page produite par `npm run reference`. Pour commencer : [Et chez vous ?](../orateurs/chez-vous.md)',
    '## Les doutes',
    'Un seul suffit pour que le verdict ne soit pas vert. Les premiers sont dans l’ordre où le rapport les nomme.',
    table('| code | porte sur | ce que dit le rapport | pour trancher |', doubts),
    '## Les causes',
    table('| code | cause | conseil |', causes),
    '## Les produits reconnus',
    table('| produit | réglages lus | source de ses labels |', products),
    '## Le rapport en JSON',
    fieldTable(REPORT_FIELDS),
    'Une application regroupe des workloads installés ensemble, et chacun reçoit son verdict. Celle qui n’avait aucun pod prêt ne change pas le code de sortie.',
    fieldTable(VERDICT_FIELDS),
  ].join('\n\n')}\n`
}
