/** Tests what `outline` finds in a deck on disk, beyond its timing: links, names and text that an edit left behind. */
import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { createDeck, write, type Files } from '../../tests/support/deck-files.ts'
import { formatProblem } from '../deck/deck.ts'
import { deckOutline } from '../../tests/support/deck-outline.ts'

/** An etcd scenario with members m1 to m3. Its second caption is on line 10. */
const SCENARIO = readFileSync('tests/e2e/fixtures/authoring/pages/cas.yaml', 'utf8')

/** Its content starts on line 8. */
const slide = (alias: string, content = '', key = 'minutes: 1') =>
  `---\nrouteAlias: ${alias}\n${key}\n---\n\n# ${alias}\n\n${content}\n\n`
const chapter = (file: string, key = '') => `---\nsrc: ./pages/${file}\n${key}\n---\n\n`

/** These decks have no timing, so each test keeps the problems of its subject. */
async function problemsAbout(subject: RegExp, root: string, cut?: number): Promise<string[]> {
  const { problems } = await deckOutline(root, cut)
  return problems.filter(({ message }) => subject.test(message)).map(formatProblem)
}

const matching = (...patterns: RegExp[]) => patterns.map(pattern => expect.stringMatching(pattern) as string)

describe('links', () => {
  const others = [
    slide('temoin', '', 'aliases: [arbitre]'),
    slide('coupee', '', 'cut: 30'),
    slide('cachee', '', 'hide: true'),
    chapter('cache.md', 'hide: true'),
    chapter('supprime.md', 'hide: true'),
  ].join('')
  const deckWith = (content: string, files: Files = {}) =>
    createDeck({ 'slides.md': slide('un', content) + others, 'pages/cache.md': slide('lointaine'), ...files })

  it('to a deleted slide are reported wherever they are, with the nearest alias', async () => {
    const root = deckWith('[a](/temoins)\n<Link to="absente">b</Link>\n\n::texte::\n\n[c](#temoim)', {
      'docs/fiche.md': '\uFEFF# Fiche\r\n\r\n[d](/lire#diapositive-absente)',
      'docs/glossaire.md': '| a | b | <a href="#absente">e</a> |',
    })
    expect(await problemsAbout(/lien/, root)).toEqual(
      matching(
        /^slides.md:8: .*proche.*temoin\s»/,
        /^slides.md:9: .*absente/,
        /^slides.md:13: .*proche.*temoin\s»/,
        /^docs.fiche.md:3: /,
        /^docs.glossaire.md:1: /,
      ),
    )
  })

  it('of the shipped sheet do not fail a deck that lacks their slides', async () => {
    const link = '[a](#deja-etire)'
    expect(await problemsAbout(/lien/, deckWith(link, { 'docs/fiche.md': link }))).toEqual(matching(/^slides.md:8: /))
  })

  it('to a hidden slide or chapter say so', async () => {
    expect(await problemsAbout(/lien/, deckWith('[a](#cachee)\n[b](#lointaine)'))).toEqual(
      matching(/:8: .*masquée/, /:9: .*masquée/),
    )
  })

  it('to a slide that is only cut, to a page or to a file, and those in code, are not reported', async () => {
    const targets = ['#coupee', '/arbitre?clicks=2', '/labo#defis', '/lire#fiche', '#terme-raft', '/plan.pdf', '/2']
    const content = `${targets.map(target => `[a](${target})`).join(' ')} \`[b](#code)\` [c](https://a.example/#b)`
    expect(await problemsAbout(/lien/, deckWith(content), 30)).toEqual([])
  })
})

describe('focus', () => {
  const focusing = (names: string) => SCENARIO.replace('plus: 500ms', `plus: 500ms, focus: [${names}]`)
  const slides = (keys = '') => slide('un', '<Run />', `scenario: ./cas.yaml\n${keys}`)

  it('reports an unknown name in the file that writes it, with the nearest one', async () => {
    const root = createDeck({
      'slides.md': slides(),
      'cas.yaml': 'extends: ./base.yaml',
      'base.yaml': focusing('m1, A, m1–m2, broken-disk, m1-m3'),
    })
    expect(await problemsAbout(/focus/, root)).toEqual(matching(/^base.yaml:10: «\sm1-m3\s».*clic 1.*«\sm1–m3\s»/))
  })

  it('knows the names that the slide adds', async () => {
    const problemsWith = (keys: string) =>
      problemsAbout(/focus/, createDeck({ 'slides.md': slides(keys), 'cas.yaml': focusing('m4') }))
    expect(await problemsWith('')).toHaveLength(1)
    expect(await problemsWith('adjust: { members: { m4: { site: A } } }')).toEqual([])
  })
})

describe('icons', () => {
  it('are checked in a line of text, as are the names of figures', async () => {
    const content =
      '<InlineIcon name="ceph" /> <InlineIcon name="globe" />\n<InlineIcon tone="bad" name="glob" />\n<Picture name="etccd" />'
    expect(await problemsAbout(/inconnue/, createDeck({ 'slides.md': slide('un', content) }))).toEqual(
      matching(/^slides.md:9: .*glob\s».*globe/, /^slides.md:10: .*etccd/),
    )
  })
})

it('names the font file that is nearest to a missing one', async () => {
  const root = createDeck({
    'slides.md': slide('un', '', 'themeConfig: { font: /polise.woff2 }'),
    'public/police.woff2': '',
  })
  expect(await problemsAbout(/woff2/, root)).toEqual(matching(/^slides.md:3: .*polise.*\/police.woff2/))
})

it.each([
  ['article: { Un: [un, cachee, coupee, deu] }', [/^slides.md:3: .*deu\s.*deux/]],
  ['article: [un, deux]', [/^slides.md:3: .*chapitre/]],
])('checks the main path of “%s”', async (key, expected) => {
  const others = slide('deux') + slide('cachee', '', 'hide: true') + slide('coupee', '', 'cut: 30')
  const root = createDeck({ 'slides.md': slide('un', '', key) + others })
  expect(await problemsAbout(/article/, root, 1)).toEqual(matching(...expected))
})

it('warns that notes are published only when a slide has public notes and no written version', async () => {
  const contents = ['<!--\n- blague\n-->', '::texte::\n\n<!-- Dit. -->', '<!-- [privé] Chut. [/privé] -->', '']
  const root = createDeck({ 'slides.md': contents.map((content, i) => slide(`s${i}`, content)).join('') })
  expect(await problemsAbout(/publiées/, root)).toEqual(matching(/^slides.md:8: /))
})

it('points to what the summary and the short answer say of a product that has lost its slides', async () => {
  const cover = slide('un', '::texte::\n\nKafka et Elasticsearch.', 'layout: cover')
  const root = createDeck({
    'slides.md': cover + slide('Kafka', '', 'cut: 30'),
    'docs/fiche.md': '## Kafka\n\n## Elasticsearch',
  })
  expect(await problemsAbout(/Kafka|Elasticsearch/, root, 30)).toEqual(
    matching(/^docs.fiche.md:3: .*Elasticsearch/, /^slides.md:10: .*Elasticsearch/),
  )
})

it('asks to reread the transitions of chapters that were swapped', async () => {
  const problemsWith = (...files: string[]) => {
    const pages = Object.fromEntries(files.map((file, i) => [`pages/${file}`, slide(`s${i}`)]))
    return problemsAbout(
      /transitions/,
      createDeck({ 'slides.md': files.map(file => chapter(file)).join(''), ...pages }),
    )
  }
  expect(await problemsWith('07-a.md', 'libre.md', '08-b.md', '08-c.md')).toEqual([])
  expect(await problemsWith('08-b.md', '07-a.md')).toEqual(matching(/^slides.md:7: .*07-a.*08-b/))
})

it('notices a slide that was rewritten since the last commit, except for its written version', async () => {
  const original = slide('un', '::texte::\n\nTexte.\n\n<!-- Notes. -->')
  const root = createDeck({ 'slides.md': original })
  const git = (...args: string[]) => execFileSync('git', args, { cwd: root, stdio: 'ignore' })
  git('init')
  git('add', '.')
  git('-c', 'user.name=A', '-c', 'user.email=a@example.org', '-c', 'commit.gpgsign=false', 'commit', '-m', 'Start')
  const problemsWith = (text: string) => problemsAbout(/commit/, write(root, { 'slides.md': text }))
  const rewritten = original.replace('# un', '# Autre').replace('Notes.', 'Autres notes.')
  expect(await problemsWith(rewritten)).toEqual(matching(/^slides.md:8: .*Autre/))
  expect(await problemsWith(rewritten.replace('Texte.', 'Autre texte.'))).toEqual([])
  expect(await problemsWith(original.replace('Notes.', '- notes'))).toEqual([])
})

describe('a slide written as in any Slidev deck', () => {
  const first = '---\nrouteAlias: un\nminutes: 1\nduration: 1min\noptional: true\ndraft: true\n---\n\n# Un\n\n'
  const written = '---\nchapter: Deux\n---\n\n'
  const remarksOn = (markdown: string) =>
    problemsAbout(/./, createDeck({ 'slides.md': first + markdown, 'public/Capture d’écran à 10.32.png': '' }))

  it.each([
    '# Titre\n\n<v-clicks>\n\n- un\n- deux\n\n</v-clicks>\n\n<!--\nDire bonjour à la salle.\n-->\n',
    '![](</Capture d’écran à 10.32.png>)\n',
    '![](/Capture d’écran à 10.32.png)\n\n[le plan](</Plan de salle.pdf>)\n',
    '# Titre\n\n::texte::\n\nLancez `<Run />`, remove <ID> ou <node>, <b>vite</b><br/> : <https://etcd.io/>.\n',
  ])('draws no remark: %j', async markdown => {
    expect(await remarksOn(written + markdown)).toEqual([])
  })

  it.each([
    ['clicks: 3', '# Titre', /:12: .*clicks: 3.*sans effet/],
    ['clicks: 3\nquestion: Qui\u202f?', '# Titre <InlineIcon name="globe" />', /clicks: 1/],
    ['margins: { bottom: 60 }', '# Titre', /:12: .*margins.*12%/],
    ['background: #fee', '# Titre', /:12: .*guillemets/],
    ['background: /fond.png', '# Titre', /fond.png.*introuvable/],
    ['level: 1', '::texte::\n\n<video src="https://a.example/v">\n</video>', /:17: .*<video>/],
    ['level: 1', '::texte::\n\n<Youtube id="x" />', /<Youtube>/],
    ['level: 1', '::texte::\n\n![Salle](salle.png)', /montrer.*salle.png/],
  ])('is told about %j with %j', async (key, content, remark) => {
    expect(await remarksOn(`---\n${key}\n---\n\n${content}\n`)).toEqual(matching(remark))
  })
})

it('does not fail on what the deck handles: a link to a hidden chapter, no minutes, no notes, time to spare', async () => {
  const root = createDeck({
    'slides.md': slide('un', '[a](#loin)', 'duration: 9min') + slide('deux') + chapter('a.md', 'hide: true'),
    'pages/a.md': slide('loin'),
  })
  expect((await deckOutline(root)).problems.filter(({ advisory }) => !advisory)).toEqual([])
})

it.each([
  ['Camille', 1],
  ['Camille et Dominique', 3],
])('times the words of “%s”', async (speakers, noteWords) => {
  const note = '<!-- [si solo]Moi[/si][sans solo]Toi et moi[/sans] -->'
  const root = createDeck({ 'slides.md': slide('un', note, `themeConfig: { speakers: ${speakers} }`) })
  expect((await deckOutline(root)).rows).toMatchObject([{ noteWords }])
})

it('fails on a misspelt click and on the click that it loses, without stopping a build', async () => {
  const root = createDeck({ 'slides.md': slide('un', '<p v-click />\n\n<!--\nUn.\n[clic] Deux.\n-->', 'clicks: 1') })
  const problems = (await deckOutline(root)).problems.filter(({ message }) => message.includes('[click]'))
  expect(problems.filter(({ fatal, advisory }) => !fatal && !advisory).map(({ line }) => line)).toEqual([12, 11])
})

describe('a shortened talk', () => {
  const deckWith = (kafkaKey: string, ownMinutes: number) =>
    createDeck({
      'slides.md':
        slide('un', '', 'minutes: 19') +
        chapter('a.md', 'chapter: Applications') +
        slide('mienne', '', `minutes: ${ownMinutes}`),
      'pages/a.md': slide('kafka', '', `minutes: 1\n${kafkaKey}`) + slide('suite', '', 'minutes: 1\ncut: 30'),
    })

  it('fails with the time that is too much, and the length that would fit', async () => {
    const { problems } = await deckOutline(deckWith('', 1.5), 20)
    expect(problems.filter(({ advisory }) => !advisory).map(formatProblem)).toEqual(matching(/1:30 de plus.*--cut 22/))
  })

  it.each([
    ['cut: 15', 1],
    ['hide: true', 1],
    ['', 0],
  ])('names the chapter that it loses when its last slide has %j', async (key, count) => {
    expect(await problemsAbout(/chapitre.*Applications/, deckWith(key, 1), 20)).toHaveLength(count)
  })
})

describe('a file of pages/', () => {
  const unimportedIn = async (slides: string, files: Files) => {
    const { problems } = await deckOutline(createDeck({ 'slides.md': slide('un') + slides, ...files }))
    return problems.filter(({ message, advisory }) => message.includes('importe') && !advisory).map(({ file }) => file)
  }

  it('fails the outline if nothing imports it, even through another such file', async () => {
    const files = {
      'pages/10-decision.md': slide('decision'),
      'pages/10-ouverture.md': `${slide('merci')}---\nsrc: ./à moi/on recrute.md\n---\n`,
      'pages/à moi/on recrute.md': slide('on-recrute'),
    }
    expect(await unimportedIn(chapter('10-decision.md', '# src: ./pages/10-ouverture.md'), files)).toEqual([
      'pages/10-ouverture.md',
      'pages/à moi/on recrute.md',
    ])
  })

  it.each([
    ['in part', chapter('a.md#2')],
    ['by a hidden chapter', chapter('a.md', 'hide: true')],
    ['from the root', '---\nsrc: /pages/a.md\ndisabled: true\n---\n'],
    ['as a listing', slide('deux', '<<< @/pages/a.md\n\n<<< ./pages/suite/b.md')],
  ])('may be imported %s, and backups and other files are ignored', async (_, slides) => {
    const files = {
      'pages/a.md': `${slide('a')}---\nsrc: ./suite/b.md\n---\n`,
      'pages/suite/b.md': `${slide('b')}---\nsrc: ../a.md\nhide: true\n---\n`,
      'pages/a.md.orig': '',
      'pages/._a.md': '',
      'pages/cas.yaml': '',
    }
    expect(await unimportedIn(slides, files)).toEqual([])
  })
})
