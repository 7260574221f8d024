import type { InjectionKey } from 'vue'

/** Provided around a scene in which nothing else moves. Its working links and its requests' paths then show traffic. */
export const SHOWS_TRAFFIC: InjectionKey<() => boolean> = Symbol('shows traffic')
