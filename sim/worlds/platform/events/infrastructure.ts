/** Simulator events about sites, hosts, VMs and their disks. */
import { spanTextOfMs } from '../../../kernel/durations.ts'
import { fault, repair, defineEvents, SITE_PAIR_FIELDS } from '../../../kernel/event-table.ts'
import { BOOT_SOURCE_TEXTS, STUCK_REASON_TEXTS, type Names } from '../french.ts'
import { BootSource } from '../enums.ts'
import { TRANSFER_ANIMATION, WITNESS_VOTE_ANIMATION } from '../constants.ts'
import { VM, VM_ON_HOST } from './fields.ts'

export const INFRASTRUCTURE_EVENTS = defineEvents<Names>()({
  'site-lost': {
    fields: [['site', 'site']],
    group: 'failures',
    screenTime: 500,
    importance: 3,
    narrate: event => `Le site ${event.site} est perdu.`,
    landmark: event => fault(`site ${event.site} perdu`),
  },
  'site-restored': {
    fields: [['site', 'site']],
    group: 'failures',
    importance: 3,
    narrate: event => `Le site ${event.site} est de retour.`,
    landmark: event => repair(`site ${event.site} revenu`),
  },
  'sites-cut': {
    fields: SITE_PAIR_FIELDS,
    group: 'failures',
    screenTime: 500,
    importance: 3,
    narrate: event => `Le lien entre ${event.from} et ${event.to} est coupé.`,
    landmark: event => fault(`${event.from}–${event.to} coupé`),
  },
  'sites-healed': {
    fields: SITE_PAIR_FIELDS,
    group: 'failures',
    importance: 3,
    narrate: event => `Le lien entre ${event.from} et ${event.to} est rétabli.`,
    landmark: event => repair(`${event.from}–${event.to} rétabli`),
  },
  'host-lost': {
    fields: [['host', 'host']],
    group: 'failures',
    screenTime: 500,
    importance: 3,
    narrate: event => `L’hôte ${event.host} s’arrête, et ses machines avec lui.`,
  },
  'host-restored': {
    fields: [['host', 'host']],
    group: 'failures',
    importance: 3,
    narrate: event => `L’hôte ${event.host} redémarre.`,
  },
  'vm-lost': {
    fields: VM_ON_HOST,
    group: 'machines',
    importance: 1,
    narrate: event => `${event.vm} s’arrête avec l’hôte ${event.host}.`,
  },
  'vm-stuck': {
    fields: [...VM, ['why', 'stuck']],
    group: 'machines',
    importance: 3,
    narrate: event => `L’hyperviseur ne redémarre pas ${event.vm} : ${STUCK_REASON_TEXTS[event.why]}.`,
  },
  'vm-booting': {
    fields: [...VM_ON_HOST, ['from', 'copy']],
    group: 'machines',
    screenTime: () => TRANSFER_ANIMATION,
    importance: 3,
    narrate: event =>
      event.from === BootSource.Disk
        ? `${event.vm} redémarre à froid sur ${event.host}, avec son disque.`
        : `${event.vm} redémarre sur ${event.host}, à partir ${BOOT_SOURCE_TEXTS[event.from]}.`,
  },
  'vm-started': { fields: VM_ON_HOST, group: 'machines' },
  'copied': {
    fields: [...VM, ['kind', 'copy'], ['site', 'site']],
    group: 'machines',
    screenTime: () => TRANSFER_ANIMATION,
    importance: 1,
    narrate: event =>
      event.kind === BootSource.snapshot
        ? `Snapshot de ${event.vm}, sur ${event.site}, avec son disque.`
        : event.kind === BootSource.replica
          ? `${event.vm} est répliquée sur ${event.site}.`
          : `${event.vm} est sauvegardée sur ${event.site}.`,
  },
  'recovered': {
    fields: [...VM_ON_HOST, ['from', 'copy'], ['rpo', 'int'], ['rto', 'int']],
    group: 'machines',
    screenTime: 1_200,
    importance: 3,
    narrate: event =>
      `${event.vm} tourne de nouveau, au bout de ${spanTextOfMs(event.rto)}${event.from === BootSource.Disk ? ', sans rien perdre' : ` ; ${spanTextOfMs(event.rpo)} d’écritures sont perdues`}.`,
    landmark: event => repair(`${event.vm} reprend`),
  },
  'migrated': {
    fields: VM_ON_HOST,
    group: 'machines',
    screenTime: () => TRANSFER_ANIMATION,
    importance: 2,
    narrate: event => `${event.vm} passe sur l’hôte ${event.host}, sans s’arrêter.`,
  },
  // The host's management network is cut. It does not know it yet: see 'host-isolated'.
  'host-cut': {
    fields: [['host', 'host']],
    group: 'failures',
    screenTime: 500,
    importance: 3,
    narrate: event =>
      `L’hôte ${event.host} perd le réseau de l’hyperviseur : ses battements n’arrivent plus, ses machines tournent.`,
    landmark: event => fault(`${event.host} sans réseau`),
  },
  'host-rejoined': {
    fields: [['host', 'host']],
    group: 'failures',
    importance: 3,
    narrate: event => `L’hôte ${event.host} retrouve le réseau de l’hyperviseur.`,
    landmark: event => repair(`${event.host} rejoint`),
  },
  // Some time after 'host-cut', the host detects that it is isolated.
  'host-isolated': {
    fields: [['host', 'host']],
    group: 'failures',
    importance: 2,
    narrate: event =>
      `${event.host} n’entend plus aucun hôte : il se sait coupé du réseau, et laisse tourner ses machines.`,
  },
  // An isolated host still locks the VM's disk, so the VM is not restarted elsewhere.
  'lock-held': {
    fields: VM_ON_HOST,
    group: 'failures',
    screenTime: 500,
    importance: 3,
    narrate: event =>
      `${event.host} se tait sur le réseau, et écrit encore sur le stockage : l’hôte primaire le sait vivant, et ne redémarre pas ${event.vm} ailleurs.`,
  },
  'primary-host-elected': {
    fields: [['host', 'host']],
    group: 'failures',
    importance: 2,
    narrate: event =>
      `${event.host} est élu hôte primaire : il laisse 25 s aux hôtes muets, puis fait redémarrer leurs machines.`,
  },
  'vm-lost-storage': {
    fields: VM_ON_HOST,
    group: 'machines',
    screenTime: 250,
    importance: 2,
    narrate: event => `${event.vm} est arrêtée : ${event.host} n’a plus accès au stockage étiré.`,
  },
  'storage-stopped': {
    fields: [],
    group: 'failures',
    importance: 3,
    narrate: () => 'Aucun site n’a à la fois deux voix et une copie à jour : le stockage étiré s’arrête.',
  },
  'copy-stale': {
    fields: [
      ['site', 'site'],
      ['writer', 'site'],
    ],
    group: 'machines',
    screenTime: () => WITNESS_VOTE_ANIMATION,
    importance: 3,
    narrate: event => `${event.writer} écrit seul sur le stockage étiré : la copie de ${event.site} est périmée.`,
  },
  'resync-started': {
    fields: [['site', 'site']],
    group: 'machines',
    importance: 2,
    narrate: event => `La copie de ${event.site} se resynchronise. D’ici là, elle ne peut pas prendre le relais.`,
  },
  'resync-finished': {
    fields: [['site', 'site']],
    group: 'machines',
    screenTime: 250,
    importance: 2,
    narrate: event => `La copie de ${event.site} est de nouveau à jour.`,
    landmark: event => repair(`${event.site} resynchronisé`),
  },
  'votes-recounted': {
    fields: [['site', 'site']],
    group: 'machines',
    importance: 2,
    narrate: event => `Le stockage recompte ses voix : ${event.site} peut désormais se passer du témoin.`,
  },
})
