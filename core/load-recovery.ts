/**
 * Lets code that loads a script wait for the network. Vite's `import()` helper and the workers' client cannot import
 * the page's code, so the page installs it as a global (`components/loading/recovery.ts`).
 */

export interface LoadRecovery {
  /** Runs `load` until it succeeds. `files` are those that it needs, relative to the site's base. */
  readonly retry: <T>(load: () => Promise<T>, files?: readonly string[]) => Promise<T>
  /** Resolves once the site answers, to whether it had stopped answering. */
  readonly waitForSite: () => Promise<boolean>
}

declare global {
  /** Undefined in a worker, in the single file and on the development server. */
  var loadRecovery: LoadRecovery | undefined
}

/**
 * No error type tells a failed download from a script that throws: these are Chromium's and Firefox's words, Safari's
 * and Vite's.
 */
export const isLoadFailure = (message: string): boolean =>
  /dynamically imported module|module script failed|valid JavaScript MIME type|Unable to preload CSS/.test(message)
