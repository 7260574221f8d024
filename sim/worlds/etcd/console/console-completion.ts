/** Tab completion for a console line: calls `completeWord` with this cluster's member and backup names. */
import type { Completion } from '../../../kernel/world.ts'
import { stripCommandPrefixes } from './console-shell.ts'
import { completeWord } from '../operator/complete.ts'
import { splitWords } from '../operator/words.ts'
import type { EtcdState } from '../state.ts'

export function complete({ settings, members, files }: EtcdState, line: string): Completion {
  // The command starts after any `sudo` or variable assignments.
  const allWords = splitWords(line)
  const { commandWords } = stripCommandPrefixes(allWords)
  const words = commandWords.length > 0 || /\s$/.test(line) ? commandWords : allWords.slice(-1)
  const wordStartColumn = line.search(/\S*$/)
  const wordIndex = wordStartColumn === line.length ? words.length : words.length - 1
  const names = { version: settings.version, members: members.map(m => m.name), backups: [...files.keys()].sort() }
  // A word with quotes or escapes is not completed.
  const isQuoted = wordIndex < words.length && words[wordIndex] !== line.slice(wordStartColumn)
  return { from: wordStartColumn, words: isQuoted ? [] : completeWord(words, wordIndex, names) }
}
