/** Finds what a public build holds although the talk does not show it, or shows it unfinished. */
import { basename } from 'node:path'
import { isExported } from '../export/export-key.ts'
import { sourceOfSlide, type AllSlides } from '../../editorial/all-slides.ts'
import { placeOf, PUBLISHED_DOCUMENTS, readSource, withoutCode, type Source } from '../../editorial/source-lines.ts'
import { blankComments } from '../comments.ts'
import type { Problem, SourceSlide } from '../deck.ts'
import { checkFrontmatterKeys, layoutSource } from '../frontmatter-keys.ts'
import { isHostFile, isStrayFile } from './files.ts'
import { checkUnshownScenarios } from './scenarios.ts'
import { findUnnamedDrawings, findUnnamedFiles } from './usage.ts'

const HIDING_ATTRIBUTE =
  /v-(?:if|else-if|show)=["']?\s*(?:false|0|null)\b|display:\s*none|visibility:\s*hidden|(?<=\s|class=")(?:hidden|invisible)(?=[\s=>"])/
/** What only some windows show is in the scripts of all. */
const WINDOW_CONDITION = /(?<=<)render-?when\b|\bisPresenter\b|\$renderContext\b/
const HIDING = `${HIDING_ATTRIBUTE.source}|${WINDOW_CONDITION.source}`
const HIDDEN_ELEMENT = new RegExp(String.raw`<(?=[a-z])(?:[^<>]|(?<=="[^"]*)[<>])*?(${HIDING})`, 'gi')
const SLOT_LINE = /^::\s*(?!texte\b|default\b)([\w.-]+)\s*::\s*$/gim
const DRAFT_LINE = /^\s*draft\s*:/m

/** @param slides those of the version that is built */
export async function findUnshown(slides: readonly SourceSlide[], root: string): Promise<Problem[]> {
  const documents = PUBLISHED_DOCUMENTS.map(file => readSource(root, file))
  const ignoredKeys = checkFrontmatterKeys(slides, root)
  const drawings = findUnnamedDrawings(slides, root).filter(({ mayBeShown }) => mayBeShown)
  return [
    ...ignoredKeys.map(key => ({ ...key, message: `${key.message}. Corrigez cette ligne, ou commentez-la par un #` })),
    ...slides.flatMap(checkDraft),
    ...slides.flatMap(checkUnexported),
    ...slides.flatMap(slide => checkSlots(slide, root)),
    ...[...slides, ...documents].flatMap(checkHiddenElements),
    ...[...slides, ...documents].flatMap(checkCommentsReadAsText),
    ...drawings.map(({ file }) => ({
      file,
      line: 1,
      message: 'un « :name » calculé peut désigner ce dessin : écrivez les noms en entier, ou déplacez ce fichier',
    })),
    ...unshownFilesOf(slides, root).map(file => ({
      file: `public/${file}`,
      line: 1,
      message: 'aucune page ne cite ce fichier : sortez-le de public/ s’il est confidentiel',
    })),
    ...(await checkUnshownScenarios(slides, root)),
  ]
}

/** For `outline`, which does not know whether the deck will be published, and reports no other unused file. */
export function checkHiddenSlideFiles(slides: readonly SourceSlide[], { hidden }: AllSlides, root: string): Problem[] {
  return unshownFilesOf(slides, root).flatMap(file => {
    const slide = hidden.find(({ raw }) => raw.includes(file) || raw.includes(encodeURI(file)))
    if (!slide) return []
    const message = `public/${file} sera publié, bien que sa diapositive soit masquée : sortez-le de public/ s’il est confidentiel`
    return { ...placeOf(sourceOfSlide(slide, root), slide.raw.indexOf(basename(file))), message, advisory: true }
  })
}

const unshownFilesOf = (slides: readonly SourceSlide[], root: string): string[] =>
  findUnnamedFiles(slides, root).filter(file => !isStrayFile(file) && !isHostFile(file))

function checkDraft(slide: SourceSlide): Problem[] {
  const message = '« draft » ne masque pas cette diapositive : ajoutez « hide: true » pour la retirer'
  return slide.frontmatter.draft ? [{ ...placeOf(slide, slide.raw.search(DRAFT_LINE)), message }] : []
}

function checkUnexported({ file, line, frontmatter }: SourceSlide): Problem[] {
  const message = '« export » laisse cette diapositive dans le site et le fichier HTML : « hide: true » l’en retire'
  return isExported(frontmatter) ? [] : [{ file, line, message }]
}

function checkSlots(slide: SourceSlide, root: string): Problem[] {
  const layout = layoutSource(slide, root)
  return [...withoutCode(slide.content).matchAll(SLOT_LINE)]
    .filter(([, name]) => layout !== '' && !layout.includes(`name="${name}"`))
    .map(([line, name]) => ({
      ...placeOf(slide, slide.raw.indexOf(line.trim())),
      message: `cette mise en page n’affiche pas ce qui suit ::${name}:: : effacez-le, ou mettez-le en commentaire`,
    }))
}

function checkCommentsReadAsText(source: Source): Problem[] {
  return [...withoutCode(blankComments(source.raw)).matchAll(/(?<![\\"'])<!(?:--|[–—])/g)].map(({ index }) => ({
    ...placeOf(source, index),
    message: 'ce commentaire est lu comme du texte : écrivez <!-- … -->, sans retrait en début de ligne',
  }))
}

function checkHiddenElements(source: Source): Problem[] {
  return [...withoutCode(blankComments(source.raw)).matchAll(HIDDEN_ELEMENT)].map(({ 1: attribute, index }) => ({
    ...placeOf(source, index),
    message: `« ${attribute.replace(/=.*/s, '')} » cache cet élément sans le retirer : effacez-le, ou mettez-le en commentaire`,
  }))
}
