/** What Slidev takes from `floating-vue`, whose pop-ups only a speaker's menus open unless Twoslash is on. */
import { defineAsyncComponent } from 'vue'

export const Tooltip = defineAsyncComponent(async () => (await import('floating-vue')).Tooltip)
export const Dropdown = defineAsyncComponent(async () => (await import('floating-vue')).Dropdown)

/** Slidev calls it when a slide moves. Only Twoslash puts a pop-up on a slide. */
export function recomputeAllPoppers(): void {}
