/** Decodes the URL fragment of a shared simulation synchronously, for tests. Follows the same steps as `openLink`. */
import {
  checkLink,
  readPayload,
  resolvePayload,
  validateScenarioRef,
  type DecodedLink,
  type ReadLink,
} from '../../sim/formats/link.ts'
import type { AnyWorld } from '../../sim/kernel/world.ts'
import type { Scenario } from '../../sim/run/scenario.ts'

/** Decodes a fragment against the current scenarios, without checking that the simulated system accepts it. */
export function readLink(fragment: string, findScenario: (id: string) => Scenario | undefined): ReadLink {
  const payload = readPayload(fragment)
  // `story` embeds a `whole` scenario or names one by id. `validateScenarioRef` returns an error if it is malformed.
  const { story } = payload
  const scenario =
    story === null || validateScenarioRef(story)
      ? undefined
      : 'whole' in story
        ? (story.whole as Scenario)
        : findScenario(story.id)
  return resolvePayload(payload, scenario)
}

/** Decodes and validates a fragment against the current scenarios. `openLink` also supports older revisions. */
export function decodeLink(
  fragment: string,
  findScenario: (id: string) => Scenario | undefined,
  world: AnyWorld,
): DecodedLink {
  return checkLink(readLink(fragment, findScenario), world)
}
