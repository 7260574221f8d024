/** Shortens the names of a real cluster's sites and nodes, so that a scene can draw them. */

interface Machines {
  readonly sites: readonly { name: string }[]
  readonly vms: readonly { name: string; role: string }[]
}

/** A scene has room for this many characters of a name. */
const MAX_LENGTH = 14

/** Replaces the long names of sites and VMs throughout `data`, in sentences too. */
export function withShortNames<Data>(data: Data, { sites, vms }: Machines): Data {
  const voters = vms.filter(vm => vm.role === 'control-plane')
  const shortNames = new Map([...shortenNames(sites), ...shortenNames(vms), ...shortenNames(voters, 'cp ')])
  // Many fields and keys of a view refer to a site or a node by name. Its JSON text has them all.
  return JSON.parse(JSON.stringify(data).replace(/[\w.-]+/g, word => shortNames.get(word) ?? word)) as Data
}

/**
 * Pairs each long name with the words that tell it from the others: `prod-worker-01.example.org` gives `…01`.
 * @param prefix starts every short name, instead of the ellipsis
 */
function shortenNames(named: readonly { name: string }[], prefix?: string): [string, string][] {
  // A name with a space is one of ours, since Kubernetes allows none.
  const longNames = named.map(({ name }) => name).filter(name => name.length > MAX_LENGTH && !name.includes(' '))
  if (longNames.length < 2) return []
  const wordsOfNames = longNames.map(name => name.split(/(?=[.-])/))
  const differencesOf = (words: string[]) =>
    wordsOfNames.filter(other => other !== words).map(other => firstDifference(words, other))
  const start = Math.min(...wordsOfNames.map(words => Math.min(...differencesOf(words))))
  const ellipsis = start > 0 ? '…' : ''
  return wordsOfNames.map(words => {
    const end = Math.max(...differencesOf(words)) + 1
    const kept = words.slice(start, end).join('')
    return [words.join(''), (prefix ?? ellipsis) + kept.replace(/^[.-]/, '')]
  })
}

/** The index of the first word that differs, or of the last word if the other name only adds to this one. */
const firstDifference = (words: readonly string[], other: readonly string[]) =>
  words.findIndex((word, i) => word !== other[i] || i === words.length - 1)
