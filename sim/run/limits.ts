/**
 * Size limits on input from files, links and other windows, so that none can freeze the page or exhaust memory.
 * World-specific limits (members, sites, strings) are in each world's schema.
 */

export const STEP_LIMIT = 500
export const LOG_LIMIT = 2_000
/** Events handled in one run before it stops with an error. */
export const EVENT_LIMIT = 5_000_000
/** Longest id (scenario, world, event, action), title and caption, in characters. */
export const ID_LIMIT = 60
export const TITLE_LIMIT = 200
export const CAPTION_LIMIT = 300
export const CONDITION_LIMIT = 20
export const CONDITION_VALUE_LIMIT = 100
export const ANSWER_LIMIT = 6
/** Choices in a scenario, and characters on a choice's button. */
export const CHOICE_LIMIT = 6
export const LABEL_LIMIT = 30
/** Increment when the same scenario, seed and log give a different run. Links and trace files store it. */
export const ENGINE_VERSION = 19
/** Characters in a share link's URL fragment. */
export const LINK_LIMIT = 100_000
