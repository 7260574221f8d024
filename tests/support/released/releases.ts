/** The commits of the releases, oldest first. Each has a folder of fixtures here. */
export const RELEASES = [
  '36fe56c',
  '594a066',
  '53439ae0',
  'd61fc179',
  '5e33a1bd',
  'aaf31d1a',
  '4cbeeb9c',
  '2347854c',
  '7e8145e3',
  'a27f841c',
  '877e3025',
  '46c69eb8',
  'fc631f1a',
  '61556201',
  'e633356f',
  '183d7032',
  'ed4a3c79',
]

export const releasesSince = (first: string) => RELEASES.slice(RELEASES.indexOf(first))
