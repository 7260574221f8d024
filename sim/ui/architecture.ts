/** The architecture that a visitor builds in the lab: its settings, its scenario, its link, and advice on a failure. */
export { causeOf, needsEvents } from '../architecture/cause.ts'
export { composeFile } from '../architecture/compose.ts'
export { failuresOf, offeredFailure } from '../architecture/failures.ts'
export { alwaysNeedsPerson, decidingChancesOf, Harm, harmOf, worstOf, type Worsening } from '../architecture/harm.ts'
export { findCure, type Change, type Cure } from '../architecture/cure.ts'
export { ARCHITECTURE_LINK_PREFIX, decodeArchitectureLink, encodeArchitectureLink } from '../architecture/link.ts'
export {
  COMPARED,
  comparedKeyOf,
  ENTRY_POINTS,
  hasThirdSite,
  hasTwoSiteDatabase,
  hasVoteOnC,
  missingFor,
  preferredSiteOf,
  REMEDIES,
  SITE_NAMES,
  withControlPlane,
  withRemedy,
  withSettings,
  type Architecture,
  type ComparedKey,
  type EntryPoint,
  type Remedy,
} from '../architecture/settings.ts'
export {
  chancesThat,
  everyEndingOf,
  isReversed,
  outcomeIn,
  reverse,
  withEnding,
  type Chance,
} from '../catalogue/endings.ts'
export type { Ending } from '../catalogue/outcome.ts'
export { actionsOf, isSamePart, MAX_GESTURES, type DrawnPart, type Gesture } from '../architecture/gestures.ts'
