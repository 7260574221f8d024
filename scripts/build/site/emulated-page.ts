/** Makes the current thread look like a browser's page to the built scripts. It has no layout and no network. */
import { registerHooks } from 'node:module'
import { Socket } from 'node:net'
import { setImmediate } from 'node:timers/promises'
import { Window } from 'happy-dom'

/** Node has its own, which would not work with the emulated DOM. */
const REPLACED_GLOBALS = /^(?:\w*Event|EventTarget|navigator|\w+Storage)$/

/**
 * @param scripts the code of each script that may run, by its path from `siteUrl`
 * @param fail ends the thread, since the page could catch an exception and show it
 */
export function emulatePage(siteUrl: string, scripts: Record<string, string>, fail: (cause: unknown) => never) {
  const refuseNetwork = () => fail('connexion au réseau')
  // Every client of Node and of happy-dom connects through it, except for a synchronous request.
  Socket.prototype.connect = refuseNetwork
  const page = new Window({
    url: siteUrl,
    settings: {
      disableCSSFileLoading: true,
      disableJavaScriptFileLoading: true,
      navigation: { disableChildFrameNavigation: true },
      fetch: { interceptor: { beforeAsyncRequest: () => new Promise(() => {}), beforeSyncRequest: refuseNetwork } },
    },
  })
  // Vue and happy-dom catch errors, and report them there.
  page.console.error = (...parts: unknown[]) => fail(parts.join(' '))
  // Vite adds a link to each style sheet, then waits for it.
  const { head } = page.document
  const appendToHead = head.appendChild.bind(head)
  head.appendChild = node => {
    if (node.nodeName !== 'LINK') return appendToHead(node)
    queueMicrotask(() => node.dispatchEvent(new page.Event('load')))
    return node
  }
  // happy-dom's parser empties the <style> of an SVG, such as a diagram's, so it gets another name until `htmlOf`.
  const innerHtml = Object.getOwnPropertyDescriptor(page.Element.prototype, 'innerHTML')!
  Object.defineProperty(page.Element.prototype, 'innerHTML', {
    set(html: unknown) {
      innerHtml.set!.call(this, String(html).replaceAll(/(?<=<\/?)style>/g, 'kept-style>'))
    },
  })

  let pendingLoads = 0
  function track<T>(load: () => Promise<T>): Promise<T> {
    pendingLoads++
    return load().finally(() => pendingLoads--)
  }

  /** Runs the lab's worker in this thread. A study's gets no message, since its figure starts empty. */
  class PageWorker extends page.EventTarget {
    url: string
    constructor(url: string) {
      super()
      this.url = new URL(url, siteUrl).href
    }
    async postMessage(data: unknown) {
      if (!this.url.includes('failure-worker')) return
      await track(() => import(this.url))
      page.postMessage = reply => this.dispatchEvent(new page.MessageEvent('message', { data: reply }))
      page.dispatchEvent(new page.MessageEvent('message', { data }))
    }
    terminate() {}
  }

  const overrides = {
    Worker: PageWorker,
    fetch: page.fetch,
    console: page.console,
    // No frame follows the first one.
    requestAnimationFrame: () => 0,
    cancelAnimationFrame() {},
    requestIdleCallback: () => 0,
    // Every `import()` goes through it: see `talk-files.ts`.
    loadRecovery: { retry: track },
  }
  Object.assign(page, overrides)
  for (const name of Object.getOwnPropertyNames(page))
    if (!(name in globalThis) || name in overrides || REPLACED_GLOBALS.test(name))
      Object.defineProperty(globalThis, name, { get: () => Reflect.get(page, name), configurable: true })

  const sourceOf = (file: string) => scripts[file] ?? fail(`code inconnu dans ${file}`)
  registerHooks({
    resolve: (specifier, context, next) =>
      [specifier, context.parentURL].some(url => url?.startsWith(siteUrl))
        ? { url: new URL(specifier, context.parentURL).href, shortCircuit: true }
        : next(specifier, context),
    load: (url, context, next) =>
      url.startsWith(siteUrl)
        ? { format: 'module', source: sourceOf(decodeURI(url.slice(siteUrl.length))), shortCircuit: true }
        : next(url, context),
  })

  return {
    htmlOf: (selector: string) =>
      page.document.querySelector(selector)?.outerHTML.replaceAll('kept-style>', 'style>') ?? '',
    resize: (viewport: { width: number; height: number }) => page.happyDOM.setViewport(viewport),
    /** Lets the page run, and resolves to whether it is still loading a script. */
    isLoading: () => setImmediate().then(() => pendingLoads > 0),
  }
}
