/** The compared architectures, for a reader who assumes other durations. A build replaces this module with its value. */
import { readArchitectureFiles } from './comparison.ts'

export const architectureFiles = readArchitectureFiles()
