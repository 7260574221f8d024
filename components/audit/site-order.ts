/** As in the scenes: A on the left, B on the right, and a third site between them. Takes A, B, C… */
export const leftToRight = <T>(sites: readonly T[]) => (sites.length === 3 ? [sites[0], sites[2], sites[1]] : sites)

/** @param position from the left */
export const siteColour = (position: number, count: number) =>
  `var(--site-${(count === 3 ? 'acb' : 'ab')[position] ?? 'c'})`
