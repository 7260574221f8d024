/** On the map, the card of a side's workers, between its database and the third site. */
import { boxAround } from '../../kit/layout.ts'
import type { RequestLayout } from './layout.ts'

/** `offset` is from the database to the middle of the card. */
const CARD = { width: 156, height: 104, offset: 138 }

export function workerCardOf({ places, width }: RequestLayout, site: string) {
  const { database } = places[site]
  const inwards = Math.sign(width / 2 - database.x)
  const at = (dx: number, dy = 0) => ({ x: database.x + inwards * (CARD.offset + dx), y: database.y + dy })
  return {
    box: boxAround(at(0), CARD.width, CARD.height),
    name: at(0, -28),
    status: at(0, 17),
    /** Where the reports leave. */
    exit: at(CARD.width / 2),
  }
}
