/** The two recoveries of an etcd cluster that has lost its quorum for good. Neither fits in a menu. */
import type { LastResort } from '../renderer.ts'

export const FROM_SURVIVOR: LastResort = {
  text: 'Un opérateur copierait un survivant, puis repartirait de lui.',
  link: { scenario: 'shop-recovery', text: 'Repartir du survivant' },
}

export const FROM_BACKUP: LastResort = {
  text: 'Un opérateur restaurerait la sauvegarde.',
  link: { scenario: 'shop-backup', text: 'Restaurer un snapshot' },
}
