/** Checks `publish` and `withhold`, and asks about the files that they leave in doubt. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { stringify } from 'yaml'
import { lineOf, type Problem } from '../../../deck/deck.ts'
import { listOf, listsItself, restAfter, type List } from '../../../deck/file-lists.ts'
import { readSource } from '../../../deck/source-lines.ts'
import type { Decision } from './rule.ts'
import { hasShippedName } from './shipped.ts'
import { problemAt, type Survey } from './survey.ts'

const YAML_LINE = { collectionStyle: 'flow', flowCollectionPadding: false, lineWidth: 0 } as const

export function checkLists(decisions: readonly Decision[], survey: Survey): Problem[] {
  // A withheld file may be absent from a clone, but a mistyped name must not let a file out of a published folder.
  const checkedLists: List[] = survey.lists.publish.length > 0 ? ['publish', 'withhold'] : []
  return [
    ...checkedLists.flatMap(list => findUnknownEntries(list, decisions, survey)),
    ...findContradictions(decisions, survey),
    ...findPrivateImports(decisions, survey),
    ...askAboutDoubts(decisions, survey),
  ]
}

function findUnknownEntries(list: List, decisions: readonly Decision[], { root, lists }: Survey): Problem[] {
  const isInProject = (entry: string) => !entry.startsWith('/') && existsSync(join(root, entry))
  const coversFile = (entry: string) => decisions.some(({ file }) => restAfter(entry, file) !== undefined)
  return lists[list]
    .filter(entry => !isInProject(entry) && !coversFile(entry))
    .map(entry => ({
      file: 'slides.md',
      line: lineOf(readSource(root, 'slides.md'), list),
      message: `« ${entry} » n’existe pas : sous « ${list} », écrivez le chemin entier d’un fichier ou d’un dossier, comme public/photos/`,
    }))
}

function findContradictions(decisions: readonly Decision[], survey: Survey): Problem[] {
  const { lists } = survey
  function isWithheld(file: string): boolean {
    // Withholding a folder, such as `drawings/`, says nothing of the project's own files in it.
    if (hasShippedName(file)) return listsItself(file, lists.withhold)
    return listOf(file, lists) === 'withhold'
  }
  return decisions
    .filter(({ file, mentions }) => mentions.length > 0 && isWithheld(file))
    .map(({ file, mentions }) =>
      problemAt(mentions[0], `cette page publierait ${file}, que « withhold » écarte dans slides.md`, survey),
    )
}

/** Unlike a glob, an import of a computed path cannot leave a file out. */
function findPrivateImports(decisions: readonly Decision[], survey: Survey): Problem[] {
  const bundled = decisions.filter(({ isPublished, mentions }) => !isPublished && mentions.length > 0)
  return bundled
    .filter(({ file, isPrivate, isDisputed }) => isPrivate && !isDisputed && listOf(file, survey.lists) !== 'withhold')
    .map(({ file, mentions }) => {
      const message = `cette page publierait ${file}, que seuls une diapositive écartée ou un passage [privé] nomment : sortez-le de ce dossier`
      return problemAt(mentions[0], message, survey)
    })
}

/** One question for all of them. */
function askAboutDoubts(decisions: readonly Decision[], survey: Survey): Problem[] {
  const { lists } = survey
  function isSettled({ file, isPublished, isPrivate, isDisputed }: Decision): boolean {
    if (isPublished) return true
    if (isDisputed) return listOf(file, lists) === 'withhold'
    return isPrivate || listOf(file, lists) !== undefined
  }
  const doubtful = decisions.filter(decision => decision.doubt && !isSettled(decision))
  if (doubtful.length === 0) return []
  const files = new Set(doubtful.map(({ file }) => file))
  const answerOf = (list: List) => `${list}: ${stringify([...lists[list], ...files], YAML_LINE).trim()}`
  const question = [
    'cette page peut demander des fichiers sans écrire leur nom : faut-il publier ceux-ci ?',
    'Collez dans slides.md, juste avant « themeConfig », la ligne qui les publie ou celle qui les écarte. Si cette clé y est déjà, remplacez-la.',
    answerOf('publish'),
    answerOf('withhold'),
    'Vous pouvez aussi répartir les fichiers entre les deux, ou nommer un dossier, comme public/photos/.',
  ]
  const disputed = doubtful.filter(({ isDisputed }) => isDisputed).map(({ file }) => file)
  if (disputed.length > 0)
    question.push(
      `Un dossier ne publie pas ceux qu’une diapositive écartée peut aussi demander : ${disputed.join(', ')}.`,
    )
  return [problemAt(doubtful[0].doubt!, question.join('\n'), survey)]
}
