import { expect, it } from 'vitest'
import { normalizePublicUrl } from './public-address.ts'

it.each([
  ['https://exemple.org/talk', 'https://exemple.org/talk'],
  [' https://exemple.org/talk// ', 'https://exemple.org/talk'],
  ['HTTP://Exemple.org', 'http://exemple.org'],
  ['exemple.org/talk/', 'https://exemple.org/talk'],
  ['//exemple.org/talk', 'https://exemple.org/talk'],
  ['exemple.org:8080', 'https://exemple.org:8080'],
  ['localhost:3030', 'http://localhost:3030'],
  ['présentation.exemple.org', 'https://xn--prsentation-cbb.exemple.org'],
  ['', ''],
  ['  ', ''],
])('normalizes “%s” to %s', (input, url) => {
  expect(normalizePublicUrl(input)).toBe(url)
})

it.each([
  'talk',
  '/talk',
  'ftp://exemple.org',
  'mailto:a@exemple.org',
  'https://',
  'https://exemple.org/?a=1',
  'https://exemple.org/#/1',
  'un site.org',
  'file:///deck.html',
])('rejects “%s”', input => {
  expect(normalizePublicUrl(input)).toBeNull()
})
