import { expect, it } from 'vitest'
import { stating } from '../../../tests/support/stating.ts'
import { isSiteLost } from './site-loss.ts'
import { siteLossRemedy } from './site-loss-remedy.ts'

/** The advice for three voters. Each letter is a lost voter's site, in lower case if its disk is destroyed. */
function adviceWithout(lostSites: string) {
  const lostVoters = [...lostSites].map(site => ({ site: site.toUpperCase(), hasData: site === site.toUpperCase() }))
  const missing = 2 - (3 - lostVoters.length)
  return siteLossRemedy({ lostVoters, voterCount: 3, needed: 2, missing }, 'restaurez').remedy
}

it('names the site to restore, and recommends three sites only if a single one was fatal', () => {
  expect(adviceWithout('AA')).toEqual(stating('trois sites', 'rétablissez', 'A', 'sinon', 'restaurez'))
  expect(adviceWithout('AB')).not.toMatch(/trois sites/i)
  expect(adviceWithout('AB')).toEqual(stating('rétablissez', 'A', 'ou', 'B', 'sinon', 'restaurez'))
})

it('does not promise that three sites would have survived when a voter of another site is missing too', () => {
  const lostVoters = [...'AA'].map(site => ({ site, hasData: true }))
  const { remedy } = siteLossRemedy({ lostVoters, voterCount: 3, needed: 2, missing: 2 }, 'restaurez')
  expect(remedy).toBe('Rétablissez A, sinon restaurez.')
})

it('blames the lost site’s share of the votes in 2/1/1, which already has three sites', () => {
  const lostVoters = [...'AA'].map(site => ({ site, hasData: true }))
  const { remedy } = siteLossRemedy({ lostVoters, voterCount: 4, needed: 3, missing: 1 }, 'restaurez')
  expect(remedy).toEqual(stating('moitié', 'A', 2, 4, '…'))
})

it('does not suggest restoring a site whose disks are destroyed', () => {
  expect(adviceWithout('aB')).toEqual(stating('rétablissez', 'B', 'sinon', 'restaurez'))
  expect(adviceWithout('ab')).toBe('Restaurez.')
})

it('gives no advice while the quorum holds', () => {
  expect(adviceWithout('A')).toBeUndefined()
})

it('does not count a site as lost while one of its machines is frozen', () => {
  const machines = [
    { site: 'A', status: 'down' },
    { site: 'A', status: 'paused' },
    { site: 'B', status: 'destroyed' },
  ]
  expect(['A', 'B'].filter(site => isSiteLost(machines, site))).toEqual(['B'])
})
