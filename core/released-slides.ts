/**
 * Slide aliases (`routeAlias`) in the order of the first release (commit 36fe56c).
 *
 * That release used slide numbers in reading page links and browser storage, and this table migrates them. Never add
 * entries.
 */
const ALIASES = `
  accueil site-eteint contexte disponibilite disponible actif-passif-sauvegarde actif-passif-miroir actif-actif
  cluster-etire mono-control-plane control-plane-perdu trois-hyperviseurs multi-control-plane trois-zero openshift
  majorite faites-vos-jeux etcd-et-raft etcd fail-stop ecriture election lectures membres leader-tue
  soixante-leaders deux-un-refuse trois-sites pannes premier-demarrage follower-perdu leader-perdu non-commise
  majorite-perdue partition split-brain reprise snapshot-vm snapshot-etcd revisions applications huit-noms
  trois-classes kafka elasticsearch on-etire trois-zones ouverture meta-cluster metiers edge aller-plus-loin
`
  .trim()
  .split(/\s+/)

export function aliasOfReleasedSlide(no: number): string | undefined {
  return ALIASES[no - 1]
}
