/** What the banner and the scene say after a visitor's failures, off the scenarios' own path. */
import { expect, it } from 'vitest'
import { SECOND } from '../../sim/kernel/time.ts'
import { cueInstant, frameAt, openRun } from '../../sim/run/run.ts'
import { verdictAt } from '../player/card/past-losses.ts'
import { cardAt, cardText } from '../../tests/support/cards.ts'
import { frozenStart } from '../../tests/support/explore/frozen.ts'
import { MARK_RULES } from '../../tests/support/explore/marks.ts'
import { distanceToBox, PICTURE_RULES } from '../../tests/support/explore/picture-rules.ts'
import { darkSitesOf, drawPicture, textsOf } from '../../tests/support/explore/picture.ts'
import { stating } from '../../tests/support/stating.ts'

/** A step such as “crash node=es-a” names its fields. */
function fieldsOf(step: string) {
  const [type, first, second] = step.split(' ')
  if (first.includes('=')) return Object.fromEntries([...step.matchAll(/(\w+)=(\S+)/g)].map(match => match.slice(1)))
  if (['write', 'index'].includes(type)) return { client: step.slice(6) }
  return second ? { from: first, to: second } : { site: first }
}

/** @param steps such as “lose-site A, 20, cut A B, 5”: a number is a wait, in seconds */
async function play(id: string, cue: number, steps: string) {
  const { world, scenario, renderer } = await frozenStart(id, cue)
  let at = cueInstant(openRun(world, scenario), cue)
  const log = steps.split(', ').flatMap((step, i) => {
    const [type, first] = step.split(' ')
    if (first === undefined) at += Number(type) * SECOND
    return first === undefined ? [] : { at, id: String(i), action: { type, ...fieldsOf(step) } }
  })
  const run = openRun(world, scenario, log)
  const frame = frameAt(run, at)
  const { view } = frame
  return {
    sharedVerdict: () => verdictAt(renderer, run, frame),
    menuOfSite: (name: string) => renderer.menuItemsFor(view, { kind: 'site', name }).map(({ label }) => label),
    card: () => cardAt(renderer, run, at),
    draw: (props = {}) => drawPicture(renderer, view, at, props),
  }
}

it.each([
  ['cloud-third-site', 2, 'lose-site B, 5', ['…', 'rétablir', 'B', 'B–C']],
  ['cloud-third-site', 0, 'lose-site A, lose-site B, lose-site C, 1', ['…', 'rétablir', 'A', 'B', 'et', 'C']],
  // m1 was already stopped, but cannot restart without its site.
  ['shop-follower-then-leader', 3, 'lose-site A, 5', ['…', 'rétablir', 'A']],
  ['shop-two-one', 0, 'crash member=m1, crash member=m3, 5', ['…', 'redémarrer', 'm1', 'm3']],
  ['shop-write-lost', 2, 'lose-site B, 5', ['…', 'reconnecter', 'm1']],
  // A is off for good, and its votes no longer count.
  ['shop-backup', 2, 'lose-site B, 1', ['…', 'le seul membre', 'rétablir', 'B']],
  ['shop-force-new-cluster', 4, 'lose-site B, 1', ['…', 'le seul membre', 'rétablir', 'B']],
  [
    'shop-force-new-cluster',
    4,
    'lose-site B, restore-site A, 5',
    ['ancien cluster', '…', 'éteindre', 'A', 'pour de bon', 'rétablir', 'B'],
  ],
  ['shop-recovery', 0, '0', ['…', 1, 3, 2, 'opérateur', 'survivant']],
  ['shop-backup', 1, '0', ['…', 0, 3, 2, 'opérateur', 'sauvegarde']],
  ['shop-member-replaced', 3, 'lose-site B, 1, restore-site B, 5', ['…', 'tout va bien', '…']],
  ['shop-two-one', 0, 'cut A B, 10', ['…', 'kubectl', 'ne peut pas écrire', 'rétablir', 'A–B']],
  // kubectl is lost with its site, and its last request says nothing of the cluster.
  ['shop-two-one', 4, 'lose-site B, 10', ['m1', 'est leader', 2, 3, 'suffisent']],
  // m3 would panic if it were restarted.
  ['shop-vm-snapshot', 1, '0', ['…', 'm3', 'ancien disque', 'remplacerait', 'm3']],
  ['split-brain', 4, 'write c1, 10', ['…', 'c1', 'ne peut pas écrire', 'dirigerait']],
  ['shop-split-brain', 0, 'cut A B, 5', ['…', 'de leur côté', 'rétablir', 'A–B']],
  [
    'shop-split-brain',
    0,
    'write kubectl B, 0.001, cut A B, 0.1, heal A B, 6',
    ['le service fonctionne', 'rien de confirmé'],
  ],
  ['kafka-two-two', 0, 'lose-site B, 20', ['…', 'b1', 'attend', 'b3', 'écarter', 'rétablir', 'B']],
  [
    'kafka-three-sites',
    0,
    'burn-site A, 60, cut B C, 0.001',
    ['tient encore', 'vont se bloquer', '…', 'rétablir', 'B–C'],
  ],
  ['kafka-two-two', 0, 'cut A Clients, 5', ['…', 'b1', 'injoignable', 'rétablir', 'A–Clients']],
  ['kafka-two-two', 0, 'cut B Clients, 5', ['rien', 'abouti', 'attendez']],
  ['kafka-two-two', 0, 'cut B Clients, 20', ['on écrit', '…', 'malgré', 'coupé', '…']],
  // B has a leader again, but the shop is still calling A.
  ['kafka-three-sites', 0, 'lose-site A, 10', ['rien', 'abouti', 'attendez']],
  ['kafka-two-two', 2, 'lose-site B, 20, restore-site B, 1', ['…', 'aucun contrôleur', 'attendez']],
  ['kafka-three-sites', 0, 'burn-site B, 20', ['…', 'opérateur', 'application']],
  ['kafka-third-controller', 0, 'burn-site A, 1', ['…', 'trop tôt']],
  ['kafka-third-controller', 0, 'burn-site A, 30', ['…', 'abaisser le minimum', 2]],
  // The unclean election is only offered once B is back.
  ['kafka-two-two', 3, 'lose-site B, 5', ['…', 'rétablir', 'B']],
  ['kafka-three-sites', 0, 'cut B C, lose-site A, 20', ['…', 1, 3, 2, 'rétablir', 'A', 'B–C']],
  ['kafka-third-controller', 0, 'lose-site A, 60, lose-site B, 20', ['…', 'rétablir', 'A', 'et', 'B']],
  ['es-tiebreaker', 3, 'lose-site B, 5', ['…', 1, 3, 2, 'rétablir', 'B']],
  ['es-tiebreaker', 1, 'lose-site A, 40', ['…', 'attendez', '…']],
  ['es-tiebreaker', 3, 'lose-site C, 1', ['…', 'sans majorité', 'on écrit encore', 'rétablir', 'C']],
  ['es-tiebreaker', 1, 'lose-site B, 90, index cB, 70, restore-site B, 120', ['tout va bien', '…']],
  ['two-clusters-probe', 0, 'cut A B, 2', ['…', 'rétablir', 'A–B']],
  ['isolated-site', 0, 'lose-site B, 100, restore-site B, 10', ['…', 'répond', 'redémarrent']],
  // The election comes after more than a minute.
  ['es-tiebreaker', 1, 'lose-site A, 0.1', ['…', 'attendez', '…']],
  ['es-tiebreaker', 3, 'cut B C, 90', ['…', 1, 3, 2, 'rétablir', 'B–C']],
  ['es-collision', 0, 'cut A B, cut A C, 0.5', ['…', 'es-a', 'sans majorité', '…']],
  ['es-no-tiebreaker', 0, 'cut A B, 90', ['…', 'client', 'B', 'ne peut pas écrire', 'coupé', 'rétablir', 'A–B']],
  ['edge-probe', 1, 'restore-site n1, 0.05', ['échouent', 'caisse 1', '…', 'n2', 'est primaire', 'attendez', '…']],
  ['edge-probe', 0, 'cut n1 n2, 8, lose-site n2, 3', ['…', 'périmée', 'perdu', 'n2', '…']],
  // No write has failed yet.
  ['edge-probe', 0, 'lose-site n1, 0.001', ['personne', 'n’écrit', '…']],
  // Undoing comes first, even where it is not enough.
  ['shop-vm-snapshot', 2, 'cut A B, 9', ['…', 'ne peut pas écrire', 'rétablir', 'A–B']],
  ['shop-backup', 0, 'lose-site A, 5, cut A B, 5', ['…', 'rétablir', 'A', 'A–B']],
  ['shop-recovery', 0, 'lose-site B, 5', ['…', 'premier pas', 'rétablir', 'B']],
  ['kafka-three-sites', 0, 'lose-site A, 20, burn-site B, 20', ['…', 'premier pas', 'rétablir', 'A']],
  ['es-no-tiebreaker', 1, 'lose-site B, 9, cut A B, 9', ['…', 'es-a', 'le seul', 'rétablir', 'B', 'A–B', 'A']],
  // m4, the former cluster's learner, is no reason to leave B off.
  ['shop-learner', 4, 'lose-site B, 5', ['…', 'rétablir', 'B']],
  // The brokers of A have given up waiting for a controller.
  [
    'kafka-third-controller',
    0,
    'lose-site C, lose-site A, 40, burn-site B, 40, restore-site A, 180, restore-site C, 60',
    ['…', 'premier pas', '…'],
  ],
  // The cost comes before the tap.
  ['two-clusters-probe', 0, 'cut A B, 45', ['…', 'efface', 115, 'opérateur', 'copie', 'rétablir', 'A–B']],
  ['two-clusters-probe', 0, 'cut A B, 45, lose-site A, 5', ['…', 'efface', 113, 'opérateur', 'rétablir', 'A', 'A–B']],
  [
    'kafka-third-controller',
    0,
    'lose-site A, 40, burn-site B, 40, restore-site A, 60',
    ['…', 'peut perdre', 'forcer', 'unclean', 'minimum', 2],
  ],
  // It includes what the picture already counts as lost, and a former primary still holds.
  ['two-clusters-probe', 1, 'lose-site A, 30', ['…', 'efface', 50, 'opérateur', 'rétablir', 'A', 'A–B']],
  ['two-clusters-probe', 2, 'lose-site A, 5', ['…', 'efface', 1498, 'opérateur', 'rétablir', 'A', 'A–B']],
  ['room-chooses', 0, 'cut A B, cut A C, 200', ['…', 'efface', 501, 'opérateur', 'rétablir', 'A–B', 'A–C']],
  ['kafka-two-two', 3, 'lose-site B, 30, restore-site B, 30', ['…', 'perd', 3, 'opérateur', 'unclean']],
  // The story's loss is neither the repair's cost nor a reason to stay red, but the card names it.
  ['shop-backup', 2, 'lose-site B, 5, restore-site B, 20', ['le service fonctionne', 1, 'perdue', 'avant']],
  ['kafka-two-two', 4, 'lose-site B, 30, restore-site B, 30', ['le service fonctionne', 3, 'perdus', 'avant']],
  ['two-clusters-failover', 3, 'lose-site B, 5, restore-site B, 9', ['le service fonctionne', 4, 'perdus', 'avant']],
  // Just after a repair.
  ['shop-one-vote', 0, 'cut A B, 5, heal A B, 0.001', ['le service revient', 'attendez', '…']],
  ['es-no-tiebreaker', 1, 'lose-site B, 9, restore-site B, restore-site A, 0.001', ['plus de master', '…']],
  ['edge-store', 0, 'lose-site Magasin, lose-site Siège, 3', ['…', 'rétablir', 'Magasin']],
])('%s, cue %i, %s: %j', async (id, cue, steps, facts) => {
  expect(cardText((await play(id, cue, steps)).card())).toEqual(stating(...facts))
})

it('gives a shared picture the verdict of the card', async () => {
  const { card, sharedVerdict } = await play('kafka-two-two', 4, 'lose-site B, 30, restore-site B, 30')
  expect(sharedVerdict()).toEqual({ ...card().verdict, tone: 'good' })
})

it.each([
  // Its only machine has never run.
  ['shop-backup', 1, '0', 'B', 'Perdre le site B'],
  ['shop-backup', 1, 'lose-site B, 1', 'B', 'Rétablir le site B'],
  ['shop-backup', 1, 'lose-site B, 1, restore-site B, 1', 'B', 'Perdre le site B'],
  // Its only member has panicked.
  ['shop-vm-snapshot', 2, 'lose-site B, 1', 'B', 'Rétablir le site B'],
  ['es-collision', 0, 'crash node=es-a, 1', 'A', 'Perdre le site A'],
  ['kafka-three-sites', 0, 'crash machine=k3, crash machine=b3, 1', 'C', 'Perdre le site C'],
  ['shop-split-brain', 0, '0', 'A', 'Couper le lien A–B'],
  ['shop-split-brain', 1, '0', 'B', 'Rétablir le lien A–B'],
])('%s, cue %i, %s: the menu of site %s offers “%s”, and not its opposite', async (id, cue, steps, site, label) => {
  const labels = (await play(id, cue, steps)).menuOfSite(site)
  expect(labels.filter(each => /^(?:Perdre|Couper|Rétablir)/.test(each))).toEqual([label])
})

it.each([
  ['shop-member-replaced', 3, '0', 'il faut 2 voix sur 3.'],
  ['shop-restore', 3, '0', '1 écriture perdue'],
  ['shop-backup', 2, 'lose-site B, 9', '0 voix, il en faut 1'],
  ['shop-learner', 4, 'lose-site B, 9', '0 voix, il en faut 1'],
  ['release-third-site', 0, 'lose-site B, 90', 'surcharge'],
  ['kafka-three-sites', 1, 'cut B C, 9', /sans quorum.*sans quorum/],
  ['kafka-two-two', 0, 'cut A B, 1', /2 injoignables.*confirmées avant la panne/],
  // b1 has not learnt of its removal, and goes on confirming.
  ['kafka-two-two', 2, 'cut A B, 60', /écarté.*confirmées, leader écarté/],
  ['kafka-two-two', 0, 'cut A Clients, 1', /coupé des clients.*Leader injoignable/],
  ['es-collision', 0, 'cut A B, 90', /es-a : 2 voix sur 3.*il faut 2 voix sur 3/],
  ['es-tiebreaker', 1, 'cut A B, 0.1', '1 copie injoignable'],
  ['es-tiebreaker', 2, '0', '1 copie à promouvoir'],
  ['es-tiebreaker', 3, 'lose-site B, 1', /écritures bloquées.*pas de master, il faut 2 voix sur 3,/],
  // The master has yet to notice that it has lost its majority.
  ['es-tiebreaker', 3, 'cut B C, 1', 'on écrit encore'],
  // The witness wins an election, only to hand its state over.
  ['es-tiebreaker', 3, 'lose-site B, 100, restore-site A, 10', /^(?!.*tbmaster).*pas de master/],
  // The second outage's length, not the first one's.
  ['three-zero-raft', 0, 'lose-site A, 120, restore-site A, 400, cut A B, 120, heal A B, 60', /arrêt.{0,3}2.min/],
  ['es-tiebreaker', 3, 'cut B C, 1, index cB, 1', 'écriture confirmée'],
  // a1 still runs, and has not learnt that B's copy was promoted.
  ['es-tiebreaker', 1, 'cut A B, cut A C, 180', /^(?!(?:.*primaire){2}).*périmée/],
  ['es-minimum-master-nodes', 0, '0', 'es-a1 : 2 voix sur 2'],
  ['es-minimum-master-nodes', 0, 'cut A B, 90', /2 masters.*2 clusters/],
  // The witness has run, although it never learnt of a term.
  ['es-tiebreaker', 0, 'lose-site A, 1, restore-site C, 1, lose-site C, 1', /Site C.{0,3}éteint/],
  // The pile counts the last failure only.
  ['edge-probe', 1, 'restore-site n1, 5, cut n1 n2, 8, heal n1 n2, 5', /(\d+) effacés.*\b(?!\1)\d+ perdus en tout/],
  // Including those that n1 confirmed after n2 had replaced it.
  ['edge-probe', 0, 'cut n1 n2, 8, lose-site n1, 3', /22 achats perdus.*22 écritures/],
])('%s, cue %i, %s: shows or describes %s', async (id, cue, steps, text) => {
  const { scene, description } = await (await play(id, cue, steps)).draw()
  const labels = [...scene.querySelectorAll('.site-name')].map(site => site.getAttribute('aria-label'))
  expect(`${labels} ${scene.textContent} ${description.lead}`.replace(/\s+/g, ' ')).toMatch(text)
})

it.each([
  ['success once the leader is lost', 'lose-site A, 1', 'good'],
  ['failure once writes are back', 'cut B Clients, 180, lose-site A, 180, restore-site A, 180', 'bad'],
])('leaves out the face of a past Kafka %s', async (_, steps, formerTone) => {
  const { scene } = await (await play('kafka-third-controller', 0, steps)).draw()
  expect(scene.querySelector('.faces')!.innerHTML).not.toMatch(new RegExp(`var\\(--(?:${formerTone}|ink-quiet)\\)`))
})

it.each([
  ['shop-reads', 0, 'cut A B, 9', /avant la panne.*ops ne peut pas/, /à jour|ops OK/],
  ['shop-reads', 0, 'lose-site A, 9', /get image.*avant la panne/, /OK/],
  ['shop-learner', 0, 'cut A B, 9', /avant la panne.*2 clients/, /OK|on peut écrire/],
  ['shop-learner', 0, 'lose-site B, 9', /avant la panne.*quorum/, /OK|on peut écrire/],
  ['cloud-third-site', 0, 'cut A B, 9', /kubectl ne peut pas/, /OK|commitée/],
  // The cut has left one client its quorum.
  ['shop-latency', 1, 'cut A B, 9', /kubectl A OK/, /kubectl B OK/],
  ['shop-force-new-cluster', 1, 'lose-site B, 1', /A . éteint pour de bon/, /B . éteint pour de bon/],
  ['shop-force-new-cluster', 1, 'restore-site A, 5, lose-site A, 1', /A . éteint/, /pour de bon/],
  ['shop-backup', 0, 'lose-site A, 5, cut A B, 1', /A . éteint/, /pour de bon/],
  ['shop-backup', 0, 'fence-site A, 1', /A . éteint pour de bon/, /B . éteint/],
  ['shop-backup', 1, 'heal A B, 1, cut A B, 1', /A . éteint/, /pour de bon/],
  ['shop-reads', 1, 'lose-site A, 1', /A . éteint/, /pour de bon/],
])('etcd’s %s, cue %i, %s: shows %s, and not %s', async (id, cue, steps, shown, absent) => {
  const { geometry } = await (await play(id, cue, steps)).draw()
  const text = geometry.shapes
    .map(shape => shape.text)
    .join(' ')
    .replace(/\s+/g, ' ')
  expect(text).toMatch(shown)
  expect(text).not.toMatch(absent)
})

it.each([
  ['es-collision', 'crash node=es-a, 5', []],
  ['es-collision', 'lose-site A, 5', ['A']],
  ['kafka-three-sites', 'crash machine=k3, crash machine=b3, 5', []],
  ['kafka-three-sites', 'lose-site C, 5', ['C']],
])('%s, %s: the sites that are drawn as off are %j', async (id, steps, sites) => {
  expect(darkSitesOf(await (await play(id, 0, steps)).draw())).toEqual(sites)
})

it('stops drawing a restored member in green once its site is off', async () => {
  const picture = await (await play('shop-learner', 3, 'lose-site B, 1')).draw()
  expect(darkSitesOf(picture)).toEqual(['A', 'B'])
  expect(picture.geometry.shapes.map(shape => shape.text)).toContain('restauré')
  expect(PICTURE_RULES['nothing-lives-in-a-dead-site'](picture.geometry)).toEqual([])
})

it('keeps a late value late once its cluster has no leader', async () => {
  const picture = await (await play('silence-link-cut', 1, 'cut m1 m2, 12')).draw({ narrow: true })
  expect(textsOf(picture, '.member-node').filter(text => text.includes('en retard'))).toEqual([
    expect.stringMatching(/^m3/),
  ])
})

it('keeps a committed value committed once its only running member has lost power and restarted', async () => {
  const picture = await (await play('shop-recovery', 0, 'lose-site B, 9, restore-site B, 9')).draw()
  const survivor = textsOf(picture, '.member-node').find(text => text.startsWith('m3'))
  expect(survivor).toContain('v2')
  expect(survivor).not.toContain('non commitée')
})

it.each([
  ['storage-witness', false],
  ['entry-point-failover', false],
  ['isolated-site', false],
  ['room-chooses', true],
  ['two-one-failover', true],
])('offers to stop a host only if the picture has its machines (%s: %s)', async (id, isOffered) => {
  const { world, scenario, renderer } = await frozenStart(id, 0)
  const run = openRun(world, scenario)
  const { view } = frameAt(run, cueInstant(run, 0))
  const items = renderer.targetsOf(view).flatMap(target => renderer.menuItemsFor(view, target))
  expect(items.some(item => 'action' in item && /^(?:lose|isolate)-host$/.test(item.action.type))).toBe(isOffered)
})

it('does not draw the log of a stopped member in green', async () => {
  const { scene } = await (await play('shop-write', 0, 'crash member=m1, 12')).draw()
  expect([...scene.querySelectorAll('.log')].map(log => log.innerHTML.includes('--good'))).toEqual([false, true, true])
})

it('says that the pods of a stopped host do not run', async () => {
  const { scene } = await (await play('topology-trap', 0, 'lose-host host=esx-a, 12')).draw()
  expect(scene.textContent).toMatch(/2\spods à l’arrêt/)
})

it.each([
  ['lose-host host=esx-b, 12', 2],
  ['restore-site A, 200, lose-host host=esx-b, 30, kubectl client=kubectl verb=deploy workload=boutique, 1', 1],
])('starts a command’s line on the terminal, and not on the clock, after %s', async (steps, cue) => {
  const { geometry } = await (await play('release-two-one', cue, steps)).draw()
  const line = geometry.shapes.find(({ kind, classes }) => kind === 'line' && classes.includes('command-message'))!
  const terminal = geometry.shapes.find(({ kind, classes }) => kind === 'area' && classes.includes('kubectl'))!
  expect(distanceToBox(line.points[0], terminal.box)).toBeLessThan(4)
})

it.each([
  ['each-zone-lost', 'cut A B, 20', '2 voix sur 3'],
  ['each-zone-lost', 'cut A C, 20', '2 voix sur 3'],
  ['two-two-witness', 'cut A B, 20', '3 voix sur 5'],
  ['two-two-witness', 'cut B C, 20', '4 voix sur 5'],
  ['each-zone-lost', 'lose-site A, 20', 'L’API répond'],
  ['each-zone-lost', 'lose-site B, 20', 'L’API répond'],
  ['release-two-one', 'cut A B, 60', 'L’API répond'],
  ['release-third-site', 'lose-site B, 60', 'L’API répond'],
  ['release-third-site', 'lose-site A, 60', 'voix'],
  ['two-one-failover', 'lose-site A, 300', '3 voix sur 3'],
  ['entry-point-lost', 'lose-site A, 60', '2 voix sur 3'],
  // B has the leader, but the load balancer is on A.
  ['entry-point-lost', 'cut A B, 60', 'L’API répond'],
  ['es-no-tiebreaker', 'cut A B, 9', '1 voix sur 1'],
  ['es-collision', 'lose-site B, 9', '2 voix sur 3'],
  ['es-collision', 'lose-site A, 120', '2 voix sur 3'],
])('%s, %s: « %s » stands under what it describes', async (id, steps, mark) => {
  const { draw } = await play(id, 0, steps)
  for (const props of [{}, { narrow: true }, { detail: true }]) {
    const { scene, geometry } = await draw(props)
    expect(scene.textContent).toContain(mark)
    expect(Object.values(MARK_RULES).flatMap(problemsOf => problemsOf(geometry))).toEqual([])
  }
})

it.each(['lose-site B, 60', 'cut A B, 60'])('keeps the restart of a VM on A legible after %s', async steps => {
  const { scene, geometry } = await (await play('two-one-failover', 0, steps)).draw()
  expect(scene.textContent).toContain('relance')
  expect(PICTURE_RULES['lines-cross-no-text'](geometry)).toEqual([])
  const hourglass = geometry.shapes.find(({ fill }) => fill === 'var(--warning-fill)')!
  const arrow = geometry.shapes.find(({ kind, stroke }) => kind === 'line' && stroke === 'var(--good)')!
  expect(distanceToBox(arrow.points.at(-1)!, hourglass.box)).toBeGreaterThan(12)
})

it('does not call forgotten the writes that came after a member’s panic', async () => {
  const { scene } = await (
    await play('shop-vm-snapshot', 2, 'write kubectl, 1, write kubectl, 1, write kubectl, 1')
  ).draw()
  expect(scene.textContent).not.toContain('oubliée')
})

it.each([
  ['a lost site’s disk', 'storage-witness', 0, 'lose-site A, 20', '.lost-disk', true],
  ['a command that was refused', 'release-two-one', 3, 'cut A B, 9', '.command-message', true],
  ['a command from a lost site', 'release-two-one', 3, 'lose-site B, 9', '.command-message', false],
])('draws %s (%s, cue %i, %s, %s): %s', async (_, id, cue, steps, selector, isDrawn) => {
  const { scene } = await (await play(id, cue, steps)).draw()
  expect(scene.querySelector(selector) !== null).toBe(isDrawn)
})

it('keeps the operator’s call on its side of a cut', async () => {
  const { geometry } = await (await play('three-zero-raft', 0, 'cut A B, 90')).draw()
  const wallX = geometry.sites.find(({ name }) => name === 'B')!.walls.x
  const xs = geometry.shapes.flatMap(({ classes, points }) => (classes.includes('operator-call') ? points : []))
  expect(xs.length).toBeGreaterThan(0)
  expect(Math.min(...xs.map(({ x }) => x))).toBeGreaterThan(wallX - 20)
})
