/**
 * `node scripts/test/a11y-tree.ts [--write] [slide[@click]…]`: prints the accessibility tree of slides of the built
 * deck, one role and name per line. The default slides are those of `e2e/a11y-trees.md`, which `--write` updates.
 */
import { readFileSync, writeFileSync } from 'node:fs'
import process from 'node:process'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import type { CDPSession, Page } from 'playwright-chromium'
import { launchBrowser } from '../build/browser.ts'
import { serveDist } from '../build/server.ts'

const DIST = fileURLToPath(new URL('../../dist', import.meta.url))
const TREES_FILE = fileURLToPath(new URL('../../e2e/a11y-trees.md', import.meta.url))
/** Matches a tree in the document: a marker comment followed by a code block. */
const TREE_BLOCK = /(<!-- a11y-tree (\d+)@(\d+) -->\n```text\n)[\s\S]*?(```)/g

export interface AxNode {
  readonly nodeId: string
  readonly ignored: boolean
  readonly role?: { readonly value?: unknown }
  readonly name?: { readonly value?: unknown }
  readonly properties?: readonly { readonly name: string; readonly value: { readonly value?: unknown } }[]
  readonly childIds?: readonly string[]
}

const SILENT_ROLES = new Set([
  'none',
  'generic',
  'rowgroup',
  'InlineTextBox',
  'ListMarker',
  'LayoutTable',
  'LayoutTableRow',
  'LayoutTableCell',
])
const PRINTED_STATES = ['level', 'expanded', 'checked', 'disabled', 'hasPopup', 'live']

export function formatTree(nodes: readonly AxNode[]): string[] {
  const byId = new Map(nodes.map(node => [node.nodeId, node]))
  const lines: string[] = []
  const visit = (node: AxNode, depth: number, parentName: string): void => {
    const role = String(node.role?.value ?? '')
    const name = String(node.name?.value ?? '')
      .replaceAll(/\s+/g, ' ')
      .trim()
    // Text that is part of its parent's name has already been announced.
    const isSilent =
      node.ignored || SILENT_ROLES.has(role) || (role === 'StaticText' && (name === '' || parentName.includes(name)))
    if (!isSilent)
      lines.push(
        `${'  '.repeat(depth)}${role === 'StaticText' ? 'text' : role}${name === '' ? '' : ` “${name}”`}${statesOf(node)}`,
      )
    for (const id of node.childIds ?? []) {
      const child = byId.get(id)
      if (child) visit(child, isSilent ? depth : depth + 1, isSilent ? parentName : name)
    }
  }
  if (nodes.length > 0) visit(nodes[0], 0, '')
  return lines
}

function statesOf({ properties = [] }: AxNode): string {
  const states = PRINTED_STATES.flatMap(state => {
    const value = properties.find(p => p.name === state)?.value.value
    return value === undefined || value === false || value === 'false' || value === 'off'
      ? []
      : [value === true || value === 'true' ? state : `${state} ${String(value)}`]
  })
  return states.length === 0 ? '' : ` (${states.join(', ')})`
}

async function treeOf(page: Page, session: CDPSession, url: string, slide: number, click: number): Promise<string[]> {
  await page.goto(`${url}${slide}?clicks=${click}`)
  await page.locator(`#slideshow .slidev-page-${slide} .slidev-layout`).waitFor()
  // Wait for the run's first frame, the debounced narration and Slidev's drawing layer.
  await page.waitForTimeout(4_000)
  await session.send('Accessibility.enable')
  const { nodes } = await session.send('Accessibility.getFullAXTree')
  return formatTree(nodes as unknown as AxNode[])
}

async function main(): Promise<void> {
  const { values, positionals } = parseArgs({
    options: { write: { type: 'boolean', default: false } },
    allowPositionals: true,
  })
  let text = readFileSync(TREES_FILE, 'utf8')
  const targets =
    positionals.length > 0
      ? positionals
      : [...text.matchAll(TREE_BLOCK)].map(([, , slide, click]) => `${slide}@${click}`)
  const server = await serveDist(DIST, { port: 0, base: '/' })
  const browser = await launchBrowser()
  try {
    const page = await browser.newPage({ viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce' })
    const session = await page.context().newCDPSession(page)
    for (const target of targets) {
      const [slide, click = 0] = target.split('@').map(Number)
      const tree = (await treeOf(page, session, server.url, slide, click)).join('\n')
      if (values.write)
        text = text.replace(TREE_BLOCK, (block, begin: string, no: string, at: string, end: string) =>
          `${no}@${at}` === `${slide}@${click}` ? `${begin}${tree}\n${end}` : block,
        )
      else console.log(`${target}\n${tree}\n`)
    }
  } finally {
    await browser.close()
    await server.close()
  }
  if (values.write) writeFileSync(TREES_FILE, text)
}

if (import.meta.main) {
  await main().catch((error: Error) => {
    console.error(error.message)
    process.exitCode = 1
  })
}
