/** Properties of the advice under the banner. They read its French, as a visitor does. */
import { darkSitesOf, describedCutLinksOf, stoppedHostsOf, stoppedMachinesOf } from './picture.ts'
import { bannerOf } from './properties.ts'
import type { Moment, Property } from './types.ts'

/** Without a remedy, the player can only say « Il faut intervenir ». */
export const outageHasRemedy: Property = now =>
  now.stage !== 'changing' && isOutage(now) && !now.verdict.remedy && `${bannerOf(now)} lasts, and gives no remedy`

/** What a remedy asks to restore is drawn as broken, and restoring it changes the banner. */
export const remedyWorks: Property = (now, past) => {
  if (now.stage === 'changing') return null
  const broken = brokenPartsOf(now)
  const healthy = repairsAdvisedBy(now)
    .flat()
    .find(part => !broken.includes(part))
  if (healthy) return `“${now.verdict.remedy}” names ${healthy}, which is not drawn as broken`
  const followed = past.find(then => {
    if (then.stage !== 'settled' || !isOutage(now) || kindOf(then) !== kindOf(now)) return false
    const actions = now.log.slice(then.log.length)
    return (
      actions.every(({ action }) => action.type !== 'lose-site' && action.type !== 'cut') &&
      repairsAdvisedBy(then).some(parts => parts.every(part => !broken.includes(part)))
    )
  })
  return followed && `“${followed.verdict.remedy}” was followed, and the banner is still ${bannerOf(now)}`
}

const isOutage = ({ verdict }: Moment) => verdict.tone !== 'good' && !verdict.over
const kindOf = ({ verdict }: Moment) => verdict.headline.replace(/\sdepuis.*/, '')
const brokenPartsOf = ({ picture }: Moment) =>
  [darkSitesOf, stoppedMachinesOf, stoppedHostsOf, describedCutLinksOf].flatMap(of => of(picture!))

/** The alternatives of « Rétablissez A ou B » and « Rétablissez A et le lien A–B », as lists of sites and links. */
function repairsAdvisedBy(moment: Moment): string[][] {
  const advice = /Rétablissez ([^.]+?)(?:, sinon|\.$)/.exec(moment.verdict.remedy ?? '')?.[1]
  const unnamedLinks = describedCutLinksOf(moment.picture!)
  const partsOf = (text: string) =>
    text === 'le lien' ? (unnamedLinks.length > 0 ? unnamedLinks : text) : text.replace(/^les? liens? /, '')
  return advice?.split(' ou ').map(option => option.split(/, | et /).flatMap(partsOf)) ?? []
}
