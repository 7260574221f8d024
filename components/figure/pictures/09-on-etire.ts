/** The talk's three lessons, then the speakers' decision rule. */
import { inBothOrientations } from '../orientation.ts'
import { box, icon, member, pod, text } from '../shapes.ts'

export default inBothOrientations(choose => ({
  alt: 'Un cluster ne s’étire pas comme une VM ; à deux sites, il y en a un à ne pas perdre ; les applications ont le même problème. Au clic, la règle : si l’hyperviseur relance seul sur B les VM de A, et si le stockage est synchrone, hyperconvergé par exemple, avec un témoin, on peut étirer ; sinon, ce n’est pas recommandé.',
  things: [
    icon('desktop-tower', ...choose([186, 54, 108], [130, 46, 88])),
    text('Un cluster ne s’étire pas comme une VM', ...choose([186, 142], [440, 46]), 300),
    ...[1, 2, 3].map(n =>
      member(`m${n}`, ...choose([392 + 96 * n, 54], [88 * n - 46, 140]), 38, { state: n < 3 ? 'lost' : undefined }),
    ),
    text('À deux sites, il y en a un à ne pas perdre', ...choose([584, 142], [440, 140]), 300),
    pod(...choose([934, 54], [82, 238]), { icon: 'database', state: 'lost' }),
    pod(...choose([1030, 54], [178, 238]), { icon: 'database' }),
    text('Les applications ont le même problème', ...choose([982, 142], [440, 238]), 280),
  ],
  steps: [
    {
      addThings: [
        box('machine', '1. Hyperviseur', choose([10, 216, 360, 170], [10, 316, 330, 144]), { highlight: true }),
        text('Relance seul sur B les VM de A ?', ...choose([190, 318], [175, 406]), 310, { size: 34 }),
        box('machine', '2. Stockage + témoin', choose([474, 216, 340, 170], [10, 526, 330, 144]), {
          icon: 'hard-drive',
          highlight: true,
        }),
        text('Synchrone, hyperconvergé ?', ...choose([644, 318], [175, 616]), 270, { size: 34 }),
        box('bar', 'On étire', choose([912, 216, 256, 170], [0, 734, 350, 76]), { tone: 'good', size: 52 }),
        box('bar', 'Pas recommandé', choose([0, 462, 824, 66], [420, 306, 180, 374]), {
          tone: 'bad',
          size: choose(38, 27),
        }),
      ],
      addArrows: [
        {
          way: choose([392, 306, 452, 306], [175, 476, 175, 508]),
          label: 'oui',
          labelAt: choose([422, 276], [224, 492]),
          tone: 'good',
        },
        {
          way: choose([836, 306, 900, 306], [175, 686, 175, 724]),
          label: 'oui',
          labelAt: choose([868, 276], [224, 704]),
          tone: 'good',
        },
        {
          way: choose([190, 408, 190, 450], [360, 400, 410, 400]),
          label: 'non',
          labelAt: choose([238, 426], [384, 366]),
          tone: 'bad',
        },
        {
          way: choose([644, 408, 644, 450], [360, 610, 410, 610]),
          label: 'non',
          labelAt: choose([692, 426], [384, 576]),
          tone: 'bad',
        },
      ],
    },
  ],
}))
