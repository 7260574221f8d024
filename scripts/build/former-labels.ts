/**
 * Makes an entry of `labels` that names a former text apply to the text that took its place. The build adds those
 * entries, so that no page downloads the table.
 */
import type { Plugin } from 'vite'
import { labelKey } from '../../core/wording/labels.ts'
import { isFields } from '../../sim/catalogue/merge.ts'
import { readThemeConfig, renamerOf } from './application.ts'
import { readDeck, ROOT, type SourceSlide } from './deck.ts'
import { ANY_SLIDE, FORMER_TEXTS } from './former-texts.ts'

type Rename = (text: string) => string

/** What `{n}` stands for in the table: a number, a duration such as « 1 min 3 s », or the 2 of the broker b2. */
const NUMBER = /(?<=\b|^b)\d+(?:\smin\s\d+\ss\b|\s(?:min|s)\b)?/g

/** The texts that replaced `text` on this slide: none if it was removed, and undefined if it is no former text. */
export function successorsOf(text: string, slide: SourceSlide, rename: Rename): string[] | undefined {
  const scenario = slide.scenarios?.scenario
  const scopes = [slide.frontmatter.routeAlias, `world ${scenario?.world.replace('-etcd', '')}`, ANY_SLIDE]
  const rows = scopes.flatMap(scope => Object.entries(FORMER_TEXTS[String(scope)] ?? {}))
  const keys = [text, text.replace(NUMBER, '{n}')].map(each => labelKey(rename(each)))
  const row = rows.find(([former]) => keys.includes(labelKey(rename(former))))
  if (!row) return undefined
  return [row[1]].flat().map(successor => {
    const numbers = [...(text.match(NUMBER) ?? [])]
    return successor.replaceAll('{n}', () => numbers.shift()!)
  })
}

/** The slide's `labels`, with an entry for each successor that has none of its own. */
export function currentLabelsOf(slide: SourceSlide, rename: Rename): object {
  const { labels } = slide.frontmatter
  const entries = Object.entries(isFields(labels) ? labels : {})
  const key = (text: string) => labelKey(rename(text))
  const written = new Set(entries.map(([text]) => key(text)))
  const added = entries.flatMap(([text, replacement]) =>
    (successorsOf(text, slide, rename) ?? []).filter(each => !written.has(key(each))).map(each => [each, replacement]),
  )
  return Object.fromEntries([...entries, ...added])
}

/** Only Slidev's module of a slide has its whole frontmatter, with the keys of `src:` and `defaults:`. */
export function formerLabels(): Plugin {
  return {
    name: 'deck:former-labels',
    async transform(code, id) {
      const no = /__slidev_(\d+)\.frontmatter$/.exec(id)?.[1]
      if (!no || !code.includes('"labels":')) return
      const slide = (await readDeck(ROOT)).slides[Number(no) - 1]
      if (!slide?.frontmatter.labels) return
      const labels = JSON.stringify(currentLabelsOf(slide, renamerOf(readThemeConfig(ROOT))))
      return { code: `${code}\nfrontmatterData.labels = ${labels}`, map: null }
    },
  }
}
