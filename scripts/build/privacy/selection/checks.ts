/** What stops a public build: something that a page needs is absent, or the lists leave a doubt. */
import { existsSync } from 'node:fs'
import { join, posix } from 'node:path'
import process from 'node:process'
import { stringify } from 'yaml'
import { PUBLISHED_PDFS, SITE_PAGES } from '../../../../core/site-pages.ts'
import { nearestName, suggestFewNames } from '../../../../sim/kernel/nearest-name.ts'
import { lineOf, type Problem, type SourceSlide } from '../../../deck/deck.ts'
import { readDrawing } from '../../../deck/drawings/files.ts'
import { listOf, restAfter, type List } from '../../../deck/file-lists.ts'
import { DESTINATION_ENV, PDFS_ENV } from '../../../deck/modules/constants.ts'
import { fileOf } from '../../../deck/modules/known-code.ts'
import { aliasesBySlide } from '../../../deck/reading/links.ts'
import { placeOf, PUBLISHED_DOCUMENTS, readSource } from '../../../deck/source-lines.ts'
import { findRecorded } from '../../out-folder.ts'
import { slideIndicesOf, type Module } from './graph.ts'
import type { Mention } from './mentions.ts'
import { figureFilesOf, hasShippedName, nameOf, pathOf, pathsOf, type Decision, type Site } from './rule.ts'

export interface Survey extends Site {
  slides: SourceSlide[]
  modules: Module[]
  mentions: Mention[]
}

const NOUNS: Partial<Record<string, string>> = { picture: 'dessin', diagram: 'schéma', scenario: 'scénario' }
const YAML_LINE = { collectionStyle: 'flow', flowCollectionPadding: false, lineWidth: 0 } as const

/** In the first slide that leads to the mention, or else in the file that has it. */
function problemAt({ id = '', text }: Mention, message: string, { root, slides, modules }: Survey): Problem {
  const sought = posix.basename(pathOf(text ?? ''))
  const documents = [...(existsSync(id) ? [fileOf(id, root)] : []), ...PUBLISHED_DOCUMENTS].map(file =>
    readSource(root, file),
  )
  const source =
    slides[slideIndicesOf(id, modules)[0]] ?? [...documents, ...slides].find(({ raw }) => raw.includes(sought))
  return { ...placeOf(source ?? slides[0], source?.raw.indexOf(sought)), message }
}

/** `checkDeck` reports the faulty scenarios and diagrams. */
export function checkFigures(survey: Survey): Problem[] {
  return survey.mentions.flatMap(mention => {
    const { role, text } = mention
    if (!NOUNS[role] || text === null) return []
    const files = figureFilesOf(role, survey.root)
    const file = files.find(each => nameOf(each) === text.normalize())
    if (file)
      return role === 'picture' ? readDrawing(join(survey.root, file)).problems.filter(({ fatal }) => fatal) : []
    const message = `cette page a besoin du ${NOUNS[role]} « ${text} », qui n’existe pas${suggestFewNames(text, files.map(nameOf))}`
    return problemAt(mention, message, survey)
  })
}

/**
 * @param built the files of the site so far. Unlike macOS, a host minds their case
 * @param files those of `public/`
 */
export function checkAddresses(built: readonly string[], files: readonly string[], survey: Survey): Problem[] {
  const destination = process.env[DESTINATION_ENV]
  if (!destination) return []
  const pdfs: string[] = PUBLISHED_PDFS.map(({ file }) => file)
  const routes = [...Object.keys(SITE_PAGES), ...aliasesBySlide(survey.slides).flat()].map(
    route => `${route}/index.html`,
  )
  // Vue bundles a component's `<img src="/pages/a.png">`.
  const bundled = survey.modules.map(({ id }) => fileOf(id, survey.root))
  const served = [...built, ...routes, ...bundled, '404.html', ...(process.env[PDFS_ENV] ? pdfs : [])].map(file =>
    file.normalize(),
  )
  // The site's folder may also hold the speakers' own files.
  const isServed = (path: string) =>
    served.includes(path) || (existsSync(join(destination, path)) && findRecorded(destination, [path]).length === 0)
  // Any other address leads to a slide or to a page.
  const isFileAddress = (path: string) =>
    /^\/(?!\/).*\.[a-z][a-z\d]*$/i.test(path) || (/.\/$/.test(path) && files.some(file => `/${file}`.startsWith(path)))
  // A mere value is needed only if it names a file, perhaps in another case.
  return survey.mentions
    .filter(({ text }) => isFileAddress(pathOf(text ?? '')))
    .filter(
      ({ role, text }) => role !== 'value' || files.some(file => restAfter(pathOf(text!), `public/${file}`) === ''),
    )
    .filter(mention => !pathsOf(mention, survey).some(isServed))
    .map(mention => {
      const path = pathsOf({ ...mention, role: 'value' }, survey).at(-1)!
      const nearest = nearestName(path, files)
      const advice = pdfs.includes(path)
        ? 'construisez avec --with-pdfs, ou retirez ce lien'
        : `copiez-le dans public/${nearest ? `, où le nom le plus proche est « /${nearest} »` : ''}. S’il est sur un autre site, écrivez son adresse complète`
      return problemAt(mention, `cette page a besoin du fichier « /${path} », que le site n’a pas : ${advice}`, survey)
    })
}

export function checkLists(decisions: readonly Decision[], survey: Survey): Problem[] {
  const { root, lists } = survey
  const exists = (entry: string) =>
    (!entry.startsWith('/') && existsSync(join(root, entry))) ||
    decisions.some(({ file }) => restAfter(entry, file) !== undefined)
  const unknownIn = (list: List) =>
    lists[list]
      .filter(entry => !exists(entry))
      .map(entry => ({
        file: 'slides.md',
        line: lineOf(readSource(root, 'slides.md'), list),
        message: `« ${entry} » n’existe pas : sous « ${list} », écrivez le chemin entier d’un fichier ou d’un dossier, comme public/photos/`,
      }))
  // Withholding a folder, such as `drawings/`, says nothing of the project's own files in it.
  const isWithheld = (file: string) =>
    hasShippedName(file)
      ? lists.withhold.some(entry => restAfter(entry, file) === '')
      : listOf(file, lists) === 'withhold'
  const contradictions = decisions
    .filter(({ file, mentions }) => mentions.length > 0 && isWithheld(file))
    .map(({ file, mentions }) =>
      problemAt(mentions[0], `cette page publierait ${file}, que « withhold » écarte dans slides.md`, survey),
    )
  const doubtful = decisions.filter(({ file, isPublished, doubt }) => doubt && !isPublished && !listOf(file, lists))
  const files = [...new Set(doubtful.map(({ file }) => file))]
  const question = [
    'cette page peut demander des fichiers sans écrire leur nom : faut-il publier ceux-ci ?',
    'Collez dans slides.md, juste avant « themeConfig », la ligne qui les publie ou celle qui les écarte. Si cette clé y est déjà, remplacez-la.',
    ...(['publish', 'withhold'] as const).map(
      list => `${list}: ${stringify([...lists[list], ...files], YAML_LINE).trim()}`,
    ),
    'Vous pouvez aussi répartir les fichiers entre les deux, ou nommer un dossier, comme public/photos/.',
  ]
  return [
    ...unknownIn('publish'),
    // A withheld file may be absent from a clone, but a mistyped name must not let a file out of a published folder.
    ...(lists.publish.length > 0 ? unknownIn('withhold') : []),
    ...contradictions,
    ...doubtful.slice(0, 1).map(({ doubt }) => problemAt(doubt!, question.join('\n'), survey)),
  ]
}
