/** Maps the named colours of drawings (tones) to the CSS variables (tokens) of `styles/colours.css`. */

/** `ink` is for text and strokes, and `fill` for a background under white text. `a`, `b` and `c` are the sites. */
const TOKENS = {
  ink: { ink: 'ink', fill: 'ink-fill' },
  quiet: { ink: 'ink-quiet', fill: 'neutral' },
  good: { ink: 'good', fill: 'good-fill' },
  warning: { ink: 'warning', fill: 'warning-fill' },
  bad: { ink: 'bad', fill: 'bad-fill' },
  vote: { ink: 'vote', fill: 'vote-fill' },
  a: { ink: 'site-a-text', fill: 'site-a' },
  b: { ink: 'site-b-text', fill: 'site-b' },
  c: { ink: 'site-c-text', fill: 'site-c' },
  lost: { ink: 'lost-ink', fill: 'lost' },
  gold: { ink: 'gold', fill: 'gold' },
  crown: { ink: 'crown', fill: 'crown' },
  white: { ink: 'white', fill: 'white' },
  black: { ink: 'black', fill: 'black' },
} as const

export type Tone = keyof typeof TOKENS

export const inkOf = (tone: Tone) => `var(--${TOKENS[tone].ink})`
export const fillOf = (tone: Tone) => `var(--${TOKENS[tone].fill})`
/** The attributes of a lost shape, which is dark and dashed. */
export const LOST_LOOK = { 'fill': fillOf('lost'), 'stroke': inkOf('lost'), 'stroke-dasharray': '8 8' } as const

export const siteTone = (index: number): Tone => (['a', 'b'] as const)[index] ?? 'c'
export const tintOf = (index: number) => `var(--site-${siteTone(index)}-tint)`
