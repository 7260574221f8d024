/** Tests the share dialog, the import of a saved simulation (a trace), and font selection for SVG export. */
import { flushPromises, mount } from '@vue/test-utils'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { fragmentOfRun } from './sharing.ts'
import { importTrace } from './traceFile.ts'
import { scenarios } from '../../tests/support/scenarios.ts'
import { etcd } from '../../sim/worlds/etcd/world.ts'
import type { SharedRun } from '../../sim/formats/link.ts'
import { openShared, writeTrace } from '../../sim/formats/trace-file.ts'
import { decodeLink } from '../../tests/support/links.ts'
import { stating } from '../../tests/support/stating.ts'
import SharePanel from './SharePanel.vue'
import TraceDrop from './TraceDrop.vue'
import { coversText } from './svg.ts'
import { waitFor } from '../../tests/support/wait-for.ts'

const LINK_URL = 'https://exemple.org/labo#1AQc'
const election = scenarios.find(s => s.id === 'election')!
const run: SharedRun = { scenario: election, seed: election.seed, settings: {}, log: [], at: 1_000_000 }
const traceText = writeTrace(run, openShared(run, etcd))

beforeEach(() => {
  HTMLDialogElement.prototype.showModal ??= function (this: HTMLDialogElement) {
    this.open = true
  }
  URL.createObjectURL = () => 'blob:x'
  URL.revokeObjectURL = () => {}
})
afterEach(() => {
  vi.restoreAllMocks()
  document.body.replaceChildren()
})

const button = (panel: ReturnType<typeof mount>, name: string) =>
  panel.findAll('button').find(each => each.text().startsWith(name))!

describe('<SharePanel>', () => {
  it('selects the whole link when its field gets the focus', async () => {
    const field = mount(SharePanel, { props: { url: LINK_URL } }).get<HTMLInputElement>('#share-link')
    field.element.setSelectionRange(0, 0)
    await field.trigger('focus')
    expect([field.element.selectionStart, field.element.selectionEnd]).toEqual([0, LINK_URL.length])
  })

  it('closes on a clicker key and lets only that key propagate', () => {
    const opener = document.body.appendChild(document.createElement('button'))
    opener.focus()
    const panel = mount(SharePanel, { props: { url: LINK_URL }, attachTo: document.body })
    const dialog = panel.get('dialog').element as HTMLDialogElement
    const received: string[] = []
    const listener = (event: KeyboardEvent) => received.push(event.key)
    window.addEventListener('keydown', listener)
    const press = (key: string) => dialog.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }))
    for (const key of ['ArrowRight', ' ', 'b']) press(key)
    expect([received, dialog.open]).toEqual([[], true])
    press('PageDown')
    window.removeEventListener('keydown', listener)
    expect([received, dialog.open, document.activeElement]).toEqual([['PageDown'], false, document.body])
  })

  it('copies the link and confirms it', async () => {
    const panel = mount(SharePanel, { props: { url: LINK_URL }, attachTo: document.body })
    await flushPromises()
    await button(panel, 'Copier').trigger('click')
    await flushPromises()
    expect(await navigator.clipboard.readText()).toBe(LINK_URL)
    expect(panel.get('.copy-status').text()).toBe('Lien copié.')
  })

  it('copies the link through a copy event when the Clipboard API refuses', async () => {
    vi.spyOn(navigator.clipboard, 'write').mockRejectedValue(new Error('denied'))
    const setData = vi.fn()
    document.execCommand = () =>
      document.dispatchEvent(Object.assign(new Event('copy'), { clipboardData: { setData } }))
    const panel = mount(SharePanel, { props: { url: LINK_URL }, attachTo: document.body })
    await button(panel, 'Copier').trigger('click')
    await flushPromises()
    // A later copy by the user is left alone.
    document.execCommand('copy')
    expect(setData.mock.calls).toEqual([['text/plain', LINK_URL]])
  })

  it('shows the QR code on demand', async () => {
    const panel = mount(SharePanel, { props: { url: LINK_URL } })
    expect(panel.find('.qr').exists()).toBe(false)
    await button(panel, 'Code QR').trigger('click')
    expect(panel.get('.qr title').text()).toContain(LINK_URL)
    expect(button(panel, 'Code QR').attributes('aria-expanded')).toBe('true')
  })

  it('lists only the available downloads and reports success or failure', async () => {
    const names: string[] = []
    vi.spyOn(HTMLAnchorElement.prototype, 'click').mockImplementation(function (this: HTMLAnchorElement) {
      names.push(this.download)
    })
    const panel = mount(SharePanel, {
      props: { url: LINK_URL, downloads: { name: 'election', trace: () => Promise.resolve(traceText) } },
    })
    expect(panel.findAll('.downloads button').map(each => each.text())).toEqual(['Télécharger la trace (JSON)'])
    await button(panel, 'Télécharger la trace').trigger('click')
    await flushPromises()
    expect(names).toEqual(['election.trace.json'])
    expect(panel.get('.downloads [role=status]').text()).toMatch(/Téléchargé.: election\.trace\.json/)
    const broken = mount(SharePanel, {
      props: { url: LINK_URL, downloads: { name: 'x', picture: () => Promise.reject(new Error('rien')) } },
    })
    await button(broken, 'Télécharger l’image (SVG)').trigger('click')
    await flushPromises()
    expect(broken.get('.downloads [role=status]').text()).toMatch(/a échoué.: rien/)
    expect(names).toHaveLength(1)
  })
})

describe('an imported trace', () => {
  const importText = (text: string) => importTrace(new Blob([text]), new AbortController().signal, () => {})

  it('is replayed and opens as a link to the same run', async () => {
    const result = await importText(traceText)
    expect(result).toMatchObject({ ok: true, notice: null, run: { at: run.at } })
    if (result.ok)
      expect(decodeLink(fragmentOfRun(result.run), id => scenarios.find(s => s.id === id), etcd)).toMatchObject({
        ok: true,
        run: { at: run.at, seed: run.seed },
      })
  })

  it('opens with a notice if modified, and is rejected if invalid', async () => {
    expect(await importText(traceText.replace(/"hash": "[^"]+"/, '"hash": "0"'))).toMatchObject({
      ok: true,
      notice: expect.stringContaining('a été modifié') as string,
    })
    expect(await importText('no trace')).toMatchObject({ ok: false })
  })

  it('can be cancelled while replaying', async () => {
    const controller = new AbortController()
    const longTrace = traceText.replace(/"at": \d+/, '"at": 600000000')
    await expect(importTrace(new Blob([longTrace]), controller.signal, () => controller.abort())).rejects.toThrow()
  })

  it('may be dropped on the page', async () => {
    const dropZone = mount(TraceDrop, { attachTo: document.body })
    const drop = (content: string) => {
      const event = Object.assign(new Event('drop', { cancelable: true }), {
        dataTransfer: { types: ['Files'], files: [new File([content], 'x.json')] },
      })
      window.dispatchEvent(event)
      return event
    }
    expect(drop(traceText).defaultPrevented).toBe(true)
    await waitFor(() => expect(dropZone.emitted('open')).toHaveLength(1))
    expect(dropZone.get('[role=status]').text()).toContain('les événements sont les mêmes')
    drop('{}')
    await waitFor(() => expect(dropZone.get('[role=status]').text()).toEqual(stating('trace', 'format', '…')))
    expect(dropZone.emitted('open')).toHaveLength(1)
  })
})

it.each([
  ['', 'a', true],
  ['U+0000-00FF', 'été', true],
  ['U+0100-02BA, U+20A0-20C0', 'été', false],
  ['U+20A0-20C0', '5 €', true],
  ['U+26??', '☃', true],
  ['U+41', 'B', false],
  ['U+20', 'a b', false],
])('unicode-range %j covers a character of %j: %j', (range, text, expected) => {
  expect(coversText(range, text)).toBe(expected)
})
