/**
 * Records the project's scenarios and their archived revisions as public, so that a public build does not list them.
 * For maintainers, after rewording a scenario: `npm run release:scenarios`.
 */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { ROOT } from '../../scripts/build/deck.ts'
import released from '../../scripts/build/privacy/released-scenarios.json' with { type: 'json' }
import { fingerprintOf, readBundledScenarios } from '../../scripts/build/privacy/scenarios.ts'

// The earlier ones stay, since speakers may keep the scenarios of an earlier release.
const fingerprints = new Set([...released, ...(await readBundledScenarios(ROOT)).map(fingerprintOf)])
const file = join(ROOT, 'scripts/build/privacy/released-scenarios.json')
writeFileSync(file, `${JSON.stringify([...fingerprints].sort(), null, 2)}\n`)
