/** Tests the etcdctl terminal of the simulated cluster. */
import { mount, type VueWrapper } from '@vue/test-utils'
import { describe, expect, it } from 'vitest'
import { etcd } from '../../../../sim/worlds/etcd/world.ts'
import { startCluster, type TestCluster } from '../../../../tests/support/cluster.ts'
import Console from './Console.vue'

const propsOf = (cluster: TestCluster) => ({
  client: 'c1',
  interactive: true,
  consoles: cluster.view().consoles,
  complete: (line: string) => etcd.complete!(cluster.engine.state, line),
})
const mountConsole = (cluster: TestCluster) => mount(Console, { props: propsOf(cluster), attachTo: document.body })
const lineOf = (panel: VueWrapper) => (panel.get('input').element as HTMLInputElement).value

/** Presses a key in the prompt. Returns whether its default action was prevented. */
function press(panel: VueWrapper, key: string, modifiers: KeyboardEventInit = {}): boolean {
  const event = new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true, ...modifiers })
  panel.get('input').element.dispatchEvent(event)
  return event.defaultPrevented
}

describe('<Console>', () => {
  it('submits a command and shows its output', async () => {
    const cluster = startCluster()
    const panel = mountConsole(cluster)
    expect(panel.text()).toContain('Rien n’a encore été tapé ici.')
    await panel.get('input').setValue('etcdctl put x 7')
    await panel.get('form').trigger('submit')
    const [[action]] = panel.emitted('act') as [[Parameters<TestCluster['act']>[0]]]
    expect(action).toEqual({ type: 'etcdctl', client: 'c1', line: 'etcdctl put x 7' })
    expect(lineOf(panel)).toBe('')
    cluster.act(action)
    await panel.setProps(propsOf(cluster))
    expect(panel.get('[role="log"]').text()).toMatch(/c1 \$ etcdctl put x 7\s*OK/)
    panel.unmount()
  })

  it.each([
    ['etcd --name m3 --force-new-cluster', './m3.etcd'],
    ['etcd --name m3 --data-dir /var/lib/etcd --force-new-cluster', undefined],
    ['etcd --name m3 --data-dir copie --force-new-cluster', 'copie'],
    ['ssh m3 cp -rL /var/lib/etcd copie\netcd --name m3 --data-dir copie --force-new-cluster', undefined],
    ['ssh m3 cp -rL /var/lib/etcd copie/\netcd --name m3 --data-dir copie --force-new-cluster', undefined],
    // The copy fails, is made on another machine, or comes too late.
    ['ssh m3 cp -rL /autre copie\netcd --name m3 --data-dir copie --force-new-cluster', 'copie'],
    ['ssh m2 cp -rL /var/lib/etcd copie\netcd --name m3 --data-dir copie --force-new-cluster', 'copie'],
    ['etcd --name m3 --data-dir copie --force-new-cluster\nssh m3 cp -rL /var/lib/etcd copie', 'copie'],
    ['etcd --name m3', undefined],
  ])('after %s, warns of an empty cluster in %s', (line, directory) => {
    const cluster = startCluster()
    cluster.act({ type: 'crash', member: 'm3' })
    cluster.act({ type: 'etcdctl', client: 'c1', line })
    const panel = mountConsole(cluster)
    expect(/cluster vide dans (\S+)\./.exec(panel.text())?.[1]).toBe(directory)
    panel.unmount()
  })

  it('does not warn once the copy has left the screen', () => {
    const cluster = startCluster()
    cluster.act({ type: 'crash', member: 'm3' })
    const others = Array.from({ length: 19 }, () => 'export ETCDCTL_API=3')
    const lines = [
      'ssh m3 cp -rL /var/lib/etcd copie',
      'etcd --name m3 --data-dir copie --force-new-cluster',
      ...others,
    ]
    for (const line of lines) cluster.act({ type: 'etcdctl', client: 'c1', line })
    const panel = mountConsole(cluster)
    expect(panel.get('article').text()).toContain('--force-new-cluster')
    expect(panel.find('.warning').exists()).toBe(false)
    panel.unmount()
  })

  it('sends nothing when nothing is typed', async () => {
    const panel = mountConsole(startCluster())
    await panel.get('input').setValue('  ')
    await panel.get('form').trigger('submit')
    expect(panel.emitted('act')).toBeUndefined()
    panel.unmount()
  })

  it('browses the history and restores the draft', async () => {
    const cluster = startCluster()
    cluster.act({ type: 'etcdctl', client: 'c1', line: 'etcdctl put x 1' })
    cluster.act({ type: 'etcdctl', client: 'c1', line: 'etcdctl get x' })
    const panel = mountConsole(cluster)
    await panel.get('input').setValue('etcd')
    const recalledLines: string[] = []
    for (const key of ['ArrowUp', 'ArrowUp', 'ArrowUp', 'ArrowDown', 'ArrowDown']) {
      press(panel, key)
      await panel.vm.$nextTick()
      recalledLines.push(lineOf(panel))
    }
    expect(recalledLines).toEqual(['etcdctl get x', 'etcdctl put x 1', 'etcdctl put x 1', 'etcdctl get x', 'etcd'])
    panel.unmount()
  })

  it('completes on Tab, lists candidates, and lets Tab move focus when there are none', async () => {
    const panel = mountConsole(startCluster())
    expect(press(panel, 'Tab')).toBe(false)
    await panel.get('input').setValue('etcdctl mem')
    expect(press(panel, 'Tab')).toBe(true)
    await panel.vm.$nextTick()
    expect(lineOf(panel)).toBe('etcdctl member ')
    press(panel, 'Tab')
    await panel.vm.$nextTick()
    expect(panel.get('[role="status"]').text()).toBe('add  list  promote  remove  update')
    await panel.get('input').setValue('etcdctl put rien')
    expect(press(panel, 'Tab')).toBe(false)
    expect(press(panel, 'Tab', { shiftKey: true })).toBe(false)
    panel.unmount()
  })

  it('preserves pasted line breaks and waits for Enter', async () => {
    const panel = mountConsole(startCluster())
    await panel.get('input').setValue('# ici')
    const paste = async (text: string) => {
      const event = new Event('paste', { cancelable: true })
      panel.get('input').element.dispatchEvent(Object.assign(event, { clipboardData: { getData: () => text } }))
      await panel.vm.$nextTick()
      return event.defaultPrevented
    }
    expect(await paste('etcdctl get a\n'), 'a single line is pasted natively').toBe(false)
    expect(await paste('\netcdctl put a 1\r\netcdctl \\\n  get a\n')).toBe(true)
    expect(panel.get('[role="status"]').text()).toMatch(/^\d lignes collées/)
    expect(panel.emitted('act')).toBeUndefined()
    await panel.get('form').trigger('submit')
    expect(panel.emitted('act')).toEqual([
      [{ type: 'etcdctl', client: 'c1', line: '# icietcdctl put a 1\netcdctl \\\n  get a' }],
    ])
    panel.unmount()
  })

  it('Ctrl-C interrupts a running command, or else clears the line', async () => {
    const cluster = startCluster()
    const panel = mountConsole(cluster)
    await panel.get('input').setValue('abc')
    press(panel, 'c', { ctrlKey: true })
    await panel.vm.$nextTick()
    expect(lineOf(panel)).toBe('')
    expect(panel.emitted('act')).toBeUndefined()
    cluster.act({ type: 'etcdctl', client: 'c1', line: 'etcdctl watch x' })
    await panel.setProps(propsOf(cluster))
    expect(panel.get('[role="status"]').text()).toContain('Ctrl-C l’interrompt')
    press(panel, 'c', { ctrlKey: true })
    await panel.get('form button').trigger('click')
    expect(panel.emitted('act')).toEqual([[{ type: 'interrupt', client: 'c1' }], [{ type: 'interrupt', client: 'c1' }]])
    panel.unmount()
  })

  it('stops key propagation, and leaves the field on Escape', async () => {
    const panel = mountConsole(startCluster())
    const propagatedKeys: string[] = []
    document.body.addEventListener('keydown', event => propagatedKeys.push(event.key))
    const input = panel.get('input').element as HTMLInputElement
    input.focus()
    press(panel, ' ')
    press(panel, 'ArrowRight')
    expect(propagatedKeys).toEqual([])
    press(panel, 'Escape')
    expect(document.activeElement).not.toBe(input)
    panel.unmount()
  })

  it('highlights etcd errors and shows the exit code', () => {
    const cluster = startCluster()
    cluster.act({ type: 'etcdctl', client: 'c1', line: 'etcdctl member remove m9' })
    const panel = mountConsole(cluster)
    expect(panel.get('pre .error').text()).toMatch(/^! Error: /)
    expect(panel.get('.exit').text()).toMatch(/^code \d+$/)
    panel.unmount()
  })

  it('shows only output, with nothing focusable, when not interactive', async () => {
    const cluster = startCluster()
    const panel = mount(Console, { props: { ...propsOf(cluster), interactive: false } })
    const screenText = () => panel.get('.screen').text().replaceAll(/\s+/g, ' ')
    expect(screenText()).toBe('c1 $')
    cluster.act({ type: 'etcdctl', client: 'c1', line: 'etcdctl put x 7' })
    await panel.setProps({ ...propsOf(cluster), interactive: false })
    expect(screenText()).toBe('c1 $c1 $ etcdctl put x 7OK')
    cluster.act({ type: 'etcdctl', client: 'c1', line: 'etcdctl watch x' })
    await panel.setProps({ ...propsOf(cluster), interactive: false })
    expect(screenText(), 'no empty prompt while a command runs').toMatch(
      /^c1 \$ etcdctl put x 7OK ?c1 \$ etcdctl watch x$/,
    )
    expect(panel.find('input, button, form, [tabindex], [role="status"]').exists()).toBe(false)
    panel.unmount()
  })

  it.each(['PageDown', 'PageUp'])('lets only the presentation remote’s key %s propagate', key => {
    const panel = mountConsole(startCluster())
    const propagatedKeys: string[] = []
    const recordKey = (event: KeyboardEvent) => propagatedKeys.push(event.key)
    window.addEventListener('keydown', recordKey)
    for (const each of [key, 'ArrowRight', 'b']) press(panel, each)
    window.removeEventListener('keydown', recordKey)
    expect(propagatedKeys).toEqual([key])
    panel.unmount()
  })
})
