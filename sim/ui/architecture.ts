/** The architecture that a visitor builds in the lab: its settings, its scenario, its link, and advice on a failure. */
export { causeOf } from '../architecture/cause.ts'
export { composeFile } from '../architecture/compose.ts'
export { failuresOf, findCure, Harm, harmOf, type Change, type Cure } from '../architecture/cure.ts'
export {
  ARCHITECTURE_LINK_PREFIX,
  decodeArchitectureLink,
  encodeArchitectureLink,
  type SharedArchitecture,
} from '../architecture/link.ts'
export {
  COMPARED,
  comparedKeyOf,
  ENTRY_POINTS,
  hasThirdSite,
  hasVoteOnC,
  missingFor,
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
