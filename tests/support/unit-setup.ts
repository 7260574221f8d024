/** Runs before each file of the `unit` project. Files share a process, and with it the report of the last build. */
import { beforeEach } from 'vitest'
import { addToReport } from '../../scripts/build/privacy/build-report.ts'

beforeEach(() => addToReport({ publishedFiles: [], leftOutFiles: [], loadedScenarios: [] }))
