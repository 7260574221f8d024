/** A scene has room for this many characters of a name. */
const MAX_LENGTH = 14

/** Pairs each long name with the words that tell it from the others: `prod-worker-01.example.org` gives `…01`. */
export function shortenNames(named: readonly { name: string }[], prefix = '…'): [string, string][] {
  const long = named.flatMap(({ name }) => (name.length > MAX_LENGTH && !name.includes(' ') ? [name.split(/\b/)] : []))
  return (long.length > 1 ? long : []).map(words => {
    const differences = long
      .filter(other => other !== words)
      .map(other => words.findIndex((word, i) => word !== other[i] || i === words.length - 1))
    const [start, end] = [Math.min(...differences), Math.max(...differences) + 1]
    return [words.join(''), (start > 0 || prefix !== '…' ? prefix : '') + words.slice(start, end).join('')]
  })
}
