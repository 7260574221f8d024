/** Links, traces and scenario files. */
export { validateFileSize } from '../formats/json.ts'
export { anchorOf, encodeLink, playedScenario, type SharedRun } from '../formats/link.ts'
export { isArchived, revisionOf } from '../formats/revisions.ts'
export { openLink } from '../formats/share.ts'
export { decodeText } from '../formats/decode-text.ts'
export { eventsOf, openShared, readTrace, verifyTrace, writeTrace } from '../formats/trace-file.ts'
