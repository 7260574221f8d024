/** Tells a drawing that it is in the booklet, where it is small and cannot be enlarged. */
import { inject, provide, type InjectionKey } from 'vue'

/** 7 pt, at the widths of the booklet's figures. */
export const MIN_PAPER_SIZE = 24

const ON_PAPER: InjectionKey<boolean> = Symbol('on paper')

export const provideOnPaper = (): void => provide(ON_PAPER, true)
export const useIsOnPaper = (): boolean => inject(ON_PAPER, false)
