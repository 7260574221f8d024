/** The script as an HTML document that needs no other file. It leaves an empty frame for each picture. */
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import { escapeHtml } from '../../../../core/html.ts'
import { timerTextOfSeconds } from '../../../../sim/kernel/durations.ts'
import { ROOT } from '../../../deck/deck.ts'
import type { Script, ScriptSlide } from './content.ts'
import type { Passage } from './passages.ts'
import type { SkipCondition } from './variants.ts'

/** Each frame is a link to this scheme and its picture's number, because a PDF records the position of its links. */
export const PICTURE_SCHEME = 'picture:'

const FONT_SHEETS = ['next/wght.css', 'next/wght-italic.css', 'mono/wght.css'].map(
  name => `@fontsource-variable/atkinson-hyperlegible-${name}`,
)

const ALL_OF = new Intl.ListFormat('fr')
const ONE_OF = new Intl.ListFormat('fr', { type: 'disjunction' })

/** @param aspectRatio the width of a picture over its height */
export function scriptHtml({ title, cut, speakers, voices, slides, appendix }: Script, aspectRatio: number): string {
  const styles = [
    ...FONT_SHEETS.map(embeddedFonts),
    readFileSync(join(ROOT, 'styles/colours.css'), 'utf8'),
    readFileSync(join(import.meta.dirname, 'script.css'), 'utf8'),
  ]
  const version = cut === undefined ? 'version complète' : `version de ${cut}\u00A0min`
  return `<!doctype html>
    <html lang="fr" style="--aspect-ratio: ${aspectRatio}">
    <meta charset="utf-8">
    <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'; font-src data:">
    <title>${escapeHtml(title)}\u00A0: script</title>
    <style>${styles.join('\n')} @page { @bottom-center { content: '${version}' } }</style>
    <header>${escapeHtml([title, ...speakers].join(' · '))}</header>
    ${slides.map((slide, i) => slideHtml(slide, voices, slide.chapter !== slides[i - 1]?.chapter)).join('\n')}
    ${appendixHtml(appendix)}
    ${variantsHtml(slides, voices)}`
}

function slideHtml(slide: ScriptSlide, voices: string[], opensChapter: boolean): string {
  const { no, title, chapter, secondsLeft, isSkippable, picture, clicks, variants } = slide
  const rows = clicks.map((passages, click) => {
    const hasVariant = variants.some(variant => variant.click === click)
    return clickHtml(
      click,
      passages.map(passage => passageHtml(passage, voices)),
      hasVariant,
    )
  })
  return `<section class="slide">
    <div class="opening">
      ${opensChapter && chapter ? `<h1 class="chapter">${escapeHtml(chapter)}</h1>` : ''}
      <div class="heading">
        <h2>${no} · ${escapeHtml(title)}${isSkippable ? ' <span class="tag">peut sauter</span>' : ''}</h2>
        <b class="time">reste ${timerTextOfSeconds(secondsLeft)}</b>
      </div>
    </div>
    <a class="picture" href="${PICTURE_SCHEME}${picture}" aria-hidden="true"></a>
    ${rows.join('\n')}
  </section>`
}

function clickHtml(click: number, passages: string[], hasVariant = false): string {
  const mark = click > 0 ? `<b>clic\u00A0${click}</b>` : ''
  return `<div class="click">
    <div class="margin">${mark}${hasVariant ? '<i>variante</i>' : ''}</div>${passages.join('')}
  </div>`
}

function passageHtml({ voice, isPrivate, html }: Passage, voices: string[], condition = ''): string {
  const speaker = voice === undefined ? undefined : voices[voice]
  const [kind, label] = isPrivate ? ['private', 'Privé'] : speaker ? [`voice-${voice}`, speaker] : ['', '']
  const tag = condition && `<span class="tag">${condition}</span> `
  return `<div class="passage ${kind}">${tag}${label && `<b class="label">${escapeHtml(label)}</b> `}${html}</div>`
}

function appendixHtml(slides: ScriptSlide[]): string {
  if (slides.length === 0) return ''
  return `<section class="appendix">
    <h1>Annexes</h1>
    <p>Pendant les questions, tapez G, puis le numéro. Leurs notes sont dans la fenêtre du présentateur.</p>
    <ol>${slides.map(({ no, title }) => `<li value="${no}">${escapeHtml(title)}</li>`).join('')}</ol>
  </section>`
}

function variantsHtml(slides: ScriptSlide[], voices: string[]): string {
  const sections = slides
    .filter(({ variants }) => variants.length > 0)
    .map(({ no, title, variants }) => {
      const rows = variants.map(({ click, passages }) =>
        clickHtml(
          click,
          passages.map(each => passageHtml(each, voices, each.saidIf.map(conditionText).join(', '))),
        ),
      )
      return `<h2>${no} · ${escapeHtml(title)}</h2>${rows.join('\n')}`
    })
  if (sections.length === 0) return ''
  return `<section class="variants">
    <h1>Si vous sautez des diapositives</h1>
    <p>Ces textes remplacent ceux qui sont marqués «\u00A0variante\u00A0». Un passage grisé ne se dit que dans le cas indiqué.</p>
    ${sections.join('\n')}
  </section>`
}

function conditionText({ keyword, slideNos }: SkipCondition): string {
  const slides = slideNos.map(no => `la\u00A0${no}`)
  return keyword === 'si' ? `si vous gardez ${ONE_OF.format(slides)}` : `si vous sautez ${ALL_OF.format(slides)}`
}

function embeddedFonts(styleSheet: string): string {
  const file = createRequire(import.meta.url).resolve(styleSheet)
  return readFileSync(file, 'utf8').replaceAll(
    /url\((.+?)\)/g,
    (_, font: string) => `url(data:font/woff2;base64,${readFileSync(join(dirname(file), font), 'base64')})`,
  )
}
