/** Converts what earlier releases left in the browser's storage. `tests/stored/browser/` has a sample of each. */
import { isClient } from '@vueuse/core'
import { aliasOfReleasedSlide } from '../core/released-slides.ts'
import { matchesShape, parseStored } from './persisted.ts'
import { deckId } from './slidev.ts'

/**
 * Returns a key that outlives a change of the deck's title, and moves there what was saved under a key with a title.
 *
 * @param shape template that a stored value must match; see `matchesShape`
 * @param merge combines the saved values. That of the present title, if any, is the last
 */
export function lastingKey<T>(name: string, shape: T, merge: (values: T[]) => T): string {
  const suffix = ` ${import.meta.env.BASE_URL} · ${name}`
  const key = `Deux sites, trois voix${suffix}`
  // The build renders pages in Node, which has no storage.
  if (!isClient) return key
  const read = (each: string) => parseStored(shape, localStorage.getItem(each))
  try {
    const titledKeys = Object.keys(localStorage)
      .filter(each => each !== key && each.endsWith(suffix) && read(each) !== null)
      .sort((a, b) => Number(a.startsWith(deckId)) - Number(b.startsWith(deckId)))
    if (titledKeys.length === 0) return key
    const values = [key, ...titledKeys].map(read).filter(value => value !== null)
    localStorage.setItem(key, JSON.stringify(merge(values)))
    for (const each of titledKeys) localStorage.removeItem(each)
  } catch {
    // Storage is denied or full: the old entries stay where they are.
  }
  return key
}

/** The first release stored a rehearsal in progress by slide number. */
export function migrateVisits(stored: unknown): unknown {
  if (!matchesShape<{ visits: { no: number; at: number }[] }>({ visits: [{ no: 0, at: 0 }] }, stored)) return stored
  return {
    ...stored,
    visits: stored.visits.map(({ no, at }) => ({ slide: aliasOfReleasedSlide(no) ?? String(no), at })),
  }
}

/** The first release stored a rehearsal's times by slide title. */
export function migrateRehearsals(stored: unknown): unknown {
  if (!matchesShape<{ seconds: Record<string, number> }[]>([{ seconds: {} }], stored)) return stored
  return stored.map(rehearsal => {
    const seconds: Record<string, number> = {}
    for (const [slide, time] of Object.entries(rehearsal.seconds)) {
      const alias = aliasOfReleasedSlide(TITLES.indexOf(slide) + 1) ?? slide
      seconds[alias] = (seconds[alias] ?? 0) + time
    }
    return { ...rehearsal, seconds }
  })
}

/** Those of the first release's slides, in order. */
const TITLES = [
  'Deux sites, trois voix',
  'A s’éteint : les pods restent verts, plus rien ne change',
  'Deux sites, des hyperviseurs, un seul Kubernetes',
  'Disponibilité',
  'Disponible : la plateforme répond au moment voulu',
  'Actif/passif par sauvegarde : on remonte le temps',
  'Actif/passif par miroir : un site payé à attendre',
  'Actif/actif : passé 50 %, une panne à retardement',
  'Un cluster étiré ; l’alternative : un cluster par zone',
  'Maintenant qu’on parle de la même chose, qu’est-ce qu’il est possible de faire ?',
  'A tombe : B tourne encore, plus personne ne décide',
  'Revenir sur B : trois hyperviseurs, trois réponses',
  'Multi control plane',
  '3/0 : trois control planes sur A, et B attend une API',
  'OpenShift en demande trois… en général',
  'N/2 + 1 : pour décider, plus de la moitié',
  '2/1, est-ce possible ? Faites vos jeux',
  'etcd et Raft',
  'etcd : une base clé-valeur, avec tout Kubernetes dedans',
  'Fail-stop : un membre revient avec le disque qu’il avait',
  'Le chemin d’une écriture, jusqu’à la majorité',
  'Élection : une voix par membre et par mandat',
  'Deux façons de lire : à jour, ou tout de suite',
  'Changer les membres : un à la fois, avec l’accord de la majorité',
  'Un leader tué, pour de vrai : 1,09 s d’attente, 1 ms de vote',
  'Soixante leaders tués, trois mille simulés',
  'Retour à 2/1 : Raft refuse, et il a raison',
  'Tenir sans A, sans B, sans C : il faut trois sites',
  'Pannes',
  'Le premier démarrage échoue : réparer, ou tout effacer ?',
  'Un follower tombe : le client ne remarque rien',
  'Le leader tombe : on attend le suivant',
  'Une écriture non commise peut être perdue… ou pas',
  'La majorité tombe : plus d’écriture sans elle',
  'Partition ≠ split brain',
  'Split brain : refusé par le quorum, fabriqué à la main',
  'Majorité perdue : attendre, ou choisir un chemin',
  'Snapshot de VM parmi les autres : le membre panique',
  'Un snapshot etcd : un seul membre, puis un par un',
  'Restaurer fait reculer les révisions : 454 → 355',
  'Les applications',
  'Même règle, huit noms : la majorité',
  'Le site A tombe : trois classes d’applications',
  'Kafka : acks=all ne veut pas dire toutes les copies',
  'Elasticsearch : deux zones et une troisième voix',
  'On étire ? À deux conditions. Et sinon, on fait quoi ?',
  '3 zones partout : perdez A, ou B, ou C',
  'Ouverture',
  'Un cluster par zone, un méta-cluster pour administrer',
  'Réseau, livraison, stockage : à chacun son métier',
  'Edge : deux nœuds ne font pas une majorité',
  'Pour aller plus loin',
]
