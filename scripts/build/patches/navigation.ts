/** Where a key or a button leads. */
import type { Plugin } from 'vite'
import { replaceEach, replaceModule } from './patch.ts'

const adjacentSlide = (direction: number) => `adjacentSlideNo(currentSlideNo.value, ${direction}, slides.value.length)`

export const navigationPatches = (): Plugin[] => [
  // Slidev always moves to the adjacent slide. The deck passes over those that are skipped.
  ...replaceEach('skip-slides', /@slidev\/client\/composables\/useNav\.ts$/, [
    [/^/, `import { adjacentSlideNo } from '/components/speaker/slide-order.ts';`],
    [/currentSlideNo\.value < slides\.value\.length/g, `${adjacentSlide(1)} !== undefined`],
    [/currentSlideNo\.value > 1/g, `${adjacentSlide(-1)} !== undefined`],
    [/currentSlideNo\.value \+ 1/g, `${adjacentSlide(1)} ?? currentSlideNo.value`],
    [/currentSlideNo\.value - 1(?!])/g, `${adjacentSlide(-1)} ?? currentSlideNo.value`],
  ]),
  // Keys, swipes and buttons all call `next`. In the replay player, it first finishes the click that is playing.
  ...replaceEach('finish-click', /@slidev\/client\/composables\/useNav\.ts$/, [
    [/^/, `import { finishClickInPlayer } from '/components/player/playback/current-run.ts';`],
    [/(?<=async function next\(\) \{)/, 'if (finishClickInPlayer()) return;'],
  ]),
  // Slidev would turn the presenter's window into the audience's. Without `replay=0`, a published page would show the
  // room its speech while it loads.
  ...replaceEach('audience-window', /@slidev\/client\/composables\/useNav\.ts$/, [
    [/^/, `import { openAudienceWindow } from '/components/windows/audience-window.ts';`],
    [/(?<=function exitPresenter\(\) \{[^}]*\.query)/, `, replay: '0'`],
    [/(?<=function exitPresenter\(\) \{\s*)router\?\.push(\([^]*?\}\))/, 'openAudienceWindow(router.resolve$1.href)'],
  ]),
  // Slidev has no setting for what its G dialog searches.
  replaceModule('goto-dialog', /\/Goto\.vue$/, '/components/speaker/GotoDialog.vue'),
]
