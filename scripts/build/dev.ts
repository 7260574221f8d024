/** `npm run dev`: Slidev's development server, with the deck's own options. The others go to Slidev. */
import process from 'node:process'
import { pathToFileURL } from 'node:url'
import { exitWithNpm } from '../exit-with-npm.ts'
import { runCommand } from '../main.ts'
import { checkHeadmatter } from './frontmatter.ts'
import { applyDeckOptions } from '../deck/options.ts'
import { checkProjectFolder, SLIDEV_BIN } from './slidev.ts'

await runCommand('dev', async () => {
  exitWithNpm()
  checkProjectFolder()
  checkHeadmatter()
  process.argv = [process.execPath, SLIDEV_BIN, ...applyDeckOptions()]
  // In this process, so that Slidev's keyboard shortcuts get the terminal.
  await import(pathToFileURL(SLIDEV_BIN).href)
})
