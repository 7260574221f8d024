/**
 * Model of the placement board: one to seven control planes on one to three sites, any of which can be lost. As in
 * Raft, the majority is computed over all declared members, including lost ones.
 */
import { countVotes, type Layout, type VoteCount } from '../../../sim/ui/study.ts'

export const SITES = ['A', 'B', 'C'] as const
export type Site = (typeof SITES)[number]
export const MAX_CONTROL_PLANES = 7

export interface ControlPlane {
  readonly name: string
  readonly site: Site
  readonly lost: boolean
}

export interface Board {
  readonly sites: readonly Site[]
  readonly lostSites: readonly Site[]
  readonly controlPlanes: readonly ControlPlane[]
}

export type Move =
  | { readonly type: 'place'; readonly name: string; readonly site: Site }
  | { readonly type: 'toggle'; readonly name: string }
  | { readonly type: 'toggle-site'; readonly site: Site }
  | { readonly type: 'add' | 'remove'; readonly site: Site }
  /** Adds site C, or removes it along with its control planes. */
  | { readonly type: 'third' }

/**
 * Parses a placement as written in slides: control planes per site ("2/1"), then lost sites or control plane numbers
 * ("2/1 −A", "5 −4 −5"). A hyphen or a dash can stand for the minus sign, which keyboards lack.
 *
 * @throws Error if the placement is invalid
 */
export function parseBoard(placement: string): Board {
  const [layout, ...lostTokens] = placement.split(' ')
  const counts = layout.split('/').map(Number)
  const total = counts.reduce((a, b) => a + b, 0)
  if (
    counts.length > SITES.length ||
    counts.some(n => !Number.isInteger(n) || n < 0) ||
    total < 1 ||
    total > MAX_CONTROL_PLANES
  ) {
    throw new Error(
      `« ${placement} » n’est pas un placement de 1 à ${MAX_CONTROL_PLANES} control planes sur 1 à 3 sites.`,
    )
  }
  const sites = SITES.slice(0, counts.length)
  const siteByIndex = counts.flatMap((count, i) => Array.from({ length: count }, () => sites[i]))
  const lostNames = lostTokens.map(l => l.slice(1))
  const areLossesValid = lostNames.every(
    (name, i) =>
      /^[−–-]/.test(lostTokens[i]) &&
      ((sites as readonly string[]).includes(name) || siteByIndex[Number(name) - 1] !== undefined),
  )
  if (!areLossesValid) throw new Error(`« ${placement} » perd quelque chose qui n’y est pas.`)
  return {
    sites,
    lostSites: sites.filter(site => lostNames.includes(site)),
    controlPlanes: siteByIndex.map((site, i) => ({
      name: `cp${i + 1}`,
      site,
      lost: lostNames.includes(String(i + 1)),
    })),
  }
}

/** Returns the board after a move, or the same object if the move does not apply. */
export function applyMove(board: Board, move: Move): Board {
  const { sites, lostSites, controlPlanes } = board
  switch (move.type) {
    case 'place': {
      if (!sites.includes(move.site) || controlPlanes.some(c => c.name === move.name && c.site === move.site))
        return board
      return { ...board, controlPlanes: controlPlanes.map(c => (c.name === move.name ? { ...c, site: move.site } : c)) }
    }
    case 'toggle':
      return { ...board, controlPlanes: controlPlanes.map(c => (c.name === move.name ? { ...c, lost: !c.lost } : c)) }
    case 'toggle-site':
      return {
        ...board,
        lostSites: lostSites.includes(move.site) ? lostSites.filter(s => s !== move.site) : [...lostSites, move.site],
      }
    case 'add': {
      if (controlPlanes.length >= MAX_CONTROL_PLANES || !sites.includes(move.site)) return board
      const unusedName = Array.from({ length: MAX_CONTROL_PLANES }, (_, i) => `cp${i + 1}`).find(
        name => !controlPlanes.some(c => c.name === name),
      )!
      return { ...board, controlPlanes: [...controlPlanes, { name: unusedName, site: move.site, lost: false }] }
    }
    case 'remove': {
      const last = controlPlanes.findLast(c => c.site === move.site)
      return last && controlPlanes.length > 1
        ? { ...board, controlPlanes: controlPlanes.filter(c => c !== last) }
        : board
    }
    case 'third': {
      if (sites.length < 3) return { ...board, sites: SITES }
      const remaining = controlPlanes.filter(c => c.site !== 'C')
      return remaining.length > 0
        ? { sites: SITES.slice(0, 2), lostSites: lostSites.filter(s => s !== 'C'), controlPlanes: remaining }
        : board
    }
  }
}

export const isLost = ({ lostSites }: Board, { lost, site }: ControlPlane): boolean => lost || lostSites.includes(site)

export function votesOf(board: Board): VoteCount {
  return countVotes(board.controlPlanes.length, board.controlPlanes.filter(c => !isLost(board, c)).length)
}

export function layoutOf({ sites, controlPlanes }: Board): Layout {
  return sites.map(site => controlPlanes.filter(c => c.site === site).length)
}

export function proposedLayout(board: Board): Layout {
  const layout = layoutOf(board)
  return layout.length === 3 && layout[2] === 0 ? layout.slice(0, 2) : layout
}
