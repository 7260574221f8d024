/**
 * The interface between the generic player and a simulated system such as etcd or Kafka: its drawing (scene), panels,
 * menus and text description. Each world implements it in `components/scene/<world>/renderer.ts` and is registered in
 * `components/player/worlds.ts`.
 */
import type { Component, Ref } from 'vue'
import type { Micros } from '../../sim/ui/numbers.ts'
import type { Completion, Frame, Goal, Subject, TimedAction } from '../../sim/ui/run.ts'

export type Action = TimedAction['action']

/** Display options, shared by all windows. */
export interface ViewOptions {
  /** Id of the side panel; '' for the slide's default. */
  readonly panel: string
  readonly subject: Subject | null
  /** Messages drawn: all, those of the protocol, or those between two members. */
  readonly messages: 'all' | 'protocol' | readonly [string, string]
  /** Index of the answer that the user chose in the audience poll; -1 if none. */
  readonly bet: number
}

/** @typeParam A the actions of the item's world, so that a misspelt type or field does not compile */
export interface ActionItem<A = Action> {
  readonly label: string
  /** Replaces a label that does not name its target where it is read away from its menu, as on the card. */
  readonly fullLabel?: string
  readonly action: A
  /** A secondary item, hidden until the user expands the menu. */
  readonly more?: true
  /** Apply exactly at the playhead. By the next whole ms, the targeted message may have arrived. */
  readonly now?: true
}

/** A menu item applies an action, changes display options (`viewOptions`), or requests an outcome (`goal`). */
export type MenuItem<A = Action> =
  | ActionItem<A>
  | { readonly label: string; readonly more?: true; readonly viewOptions: Partial<ViewOptions> }
  | { readonly label: string; readonly more?: true; readonly goal: Goal }

export const inspectItem = (name: string): MenuItem<never> => ({
  label: `Tout savoir de ${name}`,
  viewOptions: { subject: { kind: 'member', name } },
})

/** No panel, the default on slides. */
export const NO_PANEL = { id: 'none', title: 'Aucun' } as const

export const JOURNAL = { id: 'journal', title: 'Journal' } as const
export const LEGEND = { id: 'legend', title: 'Légende' } as const

/** What a panel may ask of the player. */
export interface PanelController {
  /** Why the last user action was refused, or ''. */
  readonly refusal: Ref<string>
  readonly playing: Readonly<Ref<boolean>>
  readonly act: (action: Action) => void
  readonly skipUntil: (isReached: (view: unknown) => boolean) => void
  readonly complete: (line: string) => Completion
  /** The time of each cue of the run shown, including those to come. */
  readonly cueTimes: () => readonly Micros[]
}

export interface PanelDefinition<V> {
  readonly id: string
  readonly title: string
  readonly component: Component
  readonly propsOf: (context: {
    readonly frame: Frame<V>
    readonly controller: PanelController
    /** False in print and previews, where the panel must render without controls. */
    readonly interactive: boolean
  }) => Record<string, unknown>
}

export interface SceneText {
  readonly lead?: string
  readonly tables: readonly {
    readonly caption: string
    readonly headings: readonly string[]
    /** The first cell names the row. */
    readonly rows: readonly (readonly string[])[]
  }[]
  readonly lists: readonly { readonly title: string; readonly items: readonly string[] }[]
}

export interface Verdict {
  /** `good`: healthy. `waiting`: degraded, but recovering by itself. `bad`: needs intervention. */
  readonly tone: 'good' | 'waiting' | 'bad'
  /** The outcome, without final punctuation: « Plus de leader ». */
  readonly headline: string
  /** The cause or consequence, without final punctuation: « on vote ». */
  readonly detail?: string
  /** Screen reader text without the running timer, so that it is announced only once. */
  readonly spoken?: string
  /** The outage affects only some users, or only the redundancy. */
  readonly isPartialOutage?: true
  /** Every user is served, but slowly or with less redundancy. */
  readonly isDegraded?: true
  /** There are two primaries, or two histories. No advice may lead to this. */
  readonly isSplit?: true
  /** Where clients send requests by themselves: when the latest one that succeeded was sent, µs; -1 if none has. */
  readonly lastSuccessAt?: Micros
  /** What the card announces, while all still looks well, if this verdict is to come: « il va perdre une copie ». */
  readonly omen?: string
  /** Service is back, with nothing to wait for or repair, but data was lost for good or a past request has failed. */
  readonly over?: 'loss' | 'request'
}

/** The confirmed writes that the picture reports as lost, since the start of the run. */
export interface Loss {
  readonly count: number
  /** Those that no disk holds any more. A former primary keeps the others until it rejoins the new one. */
  readonly erasedCount: number
  /** Grows with each loss that `count` leaves out, such as the time that etcd has lost. Its unit is the world's. */
  readonly uncounted?: number
  /** « 3 achats perdus », or a loss that has no count: « etcd a perdu 4 min ». Empty if there is none. */
  readonly text: string
}

/** What an operator would do when nothing in the scene's menus restores the service. */
export interface LastResort {
  readonly text: string
  /** A scenario of the lab that shows it, and the link's text. */
  readonly link?: { readonly scenario: string; readonly text: string }
}

export interface ComparisonVariant<Description = unknown> {
  readonly id: string
  readonly title: string
  readonly description: Description
}

export interface Advice {
  readonly id: number
  readonly text: string
}

/**
 * @typeParam V the world's view
 * @typeParam T a menu target: a clickable element of the scene
 * @typeParam A the world's actions
 */
export interface Renderer<V, T, A> {
  /**
   * Draws a frame as an `<svg class="scene">`. Takes `view` and `SceneProps` (see docs/drawing.md). Emits
   * `open(target, x, y)`, with x and y as fractions of its size.
   */
  readonly scene: Component
  /** Props that lay the scene out for half of a slide. Without them it is scaled down. */
  readonly halfWidthProps?: Readonly<Record<string, unknown>>
  readonly panels: readonly PanelDefinition<V>[]
  /** Full-width summaries that a slide can show under its caption. */
  readonly strips?: readonly PanelDefinition<V>[]
  /** Returns the current menu targets, in command list order. */
  readonly targetsOf: (view: V) => readonly T[]
  readonly titleOf: (target: T) => string
  readonly menuItemsFor: (view: V, target: T) => readonly MenuItem<A>[]
  /** Whether the target is short-lived. Playback pauses while its menu is open. */
  readonly isTransient?: (target: T) => boolean
  readonly describeScene: (view: V) => SceneText
  /** Returns the status displayed above the scene on pages. `at` is the view's time, µs. */
  readonly verdictOf: (view: V, at: number) => Verdict
  readonly lossOf: (view: V) => Loss
  /** Whether a running primary holds the only copy of some writes, so that a repair may start to cost them. */
  readonly hasUncopiedWrites?: (view: V) => boolean
  /** Whether `later` has lost writes that were not made yet in `now`. Absent if no repair can lose such writes. */
  readonly losesFutureWrites?: (now: V, later: V) => boolean
  /** What the card calls confirmed writes, in the singular and the plural. By default, « écriture confirmée ». */
  readonly writeNoun?: readonly [string, string]
  /** How the picture writes a number of writes, so that the card agrees: « 1 426 ». By default, without a space. */
  readonly countText?: (count: number) => string
  /** Whether the card must not advise an action of the menus, because it would contradict the picture. */
  isRuledOut?(view: V, action: A): boolean
  readonly lastResortOf?: (view: V) => LastResort | undefined
  /** Returns advice if the latest request was refused for a reason the user can fix. */
  readonly adviceOf?: (view: V, at: number) => Advice | null
  /** Cluster-wide outcomes the user can request, such as a split vote. */
  readonly goalItems?: readonly (MenuItem & { readonly goal: Goal })[]
  readonly noLeaderLabel?: string
  /** Enables the filter that shows only protocol messages. */
  readonly hasProtocol?: true
  readonly variantsOf?: (description: never) => readonly ComparisonVariant[]
  readonly hasTimings?: true
}

// Erases the world's types for generic UI code, like `AnyWorld`.
// eslint-disable-next-line @typescript-eslint/no-explicit-any
export type AnyRenderer = Renderer<any, any, Action>

/** Where a player is shown. `page` and `phone` are the lab; `article` is the reading page, which has no panels. */
export type PlayerLayout = 'slide' | 'page' | 'phone' | 'article'
