/** Checks that each length of the talk still tells one story, whichever chapter a speaker has hidden. */
import { expect, it } from 'vitest'
import { countWords, WORDS_PER_MINUTE } from '../../../core/notes/click-durations.ts'
import { noteForCut, noteForSlides, noteForSpeakers } from '../../../core/notes/conditions.ts'
import { withoutPrivateNotes } from '../../../core/notes/private-cues.ts'
import { slidesCutFrom, timingOf } from '../../../core/speaker/cut.ts'
import { readDeck } from '../../../scripts/deck/deck.ts'
import { failOnProblems } from '../report.ts'

/** Words of the speech that announce or recall another slide, and the slides of which one must then be shown. */
const REFERENCES: [RegExp, ...string[]][] = [
  [/on y revient à la fin/, 'onze-heures'],
  [/(?:panne de|production de|Comme à) onze heures/, 'site-eteint'],
  [/il suffit de la redémarrer en face|j’achète la licence/, 'trois-hyperviseurs', 'trois-zero'],
  [/notre snapshot de VM|Cette fois, sur le site B|l’hyperviseur relançait ma VM/, 'trois-hyperviseurs'],
  [/mon 3\/0|de mon opérateur/, 'trois-zero'],
  [/Gardez votre pari en tête/, 'trois-sites'],
  [/notre pari|mon pari|Pari gagné|Je maintiens|c’est pareil/, 'faites-vos-jeux'],
  [/si elle a vraiment la poisse/, 'leader-perdu'],
  [/revoilà le split brain/, 'split-brain'],
  [/Heureusement, ça se soigne/, 'a-vous'],
  [/où sont les copies|Pour ne pas choisir|refuser, encore/, 'kafka'],
]

/** What the closing advice may name, and the slide that shows it. */
const ADVISED: [RegExp, string][] = [
  [/lien coupé/, 'a-vous'],
  [/Kafka/, 'kafka'],
  [/Elasticsearch/, 'elasticsearch'],
  [/témoin/, 'bascule-vm'],
  [/trois zones/, 'trois-zones'],
  [/un cluster par site/, 'deux-clusters'],
]
const CLOSING_SLIDES = ['on-etire', 'merci']
/** The advice holds without these slides, so a speaker who hides them keeps it: the conclusion then explains it. */
const SELF_EXPLANATORY = ['a-vous', 'bascule-vm', 'trois-zones', 'deux-clusters']

/** Each condition of the final rule, and the words that give its reason. */
const REASONS = {
  'a third site': /perdre n’importe lequel, il faut une voix sur un troisième site/,
  'within 10 ms': /chaque écriture attend sa voix/,
  'a copy of the database there': /(?:ne perdre aucun achat|ne rien perdre)[^]*copie de la base/,
  'two sites within 5 ms': /chaque écriture traverse le lien/,
  'VMs that restart by themselves': /je ne touche à rien[^]*relance mes VM/,
  'a synchronous storage': /vrais disques, dernière écriture comprise/,
  'its witness': /départager les deux côtés|Si les deux côtés continuaient/,
}

/** What the speech calls by its name, whenever that slide is shown. */
const NAMES = [
  ['latence', 'bascule-vm'],
  ['vSAN', 'bascule-vm'],
  ['vSphere HA', 'bascule-vm'],
  ['PostgreSQL', 'a-vous'],
  ['CloudNativePG', 'a-vous'],
  ['trafficDistribution', 'a-vous'],
  ['force-new-cluster', 'survivant'],
  ['bump-revision', 'snapshot-etcd'],
  ['out-of-service', 'trois-classes'],
  ['topologySpreadConstraints', 'topologie'],
  ['allocation awareness', 'elasticsearch'],
]

const { slides } = await readDeck()
const plan = slides.map(({ frontmatter, uncutNote = '' }) => ({
  alias: String(frontmatter.routeAlias),
  chapter: frontmatter.chapter,
  note: withoutPrivateNotes(uncutNote),
  watchSeconds: 60 * (frontmatter.watch ?? 0),
  ...timingOf(frontmatter),
}))
const chapters = new Set(plan.filter(({ seconds }) => seconds > 0).flatMap(({ chapter }) => chapter ?? []))

function versionOf(minutes: number, hiddenChapter: unknown, isSolo: boolean) {
  const written = plan.filter(({ chapter }) => chapter !== hiddenChapter)
  const cutSlides = slidesCutFrom(written, minutes)
  const shown = written.filter(slide => !cutSlides.includes(slide))
  const aliases = new Set(shown.map(({ alias }) => alias))
  const speeches = shown
    .filter(({ seconds }) => seconds > 0)
    .map(({ alias, note, watchSeconds, reserveSeconds = 0 }) => {
      const said = noteForSlides(noteForSpeakers(noteForCut(note, minutes), isSolo), aliases)
      const seconds = (60 * countWords(said)) / WORDS_PER_MINUTE + watchSeconds + reserveSeconds
      return { alias, said: said.replaceAll('**', ''), seconds }
    })
  const isHidden = (name: string) => !written.some(({ alias }) => alias === name)
  return { name: `--cut ${minutes}, hiding ${hiddenChapter}`, minutes, aliases, speeches, isHidden }
}

const lengths = Array.from({ length: 32 }, (_, i) => 20 + i)
const versions = ['nothing', ...chapters].flatMap(chapter =>
  lengths.flatMap(minutes => [false, true].map(isSolo => versionOf(minutes, chapter, isSolo))),
)
const wholeVersions = lengths.flatMap(minutes => [false, true].map(isSolo => versionOf(minutes, 'nothing', isSolo)))

it('looks for words that the full talk says', () => {
  const speech = versionOf(51, 'nothing', false).speeches.map(({ said }) => said)
  const unsaid = REFERENCES.filter(([words]) => !speech.some(said => words.test(said)))
  failOnProblems(unsaid.map(String), 'Update REFERENCES after rewording these passages.')
})

it('never announces or recalls a slide that is not shown', () => {
  const problems = versions.flatMap(({ name, aliases, speeches }) =>
    REFERENCES.filter(([, ...needed]) => !needed.some(alias => aliases.has(alias))).flatMap(([words, ...needed]) =>
      speeches.filter(({ said }) => words.test(said)).map(({ alias }) => `${name}: ${alias} without ${needed}`),
    ),
  )
  failOnProblems([...new Set(problems)], 'Give the slide a “needs:”, or put the passage in [si …] … [/si].')
})

it('names nothing that was cut in its closing advice', () => {
  const problems = versions.flatMap(({ name, aliases, speeches, isHidden }) => {
    const advice = speeches.filter(({ alias }) => CLOSING_SLIDES.includes(alias))
    return ADVISED.filter(([, alias]) => !aliases.has(alias) && !(isHidden(alias) && SELF_EXPLANATORY.includes(alias)))
      .filter(([words]) => advice.some(({ said }) => words.test(said)))
      .map(([, alias]) => `${name}: the advice names ${alias}`)
  })
  failOnProblems([...new Set(problems)], 'Keep that slide at this length, or put the passage in [si …] … [/si].')
})

it('gives the reason of each condition before the final rule', () => {
  const problems = wholeVersions.flatMap(({ name, speeches }) => {
    const ruleIndex = speeches.findIndex(({ alias }) => alias === 'on-etire')
    const before = speeches.slice(0, ruleIndex)
    return Object.entries(REASONS)
      .filter(([, reason]) => !before.some(({ said }) => reason.test(said)))
      .map(([condition]) => `${name}: ${condition}`)
  })
  failOnProblems([...new Set(problems)], 'Give the reason in a [sans …] passage, or update REASONS after rewording it.')
})

it('ends Kafka on its answer for three sites', () => {
  const problems = wholeVersions.flatMap(({ name, speeches }) => {
    const { said } = speeches.findLast(({ alias }) => alias.startsWith('kafka'))!
    return /un contrôleur et une copie (?:par site|sur chacun)/.test(said) ? [] : name
  })
  failOnProblems([...new Set(problems)], 'Say it at the end of “kafka”, in [sans kafka-trois-sites] … [/sans].')
})

it('never leaves the room with one setting for the cut link', () => {
  const problems = wholeVersions.flatMap(({ name, speeches }) => {
    const { said } = speeches.findLast(({ alias }) => ['a-vous', 'conditions'].includes(alias))!
    return /ne suffit pas[^]*base synchrone[^]*VIP/.test(said) ? [] : name
  })
  failOnProblems(
    [...new Set(problems)],
    'Say that keeping requests in their zone is not enough, and what else it takes.',
  )
})

it('gives the remedy in the choice that loses purchases', () => {
  const problems = wholeVersions.flatMap(({ name, speeches }) => {
    const { said } = speeches.find(({ alias }) => alias === 'a-vous')!
    return /sera perdu[^[]*avant de le confirmer[^[]*VIP/.test(said) ? [] : name
  })
  failOnProblems([...new Set(problems)], 'Say the remedy of public/reglages/ in the passage of “isoler-a”.')
})

it('explains « base synchrone » in the sentence that first says it', () => {
  const problems = wholeVersions.flatMap(({ name, speeches }) => {
    const sentences = speeches.flatMap(({ said }) => said.split(/[.?!]\s/))
    const first = sentences.find(sentence => sentence.includes('base synchrone'))
    return first?.includes('avant de le confirmer') ? [] : name
  })
  failOnProblems([...new Set(problems)], 'Say there that it copies each purchase before confirming it.')
})

it('names the settings and products that a listener will look up', () => {
  const problems = wholeVersions.flatMap(({ name, aliases, speeches }) =>
    NAMES.filter(([, alias]) => aliases.has(alias))
      .filter(([word]) => !speeches.some(({ said }) => said.includes(word)))
      .map(([word]) => `${name}: ${word}`),
  )
  failOnProblems([...new Set(problems)], 'Say these names on their slide, or in a [sans …] line if it can be cut.')
})

it('has time for the words that replace its cut slides', () => {
  const problems = wholeVersions.flatMap(({ name, minutes, speeches }) => {
    const excessSeconds = speeches.reduce((sum, { seconds }) => sum + seconds, 0) - 60 * minutes
    return excessSeconds > 0 ? `${name}: ${Math.ceil(excessSeconds)} s too long` : []
  })
  failOnProblems(problems, 'Shorten the [sans …] passages of these lengths.')
})

it('gives the time of the ZooKeeper history and the hypervisor modes to the cut link at 25 minutes', () => {
  const { aliases } = versionOf(25, 'nothing', false)
  const shown = ['a-vous', 'conditions', 'kraft', 'trois-hyperviseurs'].filter(alias => aliases.has(alias))
  expect(shown).toEqual(['a-vous', 'conditions'])
})
