import { vi } from 'vitest'

/** Makes `matchMedia` answer with `matches`. The answer of a query never changes afterwards. */
export function mockMediaQueries(matches: (query: string) => boolean): void {
  vi.spyOn(window, 'matchMedia').mockImplementation(
    media =>
      ({
        matches: matches(media),
        media,
        addEventListener() {},
        removeEventListener() {},
      }) as unknown as MediaQueryList,
  )
}
