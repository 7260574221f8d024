/** Elasticsearch defaults that the UI also uses. This file has no imports, so it does not load the simulator. */

/** cluster.election.initial_timeout, .back_off_time, .max_timeout, .duration, µs. */
export const ELECTION_TIMING = { initial: 100_000, backOff: 100_000, max: 10_000_000, duration: 500_000 }
