/** Lays out VM recoveries as lanes on one time axis that starts at the loss of site A, in canvas coordinates. */
import type { Recovery } from '../../composables/study/recoveries.ts'
import { spanText } from '../../composables/times.ts'

/**
 * `left` and `right` bound the time axis, `top` is the first lane's y and `row` a lane's height. The positions of the
 * icon, title, RPO and RTO are relative to their lane.
 */
export const FRAME = {
  width: 1168,
  height: 500,
  left: 130,
  right: 810,
  top: 40,
  row: 140,
  axisY: 460,
  icon: { x: 56, y: 56 },
  title: { x: 130, y: 10 },
  rpo: { x: 905, y: 58 },
  rto: { x: 1095, y: 58 },
} as const
/** On an upright phone, the title goes above the lane and the figures under it. */
export const PORTRAIT_FRAME = {
  width: 600,
  height: 750,
  left: 44,
  right: 600,
  top: 56,
  row: 226,
  axisY: 696,
  icon: { x: 44, y: -12, size: 60 },
  title: { x: 100, y: -12, width: 500, lines: 2 },
  rpo: { x: 250, y: 144 },
  rto: { x: 536, y: 144 },
} as const
const MINUTE = 60_000_000
/** Extra axis length after the slowest recovery, for the « API » label. */
const AXIS_TAIL = 2.5 * MINUTE

interface Segment {
  /** In order: failure detection, the operator's reaction, VM boot, API available. */
  readonly kind: 'silence' | 'person' | 'boot' | 'api'
  readonly x: number
  readonly width: number
  /** Label drawn above the segment, or inside it for 'api'. */
  readonly text: string
}
export interface Lane {
  readonly scenario: string
  readonly y: number
  readonly segments: readonly Segment[]
  /** Formatted data loss (RPO) and API downtime (RTO). */
  readonly rpo: string
  readonly rto: string
}

const BOOT_LABELS = {
  backup: 'restauration, démarrage',
  replica: 'démarrage',
  disk: 'vSphere HA, sans humain',
} as const

export const STORAGE_LABELS = {
  backup: {
    name: 'Sans réplication',
    icon: 'hard-drive',
    describeCopy: ({ copyInterval }: Recovery) =>
      `une sauvegarde par ${copyInterval === 60 * MINUTE ? 'heure' : spanText(copyInterval)}`,
  },
  replica: {
    name: 'Asynchrone',
    icon: 'arrows-clockwise',
    describeCopy: ({ copyInterval }: Recovery) => `une réplique toutes les ${spanText(copyInterval)}`,
  },
  disk: {
    name: 'Synchrone',
    icon: 'scales',
    describeCopy: ({ witness }: Recovery) => `le même disque, et un témoin sur ${witness}`,
  },
} as const

const minutesText = (micros: number) => (micros === 0 ? '0' : `${Math.round(micros / MINUTE)}\u00A0min`)

/** The scale covers all lanes, so revealing one does not move the others. */
export function layOutRecoveries(recoveries: readonly Recovery[], frame: typeof FRAME | typeof PORTRAIT_FRAME = FRAME) {
  const axisDuration = Math.max(...recoveries.map(r => r.apiRestoredAt)) + AXIS_TAIL
  const xOf = (at: number) => frame.left + (at / axisDuration) * (frame.right - frame.left)
  const segment = (kind: Segment['kind'], from: number, to: number, text: string): Segment => ({
    kind,
    x: xOf(from),
    width: xOf(to) - xOf(from),
    text,
  })
  const lanes = recoveries.map((r, i): Lane => {
    const bootStart = r.operatorActedAt ?? r.declaredLostAt
    return {
      scenario: r.scenario,
      y: frame.top + i * frame.row,
      rpo: minutesText(r.rpo),
      rto: minutesText(r.rto),
      segments: [
        segment('silence', 0, r.declaredLostAt, ''),
        ...(r.operatorActedAt === null ? [] : [segment('person', r.declaredLostAt, r.operatorActedAt, 'un humain')]),
        segment('boot', bootStart, r.apiRestoredAt, BOOT_LABELS[r.from]),
        segment('api', r.apiRestoredAt, axisDuration, 'API'),
      ],
    }
  })
  const minutes = Math.floor(axisDuration / MINUTE)
  const tickStep = 5 * Math.ceil((minutes + 1) / 30)
  return {
    lanes,
    ticks: Array.from({ length: Math.floor(minutes / tickStep) + 1 }, (_, i) => i * tickStep).map(m => ({
      x: xOf(m * MINUTE),
      text: m === 0 ? 'A perdu' : `${m}\u00A0min`,
    })),
  }
}
