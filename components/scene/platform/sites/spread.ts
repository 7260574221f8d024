/** The arithmetic of a topology spread constraint, as the scheduler does it. */
import { drawnSpreadConstraintOf } from '../../../../core/drawing/spread-subject.ts'
import type { PlatformView } from '../../../../sim/ui/platform.ts'
import type { OutcomeLine } from '../../kit/text.ts'

/** A site's pods, without the terminating ones. Null if the constraint ignores the site. */
export function spreadCountOf(view: PlatformView, site: string): number | null {
  const honoursTaints = drawnSpreadConstraintOf(view)?.nodeTaintsPolicy === 'Honor'
  const nodes = [...view.nodes, ...view.controlPlaneNodes]
    .filter(node => node.site === site && node.zone && node.registered)
    .filter(node => !honoursTaints || (node.ready && !node.outOfService && node.taintEffects.length === 0))
  if (nodes.length === 0) return null
  return view.pods.filter(pod => pod.status !== 'Terminating' && nodes.some(node => node.name === pod.node)).length
}

const countsOf = (view: PlatformView) => view.sites.flatMap(({ name }) => spreadCountOf(view, name) ?? [])

/** What one more pod would make on the emptiest site that could run it. Null unless the constraint refuses it. */
export function refusalOf(view: PlatformView) {
  const spread = drawnSpreadConstraintOf(view)
  if (!spread || !view.pods.some(pod => pod.node === '' && pod.why === 'spread')) return null
  const [best] = view.nodes
    .filter(node => node.ready && node.running)
    .map(({ site }) => ({ site, count: (spreadCountOf(view, site) ?? 0) + 1 }))
    .sort((a, b) => a.count - b.count)
  const least = Math.min(...countsOf(view))
  return best && best.count - least > spread.maxSkew ? { ...best, least } : null
}

/** What the constraint is doing now. */
export function spreadEffectLinesOf(view: PlatformView): OutcomeLine[] {
  const { maxSkew, whenUnsatisfiable, nodeTaintsPolicy } = drawnSpreadConstraintOf(view)!
  const refusal = refusalOf(view)
  if (refusal)
    return [
      {
        text: `un pod de plus sur ${refusal.site}\u00A0: ${refusal.count} contre ${refusal.least}, interdit`,
        tone: 'warning',
      },
    ]
  if (nodeTaintsPolicy === 'Honor' && view.nodes.some(node => !node.ready))
    return [{ text: 'les nœuds morts ne comptent plus', tone: 'good' }]
  if (whenUnsatisfiable !== 'DoNotSchedule') return [{ text: 'l’écart n’est qu’un souhait' }]
  const [most, least] = [Math.max(...countsOf(view)), Math.min(...countsOf(view))]
  if (countsOf(view).length < 2 || most - least > maxSkew) return []
  const allowed = { text: `${most} contre ${least}\u00A0: permis`, tone: 'good' } as const
  const moved = Math.floor((maxSkew - most + least) / 2) + 1
  if (moved > least) return [allowed]
  return [allowed, { text: `${most + moved} contre ${least - moved}\u00A0: interdit`, tone: 'warning' }]
}
