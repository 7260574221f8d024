/**
 * The keys of a slide's frontmatter and of `themeConfig`: their types, their errors and their reference page, which is
 * in French. Only the build parses. Pages import the type, and so download no schema.
 */
import * as v from 'valibot'

const described = <Schema extends v.GenericSchema>(schema: Schema, description: string) =>
  v.optional(v.pipe(schema, v.description(description)))

const TEXT = 'n’est pas un texte'
/** YAML reads `source: 2027` as a number, and a key without a value as null. */
const text = v.pipe(
  v.nullable(v.union([v.string(), v.number()], TEXT)),
  v.transform(value => value?.toString()),
)
const NAMES = 'n’est ni un nom ni une liste de noms'
const name = v.union([v.string(), v.number()], NAMES)
const names = v.pipe(
  v.union([name, v.array(name)], NAMES),
  v.transform(value => [value].flat().map(String)),
)
const flag = v.boolean('doit valoir true ou false')
const NUMBER = 'n’est pas un nombre'
const amount = v.pipe(v.number(NUMBER), v.finite(NUMBER), v.minValue(0, 'est inférieur à 0'))
const count = v.pipe(amount, v.integer('n’est pas un entier'))
const clickList = v.array(count, 'doit être une liste de clics, comme [1, 3]')
const LENGTH = 'n’est pas un nombre de minutes'
/** A length of the talk, written `30`, `30min` or `30 min`. */
const talkMinutes = v.pipe(
  v.union([v.string(), v.number()], LENGTH),
  v.transform(String),
  v.regex(/^\s*[1-9]\d*\s*(?:min)?\s*$/, LENGTH),
  v.transform(length => Number.parseInt(length)),
)
/** A mistyped value counts as true, so that it publishes nothing. */
const isDraft = v.pipe(v.unknown(), v.transform(Boolean))
/** Checked against what it changes, such as a scenario or a drawing, which gives a more precise error. */
const checkedLater = v.unknown()

const identity = {
  routeAlias: described(
    text,
    'L’adresse de la diapositive : un mot ou deux, sans accent. Les liens imprimés et partagés l’utilisent, donc gardez-la.',
  ),
  aliases: described(names, 'Les adresses des diapositives que celle-ci remplace. Leurs liens mènent ici.'),
  chapter: described(
    v.union([v.string(), v.number()], 'n’est ni un nom ni un numéro'),
    'Le nom du chapitre, à côté de `src` dans `slides.md`. Sur une annexe, sa rubrique dans l’article.',
  ),
  hide: described(v.unknown(), '`true` masque la diapositive, ou tout le chapitre à côté de `src`.'),
  draft: described(
    isDraft,
    '`true` marque un brouillon, qui n’est pas publié. Sur la première diapositive d’un chapitre, il vaut pour le chapitre.',
  ),
}

const timing = {
  minutes: described(amount, 'La durée prévue. Comptez 145 mots par minute.'),
  watch: described(amount, 'La part de `minutes` pendant laquelle personne ne parle.'),
  reserve: described(count, 'Des secondes en plus de `minutes`, pour faire voter la salle par exemple.'),
  clicks: described(
    count,
    'Le nombre de clics. Une simulation montre sa première légende sans clic : quatre légendes font trois clics.',
  ),
  appendix: described(flag, '`true` en fait une annexe, hors durée. Placez-la après la dernière diapositive.'),
  cut: described(
    talkMinutes,
    'Avec `cut: 30`, elle quitte les versions de 30 minutes ou moins. Si une version reste trop longue, les plus grands `cut` partent d’abord. À côté de `src`, il vaut pour le chapitre.',
  ),
  optional: described(flag, '`true` la fait partir en premier quand il faut gagner du temps.'),
  needs: described(
    names,
    'L’adresse d’une diapositive dont elle dépend, ou une liste. Si l’une manque à une version courte, celle-ci part aussi.',
  ),
  introduces: described(
    names,
    'Les mots que ses notes expliquent. Si une version courte en emploie un sans elle, `npm run outline -- --cut 30` [le signale](../slides.md#terms-in-short-versions).',
  ),
}

const look = {
  layout: described(
    text,
    '`default`, `split` (avec `::left::` et `::right::`), `scene`, `chapter`, `cover`, ou une mise en page de Slidev. `cover` ne montre son cluster que sur la première diapositive, ou sur `accueil`.',
  ),
  class: described(v.unknown(), '`large` grossit le texte d’une diapositive qui a peu de mots.'),
  question: described(text, 'Remplace le titre jusqu’à la fin du dernier clic.'),
  source: described(
    text,
    'D’où viennent les faits, en pied de page. L’article la cite aussi, sauf si le texte a un paragraphe « Sources ».',
  ),
  picture: described(text, 'Avec `layout: chapter`, un dessin de `core/drawing/chapter-pictures.ts`.'),
  labels: described(
    checkedLater,
    'Remplace des textes dessinés, recopiés en entier : `{ hyperviseurs: ESXi }`. La casse et un s final sont ignorés.',
  ),
  captions: described(
    checkedLater,
    'Les légendes, par numéro de clic : `{ 1: "Lyon s’éteint." }`. Sous un dessin, une légende reste jusqu’à la suivante.',
  ),
  background: described(
    v.unknown(),
    'Une image, `none`, ou une couleur entre guillemets droits. Sans effet sur un téléphone tenu droit.',
  ),
  margins: described(
    v.unknown(),
    'La place laissée aux bandeaux d’un fond : `{ bottom: 12% }`, jusqu’à 30 % par côté, ou `none`.',
  ),
  portrait: described(flag, '`false` garde la forme de la diapositive sur un téléphone tenu droit.'),
}

const simulation = {
  scenario: described(text, 'Le nom ou le fichier du [scénario](../orateurs/scenarios.md) que joue `<Run />`.'),
  adjust: described(checkedLater, 'Modifie le scénario, sur cette diapositive seulement.'),
  expect: described(checkedLater, 'Les résultats que citent les notes. `npm run outline` les compare à la simulation.'),
  choices: described(
    v.boolean('doit valoir true ici, car les choix s’écrivent dans le scénario'),
    '`true` propose à la salle les choix du scénario.',
  ),
  still: described(flag, '`true` montre l’image de chaque clic, sans animation.'),
  panel: described(
    text,
    'Un encadré à côté de la simulation : `journal`, ou selon le monde `quorum`, `console` et `recovery`.',
  ),
  panelAt: described(clickList, 'Les clics qui montrent cet encadré. Par défaut, tous.'),
  beside: described(
    text,
    'Un second scénario, dessiné à gauche, qui a autant de légendes. Mondes `etcd` et `noquorum` seulement.',
  ),
  besideAdjust: described(checkedLater, 'Comme `adjust`, pour ce second scénario.'),
  besideCaptions: described(checkedLater, 'Comme `captions`, pour ce second scénario.'),
  seenFrom: described(
    text,
    'Un membre d’etcd seul sur le site B. La diapositive montre d’abord ce qu’il voit, puis les deux simulations qu’il ne peut pas distinguer.',
  ),
}

const documents = {
  keyClick: described(
    count,
    'Le clic qui résume la diapositive : le livret et l’article impriment son image. Par défaut, le dernier de `handoutCues`, sinon le dernier clic.',
  ),
  handoutCues: described(
    clickList,
    'Les clics à imprimer en plus dans le PDF des diapositives. Sans cette clé, il imprime aussi l’image qui précède chaque panne, réparation ou effacement.',
  ),
  handout: described(
    flag,
    '`false` la retire du livret, sauf si `article` la cite dans `slides.md`. Elle reste dans l’article.',
  ),
  export: described(
    v.unknown(),
    '`false` la garde pour la scène : elle n’est ni dans les documents à distribuer, ni sur le site. `{ clicks: [0, 2] }` n’imprime que ces clics.',
  ),
}

const files = {
  publish: described(
    names,
    'Les fichiers, dessins, scénarios ou dossiers à [publier](../orateurs/publier.md#fichiers-dessins-et-scénarios) même si aucune page ne les nomme : `[public/photos/]`.',
  ),
  withhold: described(
    names,
    'Ceux à ne pas publier, même dans un dossier de `publish` : `[public/photos/client.jpg]`.',
  ),
}

const TEXTS = 'n’est ni un texte ni une liste de textes'
const themeText = v.nullable(v.union([v.string(), v.number()]))
const texts = v.union([themeText, v.array(themeText)], TEXTS)

const themeTexts = {
  speakers: described(texts, 'Les noms des orateurs, sur la couverture, la dernière diapositive et la fiche.'),
  company: described(texts, 'Leur entreprise, sous leurs noms.'),
  contact: described(texts, 'Une adresse où leur écrire, sous leurs noms.'),
  event: described(texts, 'Le lieu et la date de la conférence, en tête de l’article.'),
  facts: described(texts, 'La date et les versions des faits vérifiés.'),
  publicUrl: described(texts, 'L’adresse du site publié. Elle a un code QR sur la dernière diapositive.'),
  feedbackUrl: described(texts, 'L’adresse d’un formulaire d’avis. Elle a aussi son code QR.'),
  videoUrl: described(texts, 'Un lien vers la vidéo, sur le site et dans le livret.'),
  logos: described(texts, 'Des images de `public/`, en haut des pages : `[/logo.png]`.'),
  font: described(texts, 'Une police installée, ou des fichiers de `public/` : `[/normale.ttf, /grasse.ttf]`.'),
}

const themeMaps = {
  sites: described(checkedLater, 'Le nom de chaque site : `{ A: Lyon, B: Paris }`.'),
  colors: described(checkedLater, 'La couleur de chaque site, et `accent` pour les liens : `{ A: "#00796b" }`.'),
}

/** The keys under `themeConfig`, in the first frontmatter of `slides.md`. */
const theme = {
  ...themeTexts,
  ...themeMaps,
  application: described(checkedLater, 'Le nom qui remplace « la boutique » partout : `le portail`.'),
}

/** Its value is a text or a list of texts. */
export type ThemeTextKey = keyof typeof themeTexts
/** It has a value per site. */
export type ThemeMapKey = keyof typeof themeMaps

export const THEME_KEYS = Object.keys(theme)

/** By their heading in the reference. */
export const KEY_GROUPS = {
  'Le nom et la place': identity,
  'La durée et les versions courtes': timing,
  'L’apparence': look,
  'La simulation': simulation,
  'Les documents': documents,
  'En tête de `slides.md`': files,
  'Sous `themeConfig`, en tête de `slides.md`': theme,
}

/** Slidev reads and checks these itself. */
const SLIDEV_KEYS = [
  ...['style', 'clicksStart', 'clickAnimation', 'src', 'title', 'level', 'disabled', 'hideInToc', 'preload'],
  ...['transition', 'zoom', 'dragPos', 'lang', 'camera'],
]

const schema = v.looseObject({ ...identity, ...timing, ...look, ...simulation, ...documents })

export const SLIDE_KEYS = [...Object.keys(schema.entries), ...SLIDEV_KEYS]

/** What the preparser computes for the pages. */
interface ComputedKeys {
  /** The speaking time of each click, in seconds. */
  clickDurations?: readonly number[]
  /** The choice that the clicker plays. */
  defaultChoice?: string
  scenarioError?: string
  /** The slide's height depends on the click. */
  hasClickCopies?: boolean
}

/** It may have other keys: Slidev's, a layout's, or those that a slide reads as `$frontmatter.KEY`. */
export type Frontmatter = v.InferOutput<typeof schema> & ComputedKeys

/** A key with a wrong value is left out, so that one mistake does not stop the talk. Parsing twice changes nothing. */
export function parseFrontmatter(written: object): Frontmatter {
  const errors = frontmatterErrorsOf(written)
  return v.parse(schema, Object.fromEntries(Object.entries(written).filter(([key]) => !errors.has(key))))
}

/** A French sentence for each key that has a wrong value. */
export const frontmatterErrorsOf = (written: object) => errorsOf(schema, written)

/** The same for the keys of `themeConfig`, which pages read as they are written. */
export const themeErrorsOf = (written: object) => errorsOf(v.looseObject(theme), written)

function errorsOf(keys: v.GenericSchema, written: object): Map<string, string> {
  const { issues = [] } = v.safeParse(keys, written, { abortPipeEarly: true })
  return new Map(
    issues.map(({ path, message }) => {
      const [{ key, value }] = path!
      return [String(key), `« ${String(key)} » ${message} : ${JSON.stringify(value)}`]
    }),
  )
}
