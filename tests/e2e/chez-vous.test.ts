/**
 * Tests `/chez-vous`, the page that simulates site losses on the user's own cluster: its inputs (kubectl JSON, a node
 * table), the comparison with a fix, Back, the link to the lab, privacy and printing.
 */
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { BrowserContextOptions, Page } from 'playwright-chromium'
import { extractText } from 'unpdf'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { controlPlanes, service, withVariables } from '../support/sim/audit/cluster.ts'
import { createExample, createVolume, createWorkload, mountClaim } from '../../sim/audit/example.ts'
import { TABLE_COMMAND } from '../../sim/audit/model/limits.ts'
import { decodeArchitectureLink } from '../../sim/architecture/link.ts'
import { audit, AXE_SOURCE } from './audit.ts'
import { startDeck, type Deck } from './support.ts'

const SECRET = 'planted-secret'
const MARKUP_NAME = '<img src=x>'
/**
 * kubectl output for an example cluster with two control planes in Paris and one in Lyon, plus a Deployment whose only
 * pod is on n1 (Paris). Its name must be shown as text, and its secret must be kept nowhere. `client`, in
 * Lyon, calls it with that secret, and has a volume that is tied to no site.
 */
const DUMP = JSON.stringify([
  ...createExample(),
  ...createWorkload('Deployment', MARKUP_NAME, ['n1'], { containers: [{ env: [{ value: SECRET }] }] }),
  service('api', { app: MARKUP_NAME }),
  ...createWorkload('Deployment', 'client', ['n3'], {
    ...withVariables({ URL: `http://me:${SECRET}@api/${SECRET}` }),
    ...mountClaim('files'),
  }),
  ...createVolume('files'),
])

let deck: Deck
beforeAll(async () => {
  deck = await startDeck()
})
afterAll(() => deck?.close())

async function openPage(options?: BrowserContextOptions) {
  const { context, browserErrors } = await deck.open(options)
  const page = await context.newPage()
  await page.goto(`${deck.url}chez-vous`)
  const summary = page.getByRole('region', { name: 'Synthèse' })
  await summary.waitFor()
  const click = (name: string) => page.getByRole('button', { name }).first().click()
  return { context, page, summary, click, browserErrors }
}

const openFile = (page: Page, name: string, content: string) =>
  page.locator('[type=file]').setInputFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(content) })

/** Pastes a table of control planes. */
async function pasteTable(page: Page, zones: Record<string, string>): Promise<void> {
  const rows = Object.entries(zones).map(([name, zone]) => `${name} Ready master 1d v1.30.1 ${zone}`)
  await page.getByLabel('Sortie de kubectl').fill(['NAME STATUS ROLES AGE VERSION ZONE', ...rows].join('\n'))
  await page.getByRole('button', { name: 'Analyser' }).click()
}

/** Clicks before the worker can answer. */
const cancelNextAudit = (page: Page) =>
  page.evaluate(() => {
    const observer = new MutationObserver(() => {
      const buttons = [...document.querySelectorAll('button')]
      const cancel = buttons.find(button => button.parentElement?.textContent.startsWith('Simulation'))
      if (cancel) observer.disconnect()
      cancel?.click()
    })
    observer.observe(document.body, { childList: true, subtree: true })
  })

it('audits a dump, compares a fix and prints, without sending or storing anything', async () => {
  const { context, page, click, browserErrors } = await openPage()
  const requests: string[] = []
  context.on('request', request => requests.push(`${request.method()} ${request.url().replace(deck.url, '')}`))
  const input = page.getByLabel('Sortie de kubectl')
  await input.fill(DUMP.slice(0, -9))
  await click('Analyser')
  await page.getByRole('alert').getByText('tronqué').waitFor()
  expect(await input.inputValue()).toBe(DUMP.slice(0, -9))

  await input.fill(DUMP)
  await click('Analyser')
  await click(`Voir ${MARKUP_NAME} sans Paris`)
  await page.getByLabel('Control plane sur trois zones').check()
  await page.getByRole('region', { name: 'Aujourd’hui' }).getByText('0 pod en service').waitFor()
  await page.getByRole('region', { name: 'Avec ce conseil' }).getByText('1 pod en service').waitFor()
  await page.locator('svg.scene').nth(1).waitFor()
  await click('Fermer')

  await click('Voir bus sans Paris')
  await page.getByRole('dialog').getByText('broker-2').first().waitFor()
  await click('Fermer')

  await click('Voir client sans Paris')
  await page.getByRole('dialog').getByText('Paris, perdu').first().waitFor()
  await click('Fermer')
  await page.getByLabel('données du stockage').selectOption('Paris')
  await page.getByText('Selon vos réponses').waitFor()
  await page.getByLabel('Nom du cluster').fill('prod-1')

  const [download] = await Promise.all([page.waitForEvent('download'), click('Enregistrer')])
  const saved = await readFile(await download.path(), 'utf8')
  const stored = await page.evaluate(() => JSON.stringify([localStorage, sessionStorage, location.href, history.state]))
  expect(saved).toContain(MARKUP_NAME)
  expect(stored).not.toContain(MARKUP_NAME)
  expect(saved + stored + (await page.content()) + (await input.inputValue())).not.toContain(SECRET)
  // Only the deck's own code and fonts may load.
  expect(requests.filter(request => !/^GET assets\/[\w./-]+\.(?:js|css|woff2)$/.test(request))).toEqual([])

  const { text: pages } = await extractText(new Uint8Array(await page.pdf({ preferCSSPageSize: true })))
  for (const name of [
    'prod-1',
    'attend une intervention',
    'API Kubernetes',
    'production/bus',
    'À faire d’abord',
    'Hypothèses',
  ])
    expect(pages[0]).toContain(name)
  expect(pages[0]).not.toMatch(/--\w/)
  expect(pages[1]).toMatch(/^Perte du site Paris/)
  await page.getByLabel('Namespace').selectOption('kube-system')
  await page.getByRole('rowheader', { name: 'production/bus' }).waitFor({ state: 'detached' })
  await page.evaluate(AXE_SOURCE)
  expect([...(await audit(page)), ...browserErrors]).toEqual([])
})

it('keeps the report and the answers when a file is no dump, and runs a cancelled audit again', async () => {
  const { page, summary, click, browserErrors } = await openPage()
  await openFile(page, 'prod.json', DUMP)
  await summary.getByText('Cluster prod').waitFor()
  const balancer = page.getByLabel('Où est le load balancer')
  await balancer.selectOption('Lyon')
  await summary.getByText('load balancer perdu').waitFor()

  await openFile(page, 'logo.png', '\u0089PNG\r\n\u001a\n\0\0\0\rIHDR')
  await page.getByRole('alert').getByText('pas un export').waitFor()
  expect(await summary.textContent()).toMatch(/Cluster prod.*load balancer perdu/)
  expect(await balancer.inputValue()).toContain('Lyon')

  await cancelNextAudit(page)
  await balancer.selectOption('Paris')
  await click('Relancer')
  await summary.getByText('Cluster prod').waitFor()
  expect(await balancer.inputValue()).toContain('Paris')
  expect(await page.getByRole('alert').count()).toBe(0)
  expect(browserErrors).toEqual([])
})

it('takes back the answers in one click, after a table, a cancelled file or a wrong one', async () => {
  const { page, summary, click, browserErrors } = await openPage()
  await pasteTable(page, { cp1: 'Paris', cp2: 'Paris', cp3: 'Lyon' })
  await summary.getByText('control plane seul').waitFor()
  const balancer = page.getByLabel('Où est le load balancer')
  await balancer.selectOption('Lyon')

  await openFile(page, 'prod.json', DUMP)
  await summary.getByText('Cluster prod').waitFor()
  expect(await balancer.inputValue()).toBe('')
  await click('Reprendre')
  await summary.getByText('load balancer perdu').waitFor()
  expect([await balancer.inputValue(), await page.getByLabel('n4', { exact: true }).count()]).toEqual(['Lyon', 1])

  await cancelNextAudit(page)
  await openFile(page, 'other.json', JSON.stringify(controlPlanes('XYZ')))
  await page.getByText('n’a pas changé').waitFor()
  expect(await summary.textContent()).toMatch(/Cluster prod.*load balancer perdu/)
  expect(await balancer.inputValue()).toBe('Lyon')

  await click('Relancer')
  await summary.getByText('Cluster other').waitFor()
  const notice = page.getByRole('status').getByText('sans vos réponses')
  await notice.waitFor()
  expect(await balancer.inputValue()).toBe('')

  await openFile(page, 'logo.png', '\u0089PNG')
  await page.getByRole('alert').waitFor()
  expect([await notice.count(), await page.getByRole('button', { name: 'Reprendre' }).count()]).toEqual([0, 1])

  await openFile(page, 'prod.json', DUMP)
  await summary.getByText('Cluster prod').waitFor()
  await click('Reprendre')
  await summary.getByText('load balancer perdu').waitFor()
  expect(browserErrors).toEqual([])
})

it('judges a cluster with the same node names by its own labels, and says when typed sites contradict them', async () => {
  const { page, summary, click, browserErrors } = await openPage()
  await pasteTable(page, { cp1: '', cp2: '', cp3: '' })
  await summary.getByRole('heading', { name: 'indiquez le site de cp1' }).waitFor()
  for (const [node, site] of Object.entries({ cp1: 'paris', cp2: 'metz', cp3: 'lyon' })) {
    await page.getByLabel(node, { exact: true }).fill(site)
    await page.keyboard.press('Tab')
  }
  await summary.getByRole('heading', { name: 'Aucun arrêt trouvé' }).waitFor()

  await pasteTable(page, { cp1: 'paris', cp2: 'paris', cp3: 'lyon' })
  await summary.getByRole('heading', { name: 'Sans paris, l’API s’arrête' }).waitFor()
  await click('Reprendre')
  await summary.getByRole('note').getByText('cp2 à metz au lieu de paris').waitFor()
  expect(await page.getByLabel('cp2', { exact: true }).inputValue()).toBe('metz')
  await page.evaluate(AXE_SOURCE)
  expect([...(await audit(page)), ...browserErrors]).toEqual([])
})

it('reads the JSON files of a chosen folder, and not its logs', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'audit-'))
  onTestFinished(() => rm(folder, { recursive: true }))
  await mkdir(join(folder, 'production'))
  await writeFile(join(folder, 'all.json'), JSON.stringify(createExample()))
  await writeFile(
    join(folder, 'production', 'pods.json'),
    JSON.stringify(createWorkload('Deployment', 'extra', ['n1'])),
  )
  await writeFile(join(folder, 'production', 'logs.txt'), 'error: not a dump')
  const { page, summary, click, browserErrors } = await openPage()
  await page.getByText('l’export complet').click()
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), click('Ouvrir un dossier')])
  await chooser.setFiles(folder)
  await summary.getByRole('rowheader', { name: 'production/extra' }).waitFor()
  expect(browserErrors).toEqual([])
})

it('says that a folder has no dump, and where the page gives the command', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'audit-'))
  onTestFinished(() => rm(folder, { recursive: true }))
  await writeFile(join(folder, 'logs.txt'), '')
  const { page, click } = await openPage()
  await page.getByText('l’export complet').click()
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), click('Ouvrir un dossier')])
  await chooser.setFiles(folder)
  expect(await page.getByRole('alert').textContent()).toMatch(/aucun fichier JSON ou YAML.*ci-dessus/)
})

it('shows a pasted table on the first screen, keeps it through Back, and opens its layout in the lab', async () => {
  const viewport = { width: 390, height: 664 }
  const { context, page, summary, click, browserErrors } = await openPage({
    viewport,
    permissions: ['clipboard-read', 'clipboard-write'],
  })
  await click('Copier')
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toBe(TABLE_COMMAND)
  const rows = ['Metz', 'Metz', 'Metz', 'Brest', 'Brest'].map((zone, i) => `cp${i} Ready master 1d v1.30.1 ${zone}`)
  await page.getByLabel('Sortie de kubectl').fill(['NAME STATUS ROLES AGE VERSION ZONE', ...rows].join('\n'))
  await click('Analyser')
  const verdict = summary.getByRole('button', { name: 'sans Metz' })
  expect(await verdict.evaluate(cell => cell.getBoundingClientRect().bottom + scrollY)).toBeLessThan(viewport.height)

  await verdict.click()
  await page.getByRole('dialog').waitFor()
  await page.goBack()
  await page.getByRole('dialog').waitFor({ state: 'detached' })
  expect(await verdict.evaluate(cell => cell === document.activeElement)).toBe(true)
  await page.goForward()
  expect(await page.evaluate(() => JSON.stringify([history.state, location.href]))).not.toContain('Metz')
  await click('Fermer')

  const [lab] = await Promise.all([
    context.waitForEvent('page'),
    page.getByRole('link', { name: 'Couper le lien' }).click(),
  ])
  await lab.locator('svg.scene').first().waitFor()
  expect(decodeArchitectureLink(new URL(lab.url()).hash.slice(1))).toMatchObject({
    architecture: { controlPlanes: [3, 2, 0] },
    failure: 'linkCut',
  })
  await lab.close()

  // « Fermer » has undone the panel's step, so this one would leave the page.
  const [question] = await Promise.all([
    page.waitForEvent('dialog'),
    page.evaluate(() => void setTimeout(() => history.back())),
  ])
  expect(question.type()).toBe('beforeunload')
  await question.dismiss()
  expect(await verdict.isVisible()).toBe(true)
  expect(browserErrors).toEqual([])
})

it('audits a table of unlabelled nodes, on a phone', async () => {
  const { page, summary, click, browserErrors } = await openPage({ viewport: { width: 360, height: 740 } })
  // `kubectl get nodes` as PowerShell saves it: UTF-16 with a byte order mark, and CRLF.
  const rows = ['est-1', 'est-2', 'ouest-1'].map(name => `${name} Ready master 1d v1.30.1`)
  const buffer = Buffer.from(['\uFEFFNAME STATUS ROLES AGE VERSION ZONE', ...rows].join('\r\n'), 'utf16le')
  await page.locator('[type=file]').setInputFiles({ name: 'nodes.txt', mimeType: 'text/plain', buffer })
  await page.getByText('3 nœuds sans label').waitFor()
  // Assigns sites by node name: all three to Metz, then ouest-1 to Brest.
  for (const [filter, site] of [
    ['', 'Metz'],
    ['ouest', 'Brest'],
  ]) {
    await page.getByLabel('Nom contenant').fill(filter)
    await page.getByLabel('Leur site').fill(site)
    await click('Placer')
  }
  await summary.getByRole('heading', { name: 'Sans Metz' }).waitFor()
  await page.getByLabel('Où est le load balancer').selectOption('Brest')
  await summary.getByText('load balancer perdu').waitFor()
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(360)
  expect(browserErrors).toEqual([])
})
