/** Site A gets its power back in the middle of a recovery. */
import assert from 'node:assert/strict'
import { waitFor } from '../wait.ts'
import { STEPS, yieldVip, type Detour } from './steps.ts'

const IS_ON = /le site A n’est pas éteint/

/** A returns at the last moment, while step 4a asks for its confirmation, and accepts writes. */
export const RETURN_BEFORE_RESTORE: Detour = {
  async restore(drill) {
    const { operator, cluster } = drill
    const original = await drill.hashData('m3')
    const reply = async () => {
      await drill.powerOnSiteA()
      await cluster.waitForApi('m1')
      await drill.write('after-return', 'm1')
      return 'm3'
    }
    await operator.expectStop('repartir', 'm3', IS_ON, { reply })
    await operator.expectStop('repartir', 'm3', IS_ON, { reply: () => assert.fail('Step 4a asked while A was on.') })
    assert.equal(await drill.hashData('m3'), original, 'Step 4a changed the data although it stopped.')

    await operator.run('relancer', 'm3')
    await waitFor('m3 to catch up', () => cluster.kubectl('get configmap after-return-19', { server: 'm3' }))
    drill.powerOffSiteA()
    await drill.waitForNoLeader('m3')
    await operator.expectStop('repartir', 'm3', /l’étape 3 reste à faire/)
    await STEPS.copy(drill)
    await STEPS.restore(drill)
  },
}

/** A returns after step 4 and takes the VIP, so that the entry point leads to the old cluster. */
export const RETURN_WITH_VIP: Detour = {
  async reopen(drill) {
    const { operator, cluster } = drill
    const terminal = await yieldVip(drill, 'm3')
    await drill.powerOnSiteA()
    await waitFor('the old cluster to answer on the VIP', () => cluster.kubectl('get nodes m1 m2'))
    // The answer may have come from m2.
    await cluster.waitForApi('m1')
    await terminal.interrupt()
    await operator.expectStop('rouvrir', 'm3', IS_ON)
    await cluster.kubectl('get nodes m1 m2', { server: 'm1' })
    drill.powerOffSiteA()
    await STEPS.reopen(drill)
  },

  /** A's machines are on, but nothing listens there yet. */
  async join(drill) {
    const { operator, cluster } = drill
    await cluster.hosts.m1.powerOn()
    await drill.expectNoChange('m4', () => operator.expectStop('rejoindre', 'm4', /192.0.2.1 refuse le port/))
    drill.powerOffSiteA()
    await STEPS.join(drill)
  },
}
