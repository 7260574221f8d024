/** `npm run typecheck`: vue-tsc with TypeScript's native checker, which its own command cannot select. */
import { createRequire } from 'node:module'
import process from 'node:process'
import { run } from 'vue-tsc'

const OLDEST_GLIBC = '2.35'

/** The native library does not load with an older glibc, as on RHEL 9, or with musl, which reports no version. */
function supportsNativeChecker(): boolean {
  if (process.platform !== 'linux') return true
  const { header } = process.report.getReport() as { header: { glibcVersionRuntime?: string } }
  return (header.glibcVersionRuntime ?? '0').localeCompare(OLDEST_GLIBC, 'en', { numeric: true }) >= 0
}

const compiler = supportsNativeChecker() ? 'typescript-native-bridge' : 'typescript'
run(createRequire(import.meta.url).resolve(`${compiler}/lib/tsc`))
