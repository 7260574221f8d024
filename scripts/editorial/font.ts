/** Checks that the family named by `themeConfig.font` is installed. Font files are checked with the images. */
import { spawnSync } from 'node:child_process'
import { installedSource, isFontFile } from '../../core/theme/font-sources.ts'
import { isFields } from '../../sim/catalogue/merge.ts'
import { nearestName } from '../../sim/kernel/nearest-name.ts'
import { launchBrowser } from '../deck/browser.ts'
import type { Problem } from '../deck/deck.ts'
import { placeOf, readSource } from '../deck/source-lines.ts'

export async function checkFont({ themeConfig }: Record<string, unknown>, root: string): Promise<Problem[]> {
  const family = String([isFields(themeConfig) ? themeConfig.font : ''].flat()[0] ?? '').trim()
  if (family === '' || isFontFile(family)) return []
  const entry = readSource(root, 'slides.md')
  const place = placeOf(entry, entry.raw.search(/(?<=^[^#\n]*)\bfont\s*:/m))
  const subject = `la police « ${family} »`
  try {
    return (await browserFinds(family)) ? [] : [{ ...place, message: `${subject} ${causeOf(family)}` }]
  } catch (error) {
    const [cause] = (error as Error).message.split('\n')
    return [{ ...place, message: `${subject} n’a pas pu être vérifiée : ${cause}`, advisory: true }]
  }
}

/** Asks a browser, as the slides will: Node has no list of fonts on macOS or Windows. */
async function browserFinds(family: string): Promise<boolean> {
  await using browser = await launchBrowser()
  const page = await browser.newPage()
  return await page.evaluate(
    source =>
      new FontFace('checked', source).load().then(
        () => true,
        () => false,
      ),
    installedSource(family, 'regular'),
  )
}

function causeOf(family: string): string {
  const nearest = nearestName(family, installedFamilies())
  const advice = 'copiez ses fichiers dans public/, et donnez leur chemin'
  if (nearest === family) return `est installée, mais le navigateur n’en trouve pas la graisse normale : ${advice}`
  return `n’est pas installée sur cette machine : ${nearest ? `le nom le plus proche est « ${nearest} »` : advice}`
}

/** Empty without Fontconfig. */
function installedFamilies(): string[] {
  const { stdout } = spawnSync('fc-list', ['--format', '%{family[0]}\n'], { encoding: 'utf8' })
  return [...new Set(stdout?.split('\n'))].filter(Boolean)
}
