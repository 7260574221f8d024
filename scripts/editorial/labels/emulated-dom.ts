/** Gives the current thread the globals of a page. Import it first: Vue looks for the document when it loads. */
import { Window } from 'happy-dom'

const page = new Window({ url: 'http://localhost/', settings: { device: { prefersReducedMotion: 'reduce' } } })
for (const name of Object.getOwnPropertyNames(page))
  if (!(name in globalThis) || name.endsWith('Storage'))
    Object.defineProperty(globalThis, name, { get: () => Reflect.get(page, name) })
