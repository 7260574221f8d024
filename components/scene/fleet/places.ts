/** What the fleet's wide and phone layouts have in common. */
import type { SiteView } from '../../../sim/ui/fleet.ts'
import { bothWays, ROOF_OVERHANG, straightLink, type Box, type Point, type SceneLayout } from '../kit/layout.ts'

interface Sized extends Point {
  readonly size: number
}

export interface TextPlace extends Point {
  readonly width: number
  readonly size?: number
  readonly lines?: number
}

export interface FleetLayout extends SceneLayout {
  readonly portrait: boolean
  readonly places: Readonly<Record<string, SitePlaces>>
  readonly users: Readonly<Record<string, Box>>
  /** The text about lost writes. */
  readonly loss: TextPlace
  readonly note: Box
  /** Above the link between the first two sites. */
  readonly linkCaption?: TextPlace
  /** Of the caption's line about a silence, if there is room for it under the link. */
  readonly silenceY?: number
  /** The person who promotes a replica, in the empty place of a third site. */
  readonly decider?: Point
  /** A hub inside the first site. */
  readonly hostedHub?: Box
  /** On the map, groups of users are named under their faces, or in a list. */
  readonly namesFaces?: boolean
  readonly usersList?: Point
}

export interface SitePlaces {
  readonly database: Sized
  readonly databaseLabel: TextPlace
  /** Whoever promoted the database, in a layout without a `decider`. */
  readonly person: Sized & { readonly label?: string }
  /** The script that promotes the database, if there is room for it. */
  readonly script?: Point & { readonly label: Point }
  /** Where customers go: the application, or the database of a site without a cluster. */
  readonly front: Sized
  /** The application's version, if there is no room for it above. */
  readonly version?: Point
  /** The count of the purchases that the databases do not share, and their row if there is room for it. */
  readonly shelf?: TextPlace & { readonly parcelsY?: number }
  readonly controlPlane?: ControlPlanePlaces
}

export interface ControlPlanePlaces {
  readonly voters: Box
  readonly api: Box
  /** Absent without a hub. */
  readonly policy?: Box
}

export const NOTE_HEIGHT = 66

export const isOnlyHub = ({ hub, cluster, holder }: SiteView) => hub !== null && !cluster && !holder

/** A hub between two clusters or on the first, with which the multi-cluster tools are drawn. */
export const hasTools = (sites: readonly SiteView[]) =>
  sites.slice(0, 2).every(site => site.cluster) &&
  (sites.length === 2 ? sites[0].hub !== null : sites.length === 3 && isOnlyHub(sites[2]))

export function placeHub(layout: FleetLayout, [left, right, hub]: readonly SiteView[], box: Box, linkY: number) {
  const placed = { ...layout, sites: { ...layout.sites, [hub.name]: box } }
  return withLinkAt(withLinkAt(placed, left.name, hub.name, linkY), hub.name, right.name, linkY)
}

/** A level link without a label, from a site to one on its right. */
export function withLinkAt(layout: FleetLayout, from: string, to: string, y: number): FleetLayout {
  const [a, b] = [layout.sites[from], layout.sites[to]]
  const { points, middle, hit } = straightLink({ x: a.x + a.width - ROOF_OVERHANG, y }, { x: b.x + ROOF_OVERHANG, y })
  return { ...layout, links: { ...layout.links, ...bothWays(from, to, { points, middle, hit }) } }
}
