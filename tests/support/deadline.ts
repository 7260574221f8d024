/** The time limits of all tests. They end a test that is stuck, and are too long for a slow machine to reach. */

/** How long a condition may take to become true. */
export const TIMEOUT_MS = 180_000

/** How long a whole test or hook may take. Some build a deck, or play all its clicks. */
export const TEST_TIMEOUT_MS = 1_800_000
