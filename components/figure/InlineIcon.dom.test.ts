import { mount } from '@vue/test-utils'
import { expect, it } from 'vitest'
import type { IconName } from '../../core/drawing/icon-names.ts'
import InlineIcon from './InlineIcon.vue'

const pathOf = (name: string) =>
  mount(InlineIcon, { props: { name: name as IconName } })
    .get('path')
    .attributes('d')

it.each(['firewall', 'constructor'])('draws the unknown icon %s as a question mark', name => {
  expect(pathOf(name)).toBe(pathOf('question'))
  expect(pathOf(name)).not.toBe(pathOf('globe'))
})
