import { expect, it } from 'vitest'
import { commandsOf, databaseSpecOf, hashOfTexts, orderedCommands, settingsOf, withSite } from './settings.ts'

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

it('prints in the VM file the command that the check runs', () => {
  const { database, commands } = settingsOf('vm')
  expect(commandsOf(database)).toContain('patch deployment')
  expect(commands).toContain(commandsOf(database))
})

it('names no instance to promote on two sites, since the majority may be on either', () => {
  expect(settingsOf('two-sites').switchover).not.toMatch(/base-\d/)
})

it.each(['files', 'vm', 'two-sites'] as const)('prints no command that deletes anything in %s', variant => {
  const { database, shop } = settingsOf(variant)
  expect(database + shop).not.toMatch(/kubectl .*\b(?:destroy|delete|scale)\b/)
})

it('gives two sites the Lease of the VM file, from which the lab takes it', () => {
  expect(databaseSpecOf(settingsOf('two-sites')).primaryLease).toEqual(databaseSpecOf(settingsOf('vm')).primaryLease)
})

// The READY column of `kubectl get pods` stays at 1/1 on a lost node.
it.each(['vm', 'two-sites'] as const)('reads the Ready condition and the deletion of each instance in %s', variant => {
  const [command] = /kubectl get pods -l cnpg.io\/cluster=base[^']+'[^']+'/.exec(settingsOf(variant).database)!
  expect(command).toContain('.status.conditions[?(@.type=="Ready")].status')
  expect(command).toContain('.metadata.deletionTimestamp')
})

it('hashes haproxy.cfg without its choice of a site', () => {
  const { haproxy } = settingsOf('files')
  const edited = withSite(haproxy, 'B').replace('.alert "', '.alert "Attention. ')
  expect(hashOfTexts([edited])).toBe(hashOfTexts([haproxy]))
})

it.each([
  ['.if version_atleast(2.6)', '.if version_atleast(3.0)'],
  ['.elif defined(DEBUG)', '.elif !defined(DEBUG)'],
  ['.if streq("$SITE",A)', '.if streq("$SITE",A) && defined(DEBUG)'],
  ['.if streq("$SITE",A)', '.if streq("$SITE",B)'],
  ['', '.alert "Trop ancien."'],
])('hashes the other conditions of haproxy.cfg: “%s” differs from “%s”', (line, edited) => {
  expect(hashOfTexts([edited])).not.toBe(hashOfTexts([line]))
})
