/**
 * An ESLint rule that refuses import cycles, including those through types. `import()` is exempt, since it orders
 * nothing at load time. Other files are scanned with a pattern instead of being parsed, which keeps the rule fast.
 */
import { existsSync, readFileSync } from 'node:fs'
import { dirname, relative, resolve } from 'node:path'
import { memoize } from 'es-toolkit/function'
import type { Rule } from 'eslint'

const RELATIVE_IMPORT = /^(?:import|export) (?:[\w\s{},*$]+ from )?'(\.[^']*\.(?:ts|vue))'/gm
/** An editor keeps ESLint running while files change. */
const CACHE_LIFETIME_MS = 10_000

const importsOf = memoize((file: string): readonly string[] => {
  const text = existsSync(file) ? readFileSync(file, 'utf8') : ''
  return Array.from(text.matchAll(RELATIVE_IMPORT), ([, source]) => resolve(dirname(file), source))
})
setInterval(() => importsOf.cache.clear(), CACHE_LIFETIME_MS).unref()

export const cycles: Rule.RuleModule = {
  meta: { type: 'problem', messages: { cycle: 'Import cycle: {{files}}.' }, schema: [] },
  create({ filename, cwd, sourceCode, report }) {
    return {
      Program() {
        const visited = new Set<string>()
        for (const { 1: source, index } of sourceCode.text.matchAll(RELATIVE_IMPORT)) {
          const chain = findImportChain(resolve(dirname(filename), source), filename, visited)
          if (chain === null) continue
          const files = [filename, ...chain].map(file => relative(cwd, file)).join(' → ')
          report({ loc: sourceCode.getLocFromIndex(index), messageId: 'cycle', data: { files } })
        }
      },
    }
  },
}

function findImportChain(from: string, to: string, visited: Set<string>): readonly string[] | null {
  if (from === to) return [to]
  if (visited.has(from)) return null
  visited.add(from)
  for (const imported of importsOf(from)) {
    const chain = findImportChain(imported, to, visited)
    if (chain) return [from, ...chain]
  }
  return null
}
