/** What Slidev takes from `drauu`, its drawing library. A window loads it once it may draw, or has a stroke to show. */
import { until } from '@vueuse/core'
import type { Drauu, Options } from 'drauu'
import { useDrawings } from '../../composables/slidev.ts'

export function createDrauu(options: Options): Drauu {
  const listeners: Parameters<Drauu['on']>[] = []
  let mountArguments: Parameters<Drauu['mount']> | undefined
  // Slidev calls nothing else while `mounted` is false.
  let drauu: object = {
    options,
    mounted: false,
    on: (...listener: Parameters<Drauu['on']>) => listeners.push(listener),
    mount: (...given: Parameters<Drauu['mount']>) => (mountArguments = given),
    unmount: () => (mountArguments = undefined),
  }

  async function loadWhenNeeded(): Promise<void> {
    const { drawingAllowed, drawingState, loadCanvas } = useDrawings()
    await until(() => drawingAllowed.value || Object.values(drawingState).some(Boolean)).toBe(true)
    const loaded = (await import('drauu')).createDrauu(options)
    for (const listener of listeners) loaded.on(...listener)
    if (mountArguments) loaded.mount(...mountArguments)
    drauu = loaded
    loadCanvas()
  }
  // The caller is `useDrawings` itself, which must return first.
  queueMicrotask(loadWhenNeeded)

  return new Proxy({} as Drauu, {
    get: (_, name) => Reflect.get(drauu, name),
    set: (_, name, value) => Reflect.set(drauu, name, value),
  })
}
