/** The elements of the etcd scene that open a menu. */
import type { TargetOf } from '../topology/menu-items.ts'

export type Target =
  | TargetOf<'member' | 'client'>
  | { readonly kind: 'message'; readonly id: number; readonly from: string; readonly to: string }
