/** Speakers paste the commands of the README and of their guides into any shell, Windows PowerShell 5.1 included. */
import { globSync, readFileSync } from 'node:fs'
import { expect, it } from 'vitest'

/** What PowerShell 5.1 lacks: `&&`, `||`, `NAME=value command`, and a backslash that continues a line. */
const POSIX_ONLY = /&&|\|\||^\s*[A-Z_][A-Z\d_]*=\S*\s+\S|\\$/

/** The commands for the laptop, as opposed to those for the Linux machines of a cluster. */
function commandsOf(markdown: string): string[] {
  const blocks = /^ *```(\w*).*\n([^]*?)^ *```/gm
  const blockLines = [...markdown.matchAll(blocks)].flatMap(([, language, code]) =>
    language === 'sh' ? code.split('\n') : [],
  )
  const spans = [...markdown.replace(blocks, '').matchAll(/`([^`\n]+)`/g)].map(([, code]) => code)
  return [...blockLines, ...spans].filter(line => /\b(?:npm|npx|node|git) /.test(line))
}

const unportable = (markdown: string) => commandsOf(markdown).filter(line => POSIX_ONLY.test(line))

it('finds such commands in a block and in a sentence', () => {
  const markdown = '```sh\nnpm ci && npm start\nnpm start -- --cut=30\n```\n\nLancez `DECK_PUBLIC=1 npm run build`.'
  expect(unportable(markdown)).toEqual(['npm ci && npm start', 'DECK_PUBLIC=1 npm run build'])
})

it.each(['README.md', ...globSync('docs/orateurs/*.md')])('%s has none', file => {
  expect(unportable(readFileSync(file, 'utf8'))).toEqual([])
})
