/**
 * State of an interactive figure. Each click (animation step of the slide) has a scripted value that a user may
 * override. The override is shared between windows and applies only at that click. A slide that is not live, such as a
 * preview or a printed page, shows the scripted value.
 */
import { computed } from 'vue'
import type { ComputedRef } from 'vue'
import { shareValue } from '../windows/shared-value.ts'
import type { SharedValue } from '../windows/shared-value.ts'
import { deckId, useLive } from '../slidev.ts'

/** A user's value, and the click at which it was set. */
type Override = { readonly click: number; readonly value: unknown } | null

const overridesByName = new Map<string, SharedValue<Override>>()

function overrideOf(name: string): SharedValue<Override> {
  const override = overridesByName.get(name) ?? shareValue<Override>(`${deckId} · placement · ${name}`, null)
  overridesByName.set(name, override)
  return override
}

/** Clears every override in all windows. */
export function clearFigureOverrides(): void {
  for (const value of overridesByName.values()) value.set(null)
}

/** Returns the named figure's override, whatever its click. Null if there is none or the slide is not live. */
export function useOverride<T>(name: string): ComputedRef<T | null> {
  const live = useLive()
  // The three `value`s are the shared value's ref, the override in that ref, and the user's value in that override.
  return computed(() => (live.value ? ((overrideOf(name).value.value?.value ?? null) as T | null) : null))
}

export interface Overridable<T> {
  readonly value: ComputedRef<T>
  readonly isOverridden: ComputedRef<boolean>
  /** False in previews and print, where the figure cannot be changed. */
  readonly live: ComputedRef<boolean>
  readonly set: (value: T) => void
  /** Restores the scripted value. */
  readonly reset: () => void
}

/** @param scripted the value for the current click; must be structured-cloneable */
export function useOverridable<T>(name: string, click: ComputedRef<number>, scripted: ComputedRef<T>): Overridable<T> {
  const live = useLive()
  const override = computed(() => (live.value ? overrideOf(name).value.value : null))
  const isOverridden = computed(() => override.value?.click === click.value)
  return {
    isOverridden,
    live,
    value: computed(() => (isOverridden.value ? (override.value!.value as T) : scripted.value)),
    set: value => overrideOf(name).set({ click: click.value, value }),
    reset: () => overrideOf(name).set(null),
  }
}
