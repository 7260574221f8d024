/** The scripts below are written for these tests; etcd-io/raft's own are only read by `npm run check:raft`. */
import { describe, expect, it } from 'vitest'
import { parseScript } from './script.ts'
import { runScript, SUITES, type Suite } from './suites.ts'

const ELECTION = `# Node 2 asks for a vote.
add-nodes 2 voters=(1, 2) index=40
----
INFO a log line, which is not compared

campaign 2
----
ok

process-ready 2
----
Ready MustSync=true:
Lead:0 State:StateCandidate
HardState Term:1 Vote:2 Commit:40
Messages:
2->1 MsgVote Term:1 Log:1/40
`

const differingLines = (suite: Suite, script: string) =>
  runScript(suite, parseScript(script))
    .filter(result => !result.matches)
    .map(result => result.command.line)

describe.each([
  { suite: SUITES.interaction, script: ELECTION, correct: 'Log:1/40', altered: 'Log:1/41', line: 10 },
  {
    suite: SUITES.confchange,
    script: 'simple\nv8\n----\nvoters=(8)\n8: StateProbe match=0 next=1',
    correct: '(8)',
    altered: '(7 8)',
    line: 1,
  },
  {
    suite: SUITES.quorum,
    script: 'committed cfg=(4,5,6) idx=(70,_,30)\n----\n30',
    correct: '\n30',
    altered: '\n70',
    line: 1,
  },
])('a script of $suite.folder', ({ suite, script, correct, altered, line }) => {
  it('matches when its outputs are correct, with LF or CRLF line endings', () => {
    expect(differingLines(suite, script)).toEqual([])
    expect(differingLines(suite, script.replaceAll('\n', '\r\n'))).toEqual([])
  })

  it('differs at the command whose output was altered', () => {
    expect(differingLines(suite, script.replace(correct, altered))).toEqual([line])
  })

  it('differs at an unknown command', () => {
    expect(differingLines(suite, 'reboot 1\n----\nok')).toEqual([1])
  })
})

it('rejects a truncated script, naming the line', () => {
  expect(() => parseScript('\ncampaign 1\n')).toThrow('line 2')
})
