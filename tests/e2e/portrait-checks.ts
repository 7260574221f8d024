/** Steps through a deck in the replay player on an upright phone, and checks that each click fills and fits it. */
import { audit, AXE_SOURCE } from './audit.ts'
import { findUnreachableControls, nextControl, readToEnd, SCREENS } from './replay-support.ts'
import { findOverflows, waitForSlide, type Deck } from './support.ts'

const LIMITS = { textPx: 12, targetPx: 44, sceneWidthShare: 0.9, speechPx: 96 }

/** Lists what is drawn too small: the slide's texts and scenes, and the page's controls. Runs in the browser. */
function findSmallParts(slide: Element, { textPx, targetPx, sceneWidthShare }: typeof LIMITS): string[] {
  const isShown = (element: Element) =>
    element.checkVisibility({ opacityProperty: true }) && !element.closest('.scene-description, .sr-only')
  const textOf = (node: Node) => node.textContent!.trim()
  const texts = [...slide.querySelectorAll('*')].filter(isShown).flatMap(element => {
    if (![...element.childNodes].some(node => node instanceof Text && textOf(node))) return []
    const { a, b } = element instanceof SVGGraphicsElement ? element.getScreenCTM()! : { a: 1, b: 0 }
    const px = Math.hypot(a, b) * parseFloat(getComputedStyle(element).fontSize)
    return px > 0 && px < textPx ? [`“${textOf(element)}” in ${px.toFixed(1)} px, at least ${textPx}`] : []
  })
  const scenes = [...slide.querySelectorAll<SVGSVGElement>('svg.scene')]
    .map(scene => scene.getScreenCTM()!.a * scene.viewBox.baseVal.width)
    .filter(width => width < sceneWidthShare * innerWidth)
    .map(width => `a scene only ${Math.round(width)} px wide`)
  // A link inside a sentence has the height of its line. Scenes forward a near miss instead.
  const targets = [...document.querySelectorAll('button, a:not(p a, li a), label')].filter(isShown).flatMap(target => {
    const { width, height } = target.getBoundingClientRect()
    const px = Math.round(Math.min(width, height))
    return px < targetPx ? [`“${textOf(target)}” is a target of ${px} px, at least ${targetPx}`] : []
  })
  return [...texts, ...scenes, ...targets]
}

/** The whole picture and four lines of speech must be on screen together. Runs in the browser. */
function findHiddenParts({ speechPx }: typeof LIMITS): string[] {
  const speech = document.querySelector('.replay-speech')!.getBoundingClientRect()
  const shownSpeechPx =
    Math.min(speech.bottom, document.querySelector('.replay-bar')!.getBoundingClientRect().top) - speech.top
  const hiddenPx = [...document.querySelectorAll('#slideshow :is(svg, button)')]
    .filter(part => part.checkVisibility() && !part.closest('.scene-description, .sr-only, td'))
    .map(part => part.getBoundingClientRect())
    .map(({ top, bottom }) => Math.round(Math.max(-top, bottom - speech.top)))
    .reduce((a, b) => Math.max(a, b), 0)
  return [
    ...(shownSpeechPx < speechPx ? [`only ${Math.round(shownSpeechPx)} px of speech in view`] : []),
    ...(hiddenPx > 1 ? [`${hiddenPx} px of the picture are out of view`] : []),
  ]
}

/** Returns the problems of every click. The last click of each slide is also audited for accessibility. */
export async function checkPortrait(deck: Deck): Promise<string[]> {
  const { context, browserErrors } = await deck.open(SCREENS.phone)
  await context.addInitScript(AXE_SOURCE)
  const page = await context.newPage()
  await page.goto(`${deck.url}1?replay`)
  const problems: string[] = []
  for (const { no, title, clicks } of deck.slides) {
    for (let click = 0; click <= clicks; click++) {
      if (no > 1 || click > 0) await nextControl(page).tap()
      else await nextControl(page).waitFor()
      await waitForSlide(page, no, click)
      const hiddenParts = await page.evaluate(findHiddenParts, LIMITS)
      await readToEnd(page)
      const found = [
        ...hiddenParts,
        ...(await findOverflows(page, no)),
        ...(await page.locator(`#slideshow .slidev-page-${no}`).evaluate(findSmallParts, LIMITS)),
        ...(await findUnreachableControls(page)),
        ...(click === clicks ? await audit(page) : []),
        ...browserErrors.splice(0),
      ]
      problems.push(...found.map(problem => `slide ${no} “${title}” at click ${click}: ${problem}`))
    }
  }
  await context.close()
  return problems
}
