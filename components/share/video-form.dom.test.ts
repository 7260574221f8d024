/** Tests the form that exports a time range (clip) of a simulation as a video. */
import { mount } from '@vue/test-utils'
import { afterEach, expect, it, vi } from 'vitest'
import type { Clip } from './clip.ts'
import { stating } from '../../tests/support/stating.ts'
import type { VideoSource } from './downloads.ts'
import VideoForm from './VideoForm.vue'
import { waitFor } from '../../tests/support/wait-for.ts'

const playedClip: Clip = { from: 3_000_000, to: 8_000_000, speed: 'tempo' }
const requestedClips: Clip[] = []
const source: VideoSource = {
  defaultClip: playedClip,
  end: 12_000_000,
  // Proportional to the clip at fixed speeds, and constant at 'tempo'.
  durationMsOf: ({ from, to, speed }) => (speed === 'tempo' ? 20_000 : (to - from) / 1_000 / speed),
  fileNameOf: () => 'film',
  createVideo: clip => {
    requestedClips.push(clip)
    return Promise.reject(new Error('rien'))
  },
}
const open = () => mount(VideoForm, { props: { source } })
type Form = ReturnType<typeof open>
const hintText = (form: Form) => form.get('.hint').text().replaceAll(/\s+/g, ' ')
const selectSpeed = (form: Form, label: string) =>
  form
    .findAll('[role=radio]')
    .find(each => each.text() === label)!
    .trigger('click')
async function type(form: Form, end: 0 | 1, text: string): Promise<void> {
  await form.findAll('input')[end].setValue(text)
}
const boundTexts = (form: Form) => form.findAll('input').map(input => input.element.value.replaceAll(/\s/g, ' '))

afterEach(() => {
  vi.unstubAllGlobals()
  requestedClips.length = 0
})

it('defaults to the played clip and estimates its length and size', () => {
  vi.stubGlobal('VideoEncoder', class {})
  const form = open()
  expect(boundTexts(form)).toEqual(['3 s', '8 s'])
  const [size] = /[\d,]+ Mo/.exec(hintText(form))!
  expect(hintText(form)).toEqual(stating('20 s', size))
})

it('swaps, clamps and validates the entered times', async () => {
  const form = open()
  await type(form, 0, '9')
  expect(boundTexts(form)).toEqual(['8 s', '9 s'])
  await type(form, 1, '1 min')
  expect(boundTexts(form)).toEqual(['8 s', '12 s'])
  expect(hintText(form)).toEqual(stating('s’arrête', '12 s', '…'))
  await type(form, 1, 'bientôt')
  expect(hintText(form)).toEqual(stating('bientôt', 'pas un instant', '…'))
  await form.get('.make').trigger('click')
  expect(requestedClips).toEqual([])
  await type(form, 1, '10,5 s')
  await form.get('.make').trigger('click')
  expect(requestedClips).toEqual([{ from: 8_000_000, to: 10_500_000, speed: 'tempo' }])
  await waitFor(() => expect(form.get('.made').text()).toEqual(stating('pas pu', 'rien')))
})

it('refuses to export a video that is too long', async () => {
  const form = open()
  await selectSpeed(form, '1/100×')
  expect(hintText(form)).toContain('Il durerait 8 min 20 s')
  await form.get('.make').trigger('click')
  expect(requestedClips).toEqual([])
  await selectSpeed(form, '1×')
  await form.get('.make').trigger('click')
  expect(requestedClips).toEqual([{ ...playedClip, speed: 1 }])
})

it('explains the GIF fallback when there is no video encoder', () => {
  vi.stubGlobal('isSecureContext', true)
  expect(hintText(open())).toMatch(/Firefox 130.*GIF/)
  vi.stubGlobal('isSecureContext', false)
  expect(hintText(open())).toMatch(/https.*GIF/)
})
