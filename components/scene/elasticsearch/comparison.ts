/** Variants of an Elasticsearch cluster that the user can simulate side by side with the original. */
import type { ElasticDescription, ElasticSettings } from '../../../sim/ui/elasticsearch.ts'
import type { ComparisonVariant } from '../renderer.ts'
import { variantOf } from '../variant.ts'

type Variant = ComparisonVariant<ElasticDescription>

export function variantsOf(description: ElasticDescription): readonly Variant[] {
  const { nodes, settings } = description
  const withSettings = (id: string, title: string, overrides: Partial<ElasticSettings>) =>
    variantOf(description, id, title, { settings: { ...settings, ...overrides } })
  if (settings?.minimumMasterNodes != null)
    return [withSettings('voting', 'Depuis la version 7', { minimumMasterNodes: null })]
  const zones = [...new Set(nodes.filter(n => n.roles.includes('data')).map(n => n.site))]
  const hasAwareness = settings?.awareness ?? false
  const hasForcedAwareness = hasAwareness && (settings?.forcedZones ?? []).length > 0
  const hasAutoShrink = settings?.autoShrink ?? true
  return [
    // Forced awareness only applies when awareness is enabled.
    ...(hasAwareness && zones.length > 1
      ? [
          withSettings('forced', hasForcedAwareness ? 'Sans forced awareness' : 'Avec forced awareness', {
            forcedZones: hasForcedAwareness ? [] : zones,
          }),
        ]
      : []),
    ...(hasForcedAwareness
      ? []
      : [withSettings('awareness', hasAwareness ? 'Sans awareness' : 'Avec awareness', { awareness: !hasAwareness })]),
    withSettings('shrink', hasAutoShrink ? 'Sans auto-shrink' : 'Avec auto-shrink', { autoShrink: !hasAutoShrink }),
  ]
}
