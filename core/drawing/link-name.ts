export interface LinkEnds {
  readonly from: string
  readonly to: string
}

/** The name of the link between two sites, in a scene's layout and under a cue's `focus`. */
export const linkName = ({ from, to }: LinkEnds) => `${from}–${to}`
