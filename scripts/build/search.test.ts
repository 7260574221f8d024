import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, afterEach, expect, it, vi } from 'vitest'
import { KRAFT_TEXTS } from '../../core/drawing/kraft-quorum.ts'
import { searchDataOf } from './search.ts'

const root = mkdtempSync(join(tmpdir(), 'deck-search-'))
mkdirSync(join(root, 'docs/orateurs'), { recursive: true })
writeFileSync(join(root, 'slides.md'), '# Un\n\n- Velero\n\n<KraftQuorum />\n\n<!--\n[privé] SECRET [/privé]\n-->\n')
writeFileSync(
  join(root, 'docs/orateurs/questions-prevues.md'),
  '# Questions\n\n| Question | Réponse | Diapositive |\r\n|---|---|---|\r\n| Et `etcd` | Oui \\| non | Un; Deux |\r\n',
)

afterEach(() => vi.unstubAllEnvs())
afterAll(() => rmSync(root, { recursive: true }))

it('gives the words of a slide and of its figure, and the prepared answers', async () => {
  const { shownWords, answers } = await searchDataOf(root)
  expect(shownWords[0].trim().split(/\s+/)).toEqual(['Velero', ...KRAFT_TEXTS.flatMap(text => text.split(/\s+/))])
  expect(answers).toEqual([{ question: 'Et etcd', answer: 'Oui | non', slides: ['Un', ' Deux'] }])
})

it('gives a public build neither the answers nor a private cue', async () => {
  vi.stubEnv('DECK_PUBLIC', '1')
  expect(JSON.stringify(await searchDataOf(root))).not.toMatch(/SECRET|etcd/)
})
