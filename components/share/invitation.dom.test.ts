/** Tests the links and QR codes at the end of the talk. */
import { flushPromises, mount } from '@vue/test-utils'
import { afterEach, expect, it } from 'vitest'
import { clicks, frontmatter } from '../../tests/support/slidev-client.ts'
import { configs } from '../../composables/slidev.ts'
import Invitation from './Invitation.vue'

const deckConfig = configs as { themeConfig?: object }
afterEach(() => {
  delete deckConfig.themeConfig
})

async function mountAtClick(publicUrl: string, click: number, feedbackUrl = '') {
  deckConfig.themeConfig = { publicUrl, feedbackUrl }
  Object.assign(frontmatter, { scenario: 'third-zone', clicks: 3 })
  clicks.value = click
  const page = mount(Invitation, { slots: { default: 'the run' } })
  await flushPromises()
  await expect.poll(() => page.find('a[href]').exists() || click < 3).toBe(true)
  return page
}

it('shows a link and QR code to the challenges on the last click', async () => {
  const link = (await mountAtClick('https://exemple.org/deux-sites/', 3)).get('a')
  expect(link.attributes('href')).toBe('https://exemple.org/deux-sites/labo#defis')
  expect(link.text()).toContain('exemple.org/deux-sites')
  expect(link.find('svg.qr').exists()).toBe(true)
})

it('links to the local lab, without a QR code, when there is no public URL', async () => {
  const link = (await mountAtClick('', 3)).get('a')
  expect(link.text()).toContain('Cassez-le')
  expect(link.find('svg.qr').exists()).toBe(false)
  await expect.poll(() => link.attributes('href')).toBe('/labo#defis')
})

it('shows the feedback form’s code even without a public URL', async () => {
  const page = await mountAtClick('', 3, 'https://exemple.org/avis')
  expect(page.findAll('.codes a').map(link => link.attributes('href'))).toEqual(['https://exemple.org/avis'])
})

it('is hidden before the last click', async () => {
  expect((await mountAtClick('https://exemple.org', 2)).text()).toBe('the run')
})
