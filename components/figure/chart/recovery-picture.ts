/** Draws simulated recoveries of a control plane's VM after the loss of site A, one kind of storage per click. */
import type { Recovery } from '../study/recoveries.ts'
import { HOUR, MINUTE, roundedSpanText, SECOND, spanText, type Micros } from '../../../sim/ui/numbers.ts'
import { inBothOrientations, type Choose } from '../../../core/drawing/orientation.ts'
import type { Picture, Shape, Step, Zone } from '../../../core/drawing/picture.ts'
import { box, icon, text } from '../../../core/drawing/shapes.ts'

export const STORAGES = {
  backup: {
    name: 'Sans réplication',
    icon: 'database',
    label: 'sauvegarde',
    outcome: 'B a une sauvegarde, et quelqu’un doit la restaurer',
  },
  replica: {
    name: 'Asynchrone',
    icon: 'hard-drive',
    label: 'copie',
    outcome: 'B a une copie récente, et quelqu’un doit la démarrer',
  },
  disk: {
    name: 'Synchrone',
    icon: 'hard-drive',
    label: 'même disque',
    outcome: 'B a le même disque, et vSphere HA relance la VM',
  },
} as const

export const lossText = ({ rpo }: Recovery) => (rpo === 0 ? 'rien' : roundedText(rpo))
/** A manual recovery has no duration: it would only repeat the assumed time that a person takes to react. */
export const downtimeOf = ({ rto, operatorActedAt }: Recovery) =>
  operatorActedAt === null ? roundedText(rto) : 'attend un humain'

/** @param startsHealthy site A is then lost at the first click, instead of from the start */
export function recoveryPicture(recoveries: readonly Recovery[], alt: string, startsHealthy: boolean): Picture {
  return inBothOrientations(choose => {
    const loss = lossScene(choose)
    return {
      alt,
      size: choose([1168, 510], [600, 810]),
      ...(startsHealthy ? healthyScene(choose) : loss),
      steps: [...(startsHealthy ? [loss] : []), ...recoveries.map(recovery => recoveryStep(choose, recovery))],
    }
  })
}

function healthyScene(choose: Choose) {
  return {
    caption: 'L’unique control plane est une VM, sur le site A.',
    zones: sites(choose, false),
    things: vmOnA(choose),
  }
}

function lossScene(choose: Choose): Step {
  return {
    caption: 'A est perdu, avec la VM et tout ce qui est rangé avec elle.',
    zones: sites(choose, true),
    things: [
      ...lostOnA(choose, true),
      icon('question', ...choose([948, 190], [471, 260]), 130, { tone: 'quiet' }),
      text('Qu’y a-t-il sur B ?', ...choose([584, 400], [300, 540]), 600, { size: 64 }),
    ],
    arrows: [],
  }
}

function sites(choose: Choose, isALost: boolean): Zone[] {
  return [
    { id: 'A', at: choose([0, 0, 440, 320], [0, 0, 258, 420]), tone: 'a', lost: isALost },
    { id: 'B', at: choose([728, 0, 440, 320], [342, 0, 258, 420]), tone: 'b' },
  ]
}

/** Leaves a place for the snapshot, which is only shown once it is lost. */
function vmOnA(choose: Choose, appearance: Partial<Shape> = {}): Shape[] {
  return [
    box('vm', 'VM', choose([28, 78, 384, 228], [18, 78, 222, 320]), appearance),
    icon('steering-wheel', ...choose([90, 188], [74, 168]), choose(84, 60), { ...appearance, label: 'API' }),
    icon('hard-drive', ...choose([202, 188], [176, 168]), choose(84, 60), { ...appearance, label: 'disque' }),
  ]
}

function lostOnA(choose: Choose, highlightsSnapshot: boolean): Shape[] {
  const lost = { state: 'lost', tone: 'lost' } as const
  const snapshot = { ...lost, label: 'snapshot', highlight: highlightsSnapshot }
  return [...vmOnA(choose, lost), icon('camera', ...choose([332, 188], [129, 304]), choose(84, 60), snapshot)]
}

function recoveryStep(choose: Choose, recovery: Recovery): Step {
  const storage = STORAGES[recovery.from]
  const isAutomatic = recovery.operatorActedAt === null
  const witness: Zone[] = recovery.witness
    ? [{ id: recovery.witness, at: choose([484, 0, 200, 176], [110, 428, 380, 140]), tone: 'c' }]
    : []
  const figure = (label: string, value: string, isGood: boolean, [x, width]: readonly number[]): Shape[] => [
    text(label, x, choose(356, 656), width, { size: choose(32, 26), regular: true }),
    text(value, x, choose(416, 706), width, { size: choose(62, 42), tone: isGood ? 'good' : 'bad' }),
  ]
  return {
    caption: `${storage.name}\u00A0: ${storage.outcome}.`,
    zones: [...sites(choose, true), ...witness],
    things: [
      ...lostOnA(choose, false),
      icon(storage.icon, ...choose([848, 178], [471, 150]), choose(96, 72), { label: storage.label, highlight: true }),
      isAutomatic
        ? icon('steering-wheel', ...choose([1058, 178], [471, 310]), 96, { label: 'VM relancée', tone: 'good' })
        : icon('user-gear', ...choose([1058, 178], [471, 310]), 96, { label: 'un humain', tone: 'warning' }),
      ...witness.flatMap(() => [
        text('témoin', ...choose([584, 98], [210, 528]), 180, { size: 40 }),
        text('arbitre A et B', ...choose([584, 142], [380, 532]), 180, { size: 26 }),
      ]),
      text(storage.name, ...choose([584, 250], [300, 600]), 286, { size: 34 }),
      ...figure('données perdues', lossText(recovery), recovery.rpo === 0, choose([220, 440], [110, 220])),
      ...figure(
        isAutomatic ? 'retour, sans personne' : 'le retour',
        downtimeOf(recovery),
        isAutomatic,
        choose([900, 536], [415, 370]),
      ),
    ],
    arrows: [
      {
        way: choose([450, 208, 718, 208], [264, 250, 338, 190]),
        label: choose(intervalText(recovery), ''),
        labelAt: [584, 294],
      },
    ],
  }
}

function intervalText({ copyInterval, from }: Recovery): string {
  if (copyInterval === 0) return 'à chaque écriture'
  return copyInterval === HOUR ? `${STORAGES[from].label} horaire` : `toutes les ${spanText(copyInterval)}`
}

/** In whole minutes, or in whole seconds under a minute, which must not read as none. */
function roundedText(span: Micros): string {
  return roundedSpanText(span, span < MINUTE ? SECOND : MINUTE)
}
