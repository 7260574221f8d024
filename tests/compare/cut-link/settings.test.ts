import { expect, it } from 'vitest'
import { orderedCommands, settingsOf } from './settings.ts'

it('labels and taints C before any pod is placed, since a later taint moves nothing', () => {
  const [beforePlacement] = settingsOf('files').commands.split('patch deployment')
  expect(beforePlacement).toMatch(/label node[^]*taint node/)
})

it('follows the prerequisites that the headers give', () => {
  const commandsIf = (databaseNeeds: string, shopNeeds: string) =>
    orderedCommands(name =>
      name === 'boutique.yaml'
        ? `# Il faut : un label,\n#   ${shopNeeds}\n#\n#   kubectl patch`
        : `# Il faut : ${databaseNeeds}\n# Ensuite : boutique.yaml\n#\n#   kubectl taint`,
    )
  expect(commandsIf('', 'base-trois-zones.yaml')).toBe('kubectl taint\nkubectl patch')
  expect(commandsIf('boutique.yaml', '')).toBe('kubectl patch\nkubectl taint')
  expect(() => commandsIf('', '')).toThrow()
  expect(() => commandsIf('boutique.yaml', 'base-trois-zones.yaml')).toThrow()
})
