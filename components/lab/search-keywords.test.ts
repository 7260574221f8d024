import { expect, it } from 'vitest'
import { searchTermsOf } from '../../core/article/normalize.ts'
import { topicsOf } from './search-keywords.ts'

it('maps products and synonyms to one topic, and other words to none', () => {
  const [postgres, mysql, worker, kafka] = ['Postgres', 'mysql', 'worker', 'kafka'].map(query =>
    topicsOf(searchTermsOf(query)),
  )
  expect(postgres).toHaveLength(1)
  expect(mysql).toEqual(postgres)
  expect(worker).toHaveLength(1)
  expect(worker).not.toEqual(postgres)
  expect(kafka).toEqual([])
})
