/** The names that `themeConfig.sites` gives to sites A, B and C. The letter stays, because captions use it. */
import { shallowRef } from 'vue'

export const SITES = ['A', 'B', 'C']

/** By letter. `setup/main.ts` sets it for the current page. */
export const siteNames = shallowRef<Record<string, unknown>>({})

/** « Lyon », or an empty string. */
export function siteName(site: string): string {
  const name = SITES.includes(site) && siteNames.value[site]
  return typeof name === 'string' || typeof name === 'number' ? String(name).trim() : ''
}

/** « A · Lyon », or « Site A ». */
export const siteLabel = (site: string): string => (siteName(site) ? `${site} · ${siteName(site)}` : `Site ${site}`)

/** The labels of the named sites, for pages whose text has only their letters. */
export const siteLegend = (): string => SITES.filter(siteName).map(siteLabel).join(', ')

export const hasLongSiteName = (): boolean => SITES.some(site => siteName(site).length > 10)
