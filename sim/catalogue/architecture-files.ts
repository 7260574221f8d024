/** The compared architectures, for a reader who assumes other durations. A build inlines this module's value. */
import { readArchitectureFiles } from './comparison.ts'

export const architectureFiles = readArchitectureFiles()
