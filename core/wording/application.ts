/**
 * Renames the talk's example application, « la boutique », after `themeConfig.application`. Only displayed text is
 * renamed, so scenarios, links and traces do not depend on the setting.
 */
import { escapeRegExp, upperFirst } from 'es-toolkit/string'

export interface Application {
  /** Without its article. */
  readonly noun: string
  /** Null for a proper name, which takes no article. */
  readonly article: 'le' | 'la' | 'l’' | null
  readonly isFeminine: boolean
  /** Its name in commands, file names and drawings. */
  readonly id: string
  /** Empty for the shop front. */
  readonly icon: string
}

export const APPLICATION_KEYS = ['name', 'gender', 'id', 'icon']

/** No markup can be written with these, so the name needs no escaping in Markdown or HTML. */
const NAME = /^[\p{L}\d][\p{L}\d ’.&+/-]*$/u
const ID = /^[a-z\d](?:[a-z\d-]*[a-z\d])?$/i
const GENDERS = { masculin: false, feminin: true }

const longForm = (name: string) => `{ name: ${name}, gender: masculin }`

/** Returns null if the setting is empty, or a French message if it is wrong. */
export function parseApplication(setting: unknown): Application | string | null {
  const fields: Record<string, unknown> =
    typeof setting === 'object' && !Array.isArray(setting) ? { ...setting } : { name: setting }
  const [name, gender, id, icon] = APPLICATION_KEYS.map(key =>
    String(fields[key] ?? '')
      .normalize()
      .replaceAll("'", '’')
      .replace(/\s+/g, ' ')
      .trim(),
  )
  if (name === '') return gender || id || icon ? `il manque son nom, comme dans ${longForm('le portail')}` : null
  if (!NAME.test(name)) return 'son nom s’écrit en lettres et en chiffres, comme « le portail »'
  if (/^(?:les|des) /i.test(name)) return 'les phrases sont au singulier : écrivez « le portail » ou « Sinistres »'
  if (/^une? /i.test(name)) return 'son nom prend l’article défini, comme « le portail » ou « la paie »'
  const [, written = '', noun] = /^(l[ea] |l’ ?)?(.+)$/i.exec(name)!
  const article = (written.trim().toLowerCase() || null) as Application['article']
  const knownGender = Object.entries(GENDERS).find(([word]) => gender && word.startsWith(toIdentifier(gender)))
  if (!knownGender && (gender || article === 'l’'))
    return `donnez son genre, masculin ou féminin, comme dans ${longForm(name)}`
  const identifier = id || toIdentifier(noun)
  if (!ID.test(identifier)) return '« id » s’écrit sans accent ni espace, comme « portail-client »'
  return { noun, article, isFeminine: article === 'l’' ? knownGender![1] : article === 'la', id: identifier, icon }
}

/** The words that may precede « boutique »: masculine, then masculine and feminine before a vowel. */
const DETERMINERS: Readonly<Record<string, readonly [string, string, string]>> = {
  'la': ['le', 'l’', 'l’'],
  'l’': ['le', 'l’', 'l’'],
  'une': ['un', 'un', 'une'],
  'aucune': ['aucun', 'aucun', 'aucune'],
  'cette': ['ce', 'cet', 'cette'],
  'ma': ['mon', 'mon', 'mon'],
  'ta': ['ton', 'ton', 'ton'],
  'sa': ['son', 'son', 'son'],
  'notre': ['notre', 'notre', 'notre'],
  'votre': ['votre', 'votre', 'votre'],
  'leur': ['leur', 'leur', 'leur'],
  'chaque': ['chaque', 'chaque', 'chaque'],
}

const ADDRESS = String.raw`(?<![^\s"(>])[^\s"<]*(?::\/\/|@)[^\s"<]*`
const PHRASE =
  String.raw`(?<![\p{L}\d])(?:(?:(?<before>de|à|toute|(?:puis|lors)?que)\s+)?` +
  String.raw`(?<determiner>(?:${Object.keys(DETERMINERS).join('|')})\s+|l['’]))?` +
  String.raw`(?:(?<adjective>même|autre|deuxième|troisième)\s+)?` +
  String.raw`(?<!arrière-)boutique(?:\s+en\s+ligne)?(?![\p{L}\d])`

/** Stands for a proper name after any determiner but « la »: « une application », not « un Sinistres ». */
const COMMON_NOUN = { noun: 'application', article: 'l’', isFeminine: true } as const

/** Returns a function that renames the application in a text. Applying it twice changes nothing more. */
export function createRenamer(application: Application): (text: string) => string {
  const pattern = new RegExp(`(?<address>${ADDRESS})|${PHRASE}`, 'giu')
  // « la boutique Pro » must not become « la boutique Pro Pro ».
  const ownNames = [application.noun, application.id].filter(name => /.boutique|boutique./i.test(name))
  const ownName = new RegExp(`(${ownNames.map(escapeRegExp).join('|') || '(?!)'})`)
  const renameIn = (text: string) =>
    text.replace(pattern, (match, ...rest) => {
      const { address, ...words } = rest.at(-1) as Record<string, string | undefined>
      if (address) return match
      const isCapitalised = match[0] !== match[0].toLowerCase()
      if (!words.determiner && !words.adjective && !isCapitalised) return application.id
      const phrase = phraseOf(application, words)
      // A proper name keeps its own case.
      if (!isCapitalised || (application.article === null && phrase === application.noun)) return phrase
      return upperFirst(phrase)
    })
  return text =>
    /boutique/i.test(text)
      ? text
          .split(ownName)
          .map((part, i) => (i % 2 === 0 ? renameIn(part) : part))
          .join('')
      : text
}

function phraseOf(application: Application, words: Record<string, string | undefined>): string {
  const [before, determiner, adjective] = [words.before, words.determiner, words.adjective].map(word =>
    (word ?? '').trim().toLowerCase().replace("'", '’'),
  )
  if (application.article === null && !adjective && ['la', ''].includes(determiner)) {
    const isElided = before.endsWith('e') && before !== 'toute' && /^[aeiou]/.test(toIdentifier(application.noun))
    return join(isElided ? `${before.slice(0, -1)}’` : before.replace('toute', 'tout'), application.noun)
  }
  const { noun, article, isFeminine } = application.article === null ? COMMON_NOUN : application
  const startsWithVowel = adjective ? adjective === 'autre' : article === 'l’'
  const form = startsWithVowel ? (isFeminine ? 2 : 1) : 0
  const agreed = !determiner || (isFeminine && !startsWithVowel) ? determiner : DETERMINERS[determiner][form]
  const contraction = agreed === 'le' && { de: 'du', à: 'au' }[before]
  const opening = contraction || join(before === 'toute' && !isFeminine ? 'tout' : before, agreed)
  return join(opening, adjective, noun)
}

const join = (...words: string[]) => words.filter(Boolean).join(' ').replaceAll('’ ', '’')

const toIdentifier = (name: string) =>
  name
    .toLowerCase()
    .replaceAll('œ', 'oe')
    .normalize('NFD')
    .replace(/\p{M}/gu, '')
    .replace(/[^a-z\d]+/g, '-')
    .replace(/^-|-$/g, '')
