/**
 * Every breakpoint of the deck. Scripts read one with `useMediaQuery(BREAKPOINTS.narrow)`, and styles with
 * `@media (--narrow)`, which `scripts/build/breakpoints.ts` expands.
 */
const NARROW = '(max-width: 700px)'
const PHONE_WIDTH = '(max-width: 639px)'
const PHONE_HEIGHT = '(max-height: 500px)'
const UPRIGHT = '(orientation: portrait)'
const TOUCH = '(pointer: coarse)'

export const BREAKPOINTS = {
  /** No room for a side column beside a slide. */
  'medium': '(max-width: 999px)',
  'narrow': NARROW,
  /** As narrow as an upright phone; `wide` is the opposite. */
  'phone-width': PHONE_WIDTH,
  'wide': '(min-width: 640px)',
  'small-phone': '(max-width: 374px)',
  'short': '(max-height: 700px)',
  /** As short as a phone held sideways. */
  'phone-height': PHONE_HEIGHT,
  /** At least a tablet, in both dimensions. */
  'large': '(min-width: 640px) and (min-height: 600px)',
  'upright': UPRIGHT,
  /** Too narrow for a slide's shape, so figures and scenes stack their parts. */
  'portrait': `${UPRIGHT} and ${NARROW}`,
  'touch': TOUCH,
  /** A phone in either orientation. It is a list, so it cannot be combined with `and`. */
  'phone': `${TOUCH} and ${PHONE_WIDTH}, ${TOUCH} and ${PHONE_HEIGHT}`,
} as const
