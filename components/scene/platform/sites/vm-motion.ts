/** Where a VM is drawn: a migration crosses to the other site, whereas a restart grows out of that site's own disk. */
import { TRANSFER_ANIMATION, type VmView } from '../../../../sim/ui/platform.ts'
import { boxAround, centreOf, pointAlong, type Box, type Point } from '../../kit/layout.ts'
import { isMap } from '../../map/layout.ts'
import { siteLayoutOf, vmBox, type PlatformLayout } from './layout.ts'
import { isBypass, linkBetween } from '../links.ts'

export interface VmPlace {
  readonly box: Box
  /** The disk from which the VM is starting on another site, and its size so far, from 0 to 1. */
  readonly growth?: { readonly disk: Point; readonly scale: number }
}

export function vmPlaceOf(vm: VmView, layout: PlatformLayout, at: number): VmPlace {
  const progressSince = (start: number) => Math.max(0, Math.min(1, (at - start) / TRANSFER_ANIMATION.virtualDuration))
  const [home, box] = [vm.initialSite, vm.site].map(site => vmBox(layout, vm.name, site)!)
  if (vm.site === vm.initialSite) return { box }
  const { storage } = siteLayoutOf(layout, vm.site)
  const disk = storage.find(item => (item.kind === 'copies' ? item.vm === vm.name : item.kind === 'disks'))
  if (vm.status === 'booting' && disk)
    return { box, growth: { disk: iconOf(disk.box), scale: progressSince(vm.since) } }
  if (vm.movedAt === undefined) return { box }
  const detour = isBypass(layout, vm.initialSite, vm.site) ? linkBetween(layout, vm.initialSite, vm.site)!.points : []
  const centre = pointAlong([centreOf(home), ...detour, centreOf(box)], progressSince(vm.movedAt))
  return { box: { ...box, ...boxAround(centre, box.width, box.height) } }
}

/** From above the witness, along the link, down to the site's disks. */
export function witnessRouteOf(layout: PlatformLayout, witness: string, site: string): Point[] {
  const placeOf = (name: string, kind: string) =>
    iconOf(siteLayoutOf(layout, name).storage.find(item => item.kind === kind)?.box ?? layout.sites[name])
  const [start, end] = [placeOf(witness, 'witness'), placeOf(site, 'disks')]
  const link = linkBetween(layout, witness, site)
  if (!link || layout.isStacked) return [start, ...(link?.points ?? []), end]
  if (isMap(layout)) {
    const y = layout.rows.messages
    return [link.middle, { x: link.middle.x, y }, { x: end.x, y }]
  }
  // It comes down near the wall, clear of the site's own control plane.
  const x = (link.points[1].x + 2 * end.x) / 3
  return [
    { ...start, y: start.y - 40 },
    { ...start, y: link.middle.y },
    { x, y: link.middle.y },
    { x, y: end.y - 36 },
  ]
}

/** A storage item's icon is above its label. */
const iconOf = (box: Box): Point => ({ x: centreOf(box).x, y: centreOf(box).y - 14 })
