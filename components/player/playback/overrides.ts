/**
 * State of an interactive figure. Each click (animation step of the slide) has a scripted value that a user may
 * override. The override is shared between windows and applies only at that click. A slide that is not live, such as a
 * preview or a printed page, shows the scripted value.
 */
import { computed, type ComputedRef } from 'vue'
import { createGlobalState } from '@vueuse/core'
import { useSession } from '../../windows/session.ts'
import { shareValue } from '../../windows/shared-value.ts'
import { createTabValue } from '../../windows/tab-value.ts'
import { deckId, useLive, useSlideContext } from '../../../composables/slidev.ts'

/** A user's value, and the slide and click at which it was set. */
type Override = { readonly slideNo: number; readonly click: number; readonly value: unknown }
/** By the figure's name. */
export type Overrides = Readonly<Record<string, Override | null>>

/** A window calls this when it opens, so that it can clear an override whose figure it has not shown. */
export const shareOverrides = createGlobalState(() => {
  const shared = shareValue<Overrides>(`${deckId} · placements`, {})
  const hasPresenter = () => useSession().value?.hasPresenter.value === true
  return { shown: createTabValue(() => shared.value.value, hasPresenter), publish: shared.set }
})

export const figureOverrides = (): Overrides => shareOverrides().shown.value

/** Replaces the overrides of every figure, in all windows. */
export function setFigureOverrides(next: Overrides): void {
  const { shown, publish } = shareOverrides()
  shown.value = next
  publish(next)
}

function setOverride(name: string, override: Override | null): void {
  setFigureOverrides({ ...figureOverrides(), [name]: override })
}

/** Clears, in all windows, the overrides set on this slide or later. A slide may use those of an earlier one. */
export function clearFigureOverrides(fromSlideNo = 1): void {
  for (const [name, override] of Object.entries(figureOverrides()))
    if (override && override.slideNo >= fromSlideNo) setOverride(name, null)
}

/** Returns the named figure's override, whatever its click. Null if there is none or the slide is not live. */
export function useOverride<T>(name: string): ComputedRef<T | null> {
  const live = useLive()
  return computed(() => (live.value ? ((figureOverrides()[name]?.value ?? null) as T | null) : null))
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
  const { $page } = useSlideContext()
  const live = useLive()
  const override = computed(() => (live.value ? figureOverrides()[name] : null))
  const isOverridden = computed(() => override.value?.click === click.value)
  return {
    isOverridden,
    live,
    value: computed(() => (isOverridden.value ? (override.value!.value as T) : scripted.value)),
    set: value => setOverride(name, { slideNo: $page.value, click: click.value, value }),
    reset: () => setOverride(name, null),
  }
}
