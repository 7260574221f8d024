/** Draws a scene without a browser, so that properties read what a visitor sees and hears instead of the view. */
import { setImmediate } from 'node:timers/promises'
import { Window } from 'happy-dom'
import { h } from 'vue'
import { renderToString } from 'vue/server-renderer'
import type { AnyRenderer, SceneText } from '../../../components/scene/renderer.ts'
import { readGeometry, type Geometry } from './geometry.ts'

export interface Picture {
  /** Its classes, colours, labels and texts, without positions or sizes. */
  readonly scene: Element
  readonly geometry: Geometry
  /** What a screen reader is given. */
  readonly description: SceneText
}

/** Most of the time that parsing takes. */
const GEOMETRY =
  /<!--.*?-->| (?:d|c?[xy]|rx?|width|height|style|transform|stroke-[\w-]+|text-anchor)="[^"]*"| data-v-\w+/g

const { document } = new Window()

export async function drawPicture(renderer: AnyRenderer, view: unknown, at: number, props = {}): Promise<Picture> {
  // happy-dom caches queries in weak references, which are only released between two tasks.
  await setImmediate()
  const scene = document.createElement('div')
  const markup = await renderToString(h(renderer.scene, { view, at, interactive: false, ...props }))
  scene.innerHTML = markup.replace(GEOMETRY, '').replaceAll('</tspan>', ' </tspan>')
  return {
    scene: scene as unknown as Element,
    geometry: readGeometry(markup),
    description: renderer.describeScene(view),
  }
}

/** The texts of the elements that match a CSS selector, with ordinary spaces. */
export const textsOf = ({ scene }: Picture, selector: string): string[] =>
  [...scene.querySelectorAll(selector)].map(element => element.textContent.replace(/\s+/g, ' ').trim())

export const RED_TEXT = 'text[fill="var(--bad)"]'

const labelsOf = ({ scene }: Picture, selector: string) =>
  [...scene.querySelectorAll(selector)].map(element => element.getAttribute('aria-label') ?? '')

/** A heading is « Site A : éteint », « Cluster A », « Site A, cluster prod » or a bare name. */
export const darkSitesOf = (picture: Picture): string[] =>
  labelsOf(picture, '.site.off .site-name').map(label => /^(?:Site\s|Cluster\s)?([^\s,]+)/.exec(label)![1])

/** Such as “A–B”. Kafka does not draw the links to its clients, but says on a site's roof that one is cut. */
export const cutLinksOf = (picture: Picture): string[] => [
  ...labelsOf(picture, '.link.cut').map(label => /(\S+) et (\S+)\s:/.exec(label)!.slice(1).join('–')),
  ...labelsOf(picture, '.member-cut').map(label => /(\S+) (?:et|vers) (\S+)$/.exec(label)!.slice(1).join('–')),
  ...labelsOf(picture, '.site-name').flatMap(
    label => label.match(/\S+(?=\s: coupé des clients)/)?.[0].concat('–Clients') ?? [],
  ),
]

/** The cut links according to the description, which also has those that are not drawn. */
export const describedCutLinksOf = ({ description }: Picture): string[] =>
  description.lists
    .flatMap(({ items }) => items)
    .flatMap(item => /^D[eu] (?:site )?(\S+) (?:à|au site) (\S+)\s: coupé/.exec(item)?.slice(1).join('–') ?? [])

export const stoppedMachinesOf = (picture: Picture): string[] =>
  labelsOf(picture, '[aria-label*="arrêté"]').map(label => label.split(/[ ,]/)[0])

/** A host has no shape of its own: it is seen through those of its VMs that are drawn, and do not run. */
export const stoppedHostsOf = (picture: Picture): string[] =>
  labelsOf(picture, '[aria-label*=", hôte "]:not([aria-label*=", tourne"])').map(
    label => /, hôte ([^\s,]+)/.exec(label)![1],
  )
