import { describe, expect, it } from 'vitest'
import { createRenamer, parseApplication, type Application } from './application.ts'

const renamer = (setting: unknown) => createRenamer(parseApplication(setting) as Application)

const SETTINGS = [
  'le portail',
  'la paie',
  { name: "l'intranet", gender: 'masculin' },
  { name: 'l’application RH', gender: 'Féminin' },
  'Sinistres',
  'Orion',
]

describe('renaming the application', () => {
  it.each([
    ['La boutique', 'Le portail|La paie|L’intranet|L’application RH|Sinistres|Orion'],
    ['de la boutique', 'du portail|de la paie|de l’intranet|de l’application RH|de Sinistres|d’Orion'],
    ['À la boutique', 'Au portail|À la paie|À l’intranet|À l’application RH|À Sinistres|À Orion'],
    ['que la boutique', 'que le portail|que la paie|que l’intranet|que l’application RH|que Sinistres|qu’Orion'],
    [
      'toute la boutique',
      'tout le portail|toute la paie|tout l’intranet|toute l’application RH|tout Sinistres|tout Orion',
    ],
    ['une boutique en ligne', 'un portail|une paie|un intranet|une application RH|une application|une application'],
    ['Cette boutique', 'Ce portail|Cette paie|Cet intranet|Cette application RH|Cette application|Cette application'],
    ['ma boutique', 'mon portail|ma paie|mon intranet|mon application RH|mon application|mon application'],
    [
      'notre\nboutique',
      'notre portail|notre paie|notre intranet|notre application RH|notre application|notre application',
    ],
    [
      'de la même boutique',
      'du même portail|de la même paie|du même intranet|de la même application RH|de la même application|de la même application',
    ],
    ['boutique-2', 'portail-2|paie-2|intranet-2|application-rh-2|sinistres-2|orion-2'],
  ])('agrees with each kind of name in « %s »', (text, expected) => {
    expect(SETTINGS.map(setting => renamer(setting)(text))).toEqual(expected.split('|'))
  })

  it('uses the identifier in commands, and a given one before a derived one', () => {
    const command = 'kubectl apply -f boutique.yaml # image: boutique:v1, secret/boutique'
    expect(renamer('le Cœur d’été')(command)).toBe(command.replaceAll('boutique', 'coeur-d-ete'))
    expect(renamer({ name: 'le portail', id: 'web' })(command)).toBe(command.replaceAll('boutique', 'web'))
  })

  it('keeps the case of a proper name at the start of a sentence', () => {
    expect(renamer('iPaie')('La boutique tourne.')).toBe('iPaie tourne.')
  })

  it('leaves other words and addresses alone', () => {
    const text = 'l’arrière-boutique, un boutiquier, https://boutique.example/boutique et boutique@example.org'
    expect(renamer('le portail')(text)).toBe(text)
    expect(renamer('le portail')('voilà boutique')).toBe('voilà portail')
  })

  it.each(['la boutique Pro', { name: 'l’e-boutique', gender: 'f' }, 'la Boutique', 'Boutique+', ...SETTINGS])(
    'changes nothing the second time with %j',
    setting => {
      const rename = renamer(setting)
      const once = rename('La boutique, une boutique en ligne, de la boutique, boutique-1')
      expect(rename(once)).toBe(once)
    },
  )
})

describe('the setting', () => {
  it.each([undefined, null, '', {}, { name: null }])('is empty as %j', setting => {
    expect(parseApplication(setting)).toBeNull()
  })

  it.each([
    ['l’intranet', /genre/],
    [{ name: 'le portail', gender: 'neutre' }, /genre/],
    ['les sinistres', /singulier/],
    ['un portail', /article défini/],
    ['le <b>portail</b>', /lettres/],
    ['{{ 1 }}', /lettres/],
    [['le portail', 'la paie'], /lettres/],
    [{ id: 'portail' }, /name/],
    [{ name: 'le portail', id: 'mon portail' }, /«\sid\s»/],
    ['商店', /«\sid\s»/],
  ])('is refused as %j', (setting, message) => {
    expect(parseApplication(setting)).toMatch(message)
  })
})
