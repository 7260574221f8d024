/** Tests how the etcd console cleans up and parses typed or pasted command lines. */
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { linesOf } from './console-line.ts'
import { parseShellLine, sleepOf } from './console-shell.ts'

/** For each input line: the command's words, or the error message. */
const parseLines = (input: string) =>
  linesOf(input).map(({ text }) => {
    const parsed = parseShellLine(text)
    return parsed.kind === 'command' ? parsed.words : parsed.kind === 'refused' ? parsed.usage.usage : parsed.kind
  })
const errorOf = (input: string) => {
  const [result] = parseLines(input)
  if (typeof result !== 'string') throw new Error(`${input} is taken as ${JSON.stringify(result)}`)
  return result.replaceAll('\u00a0', ' ')
}

describe('a pasted line', () => {
  const expectedWords = ['etcdctl', 'get', 'a', '--prefix', '-w', 'json']
  it.each([
    '$ etcdctl get a --prefix -w json',
    'c1 $ etcdctl get a --prefix -w json',
    '[4000 ms] $ etcdctl get a --prefix -w json',
    'root@m1:~# etcdctl get a --prefix -w json',
    '[root@m1 ~]# etcdctl get a --prefix -w json',
    'sh-4.4# etcdctl get a --prefix -w json',
    '% etcdctl get a --prefix -w json',
    '`etcdctl get a --prefix -w json`',
    '```bash\netcdctl get a --prefix -w json\n```',
    'etcdctl get a --prefix -w json # the lot',
    '# first\n\netcdctl get a --prefix -w json',
    'etcdctl\u00a0get\u202fa\t--prefix\u3000-w json\u200b',
    '\ufeffetcdctl get a —prefix –w json\r\n',
    'etcdctl get “a” --prefix -w ‘json’',
    'etcdctl get «\u00a0a\u00a0» ‑‑prefix -w json',
    'etcdctl get a \\\n  --prefix \\\r\n  -w json',
    '$ etcdctl get a \\  \n> --prefix -w json',
    'sudo -E -u etcd ETCDCTL_API=3 /usr/local/bin/etcdctl get a --prefix -w json',
    '\u202aetcdctl get a --prefix -w json\u202c',
  ])('%j is the same command', input => {
    expect(parseLines(input)).toEqual([expectedWords])
  })

  it.each([
    ["etcdctl put k 'a  b'", 'a  b'],
    ['etcdctl put k "l’heure d\'été"', "l’heure d'été"],
    ['etcdctl put k l’heure', 'l’heure'],
    ['etcdctl put k “l’heure”', 'l’heure'],
    ["etcdctl put k '$A | `b` > *'", '$A | `b` > *'],
    ['etcdctl put k a#b', 'a#b'],
    ['etcdctl put k \\#b', '#b'],
    ['etcdctl put k 5$', '5$'],
    ['etcdctl put k "\\$A"', '$A'],
    ['etcdctl put k {a}', '{a}'],
    ['etcdctl put k \'{"a": [1, 2]}\'', '{"a": [1, 2]}'],
    ["etcdctl put k '— “a”'", '— “a”'],
  ])('%s keeps what is quoted', (input, value) => {
    expect(parseLines(input)).toEqual([['etcdctl', 'put', 'k', value]])
  })

  it('restores quotes that a word processor replaced', () => {
    expect(parseLines('etcdctl txn ‘mod(“k”) > “0”’ then ‘put k “c d”’')).toEqual([
      ['etcdctl', 'txn', 'mod("k") > "0"', 'then', 'put k "c d"'],
    ])
  })

  it('keeps the original line numbers', () => {
    expect(linesOf('# a\n\netcdctl \\\n get a\r\nsleep 1\n')).toEqual([
      { no: 3, text: 'etcdctl  get a' },
      { no: 5, text: 'sleep 1' },
    ])
  })

  const word = fc.stringMatching(/^[\w./:,=@+-]{1,8}$/)
  const quoted = fc.stringMatching(/^[\w |>;&$*(){}<#’é-]{0,10}$/).map(text => `'${text}'`)
  const whitespace = fc.constantFrom(' ', '  ', '\t', '\u00a0', '\u202f', ' \\\n', ' \\\r\n  ', '\u2009', ' \u200b')
  it('parses the same with any whitespace, prompt or comment', () => {
    fc.assert(
      fc.property(
        fc.array(fc.tuple(whitespace, fc.oneof(word, quoted)), { minLength: 1, maxLength: 8 }),
        fc.constantFrom('', '$ ', 'c1 $ ', '\ufeff', 'root@m1:~# ', '# why\n', 'sudo ', 'ETCDCTL_API=3 '),
        fc.constantFrom('', '\n', ' # it’s "that', '\r\n\r\n', '\u00a0'),
        (parts, prefix, suffix) => {
          const plainLine = `etcdctl ${parts.map(([, text]) => text).join(' ')}`
          expect(parseLines(prefix + `etcdctl${parts.map(([space, text]) => space + text).join('')}` + suffix)).toEqual(
            parseLines(plainLine),
          )
        },
      ),
      { seed: 18, numRuns: 2_000 },
    )
  })

  it('never throws or hangs on arbitrary input', () => {
    fc.assert(
      fc.property(
        fc.string({ unit: fc.constantFrom(...' \n\\\'"“”‘’«»$#|<>{}()`-—=a[]@:~%'), maxLength: 60 }),
        input => {
          parseLines(input)
        },
      ),
      { seed: 19, numRuns: 3_000 },
    )
    for (const piece of ['\\', 'a@', "'", '“', '$', '{a', '<a ', 'a ', '[', '-\\\n', '`', '"\\"'])
      parseLines(piece.repeat(4_000 / piece.length))
  })
})

describe('shell features', () => {
  it.each([
    ['etcdctl get a | grep b', '« | » relève d’un shell'],
    ['etcdctl get a > f', '« > » relève d’un shell'],
    ['etcdctl get a 2>/dev/null', '« > » relève d’un shell'],
    ['etcdctl txn <<EOF', '« << » relève d’un shell'],
    ['etcdctl get a; etcdctl get b', '« ; » relève d’un shell'],
    ['etcdctl get a && etcdctl get b', '« && » relève d’un shell'],
    ['etcdctl get a || true', '« || » relève d’un shell'],
    ['etcdctl watch a &', '« & » relève d’un shell'],
    ['etcdctl get $KEY', '« $KEY » n’est pas remplacé ici'],
    ['etcdctl --endpoints="${EP}:2379" get a', '« ${EP} » n’est pas remplacé ici'],
    ['etcdctl get $(hostname)', '« $(hostname) » n’est pas remplacé ici'],
    ['etcdctl get `hostname`', '« `hostname` » n’est pas remplacé ici'],
    ['etcdctl get /a/*', '« * » se met ici entre apostrophes'],
    ['etcdctl get a?', '« ? » se met ici entre apostrophes'],
    ['etcdctl put k {"a":1,"b":2}', 'se met ici entre apostrophes'],
    ['etcdctl txn mod("k")', '« ( » se met ici entre apostrophes'],
    ['etcdctl member remove <member ID>', '« < » relève d’un shell'],
    ['for k in a b; do', '« for » relève d’un shell'],
    ['cd /etc', '« cd » relève d’un shell'],
    ["etcdctl put k l'heure", "« 'heure » n’est jamais fermé"],
  ])('rejects %s with an explanation', (input, expectedMessage) => {
    expect(errorOf(input)).toContain(expectedMessage)
    expect(errorOf(input)).toMatch(/\.$/)
  })

  it('supports sleep with coreutils durations', () => {
    expect(
      [
        'sleep 5',
        'sleep 1.5s',
        'sleep 1,5',
        'sleep 1m',
        '$ sleep 1m 30s # a while',
        'sleep 1h',
        'etcdctl get a',
        'sleep 2h',
        'sleep',
      ].map(sleepOf),
    ).toEqual([5_000_000, 1_500_000, 1_500_000, 60_000_000, 90_000_000, 3_600_000_000, null, null, null])
    expect([errorOf('sleep 5 minutes'), errorOf('sleep 2h')]).toEqual(
      ['5 minutes', '2h'].map(input => `sleep: invalid time interval ‘${input}’ (1h at most)`),
    )
  })
})
