import { readFileSync } from 'node:fs'
import { RELEASES } from './releases.ts'

export const readFixture = <T>(name: string) =>
  JSON.parse(readFileSync(`tests/support/released/${name}.json`, 'utf8')) as T

/** The same fixture from every release. */
export const readFromEachRelease = <T>(name: string) => RELEASES.map(release => readFixture<T>(`${release}/${name}`))
