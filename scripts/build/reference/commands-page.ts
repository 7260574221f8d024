/** The reference page of the commands, which is what their `--help` prints. */
import { COMMANDS, helpOf, type CommandName } from '../../deck/command-help.ts'

const INTRODUCTION = 'Page produite par `npm run reference`. Chaque commande affiche sa partie avec `--help`.'

export function commandsPage(): string {
  const names = Object.keys(COMMANDS) as CommandName[]
  const sections = names.map(name => `## ${name}\n\n\`\`\`text\n${helpOf(name)}\n\`\`\``)
  return `${['# Les options des commandes', INTRODUCTION, ...sections].join('\n\n')}\n`
}
