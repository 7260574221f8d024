/**
 * Each of these only works around a bug of Slidev. At each upgrade, try to remove it: the file of `tests/e2e/` that its
 * comment names fails while the bug is there.
 */
import type { Plugin } from 'vite'
import { inDevelopment, replaceCode, replaceEach } from './patch.ts'

export const bugPatches = (): Plugin[] => [
  // In print, Slidev gives a global layer the `$nav` of each page, but the `$page` of the first (author-slides).
  ...replaceEach('printed-page', /@slidev\/client\/internals\/PrintSlideClick\.vue$/, [
    [/(?<=import \{ )(?=injectionSlideElement)/, 'injectionCurrentPage, '],
    [/(?=provideLocal\(injectionSlideElement)/, 'provideLocal(injectionCurrentPage, nav.currentSlideNo);'],
  ]),
  // Slidev's F, for full screen, also answers Ctrl+F, ignores Caps Lock, and leaves the key to the browser (stage).
  ...replaceEach('plain-f', /@slidev\/client\/logic\/shortcuts\.ts$/, [
    ['if (!ev.repeat)', 'if (!ev.repeat && !ev.ctrlKey && !ev.metaKey && !ev.altKey)'],
    [`'f', () => fullscreen.toggle()`, `['f', 'F'], ev => { ev.preventDefault(); fullscreen.toggle() }`],
  ]),
  // Slidev takes a pinch, or a drag across a zoomed slide, for a swipe (stage).
  ...replaceEach('pinch', /@slidev\/client\/composables\/useSwipeControls\.ts$/, [
    [/^/, `import { usePinch } from '/components/replay/usePinch.ts';`],
    [/(?=const swipeBegin)/, 'const isPinching = usePinch();'],
    ['onSwipeEnd() {', '$& if (isPinching()) return;'],
  ]),
  // When a save ends, Slidev would forget the move made meanwhile, which is still waiting to be saved (editing).
  inDevelopment(replaceCode('last-drag', /@slidev\/client\/composables\/useDragElements\.ts$/, 'newPatch = null', '')),
]
