/** Reads the options of MetalLB's speaker that decide which nodes announce an address. */
import { listOf, type ReadContainer } from './pod-spec.ts'

/** The speaker starts memberlist only if it has both (`internal/speakerlist/speakerlist.go`). */
const MEMBERLIST_SETTINGS = [
  { variable: 'METALLB_ML_BIND_ADDR', option: /-ml-bindaddr[= ][^\s-]/ },
  { variable: 'METALLB_ML_LABELS', option: /-ml-labels[= ][^\s-]/ },
]

export const readSpeakerSettings = (containers: readonly ReadContainer[]) => ({
  ignoresExclusionLabel: containers.some(({ command }) => /-ignore-exclude-lb(?!=[f0])/i.test(command)),
  lacksMemberlist: showsItsSettings(containers) && !containers.some(hasMemberlist),
})

/** A speaker needs at least its node's name. With no setting at all, they were taken out of the dump. */
function showsItsSettings(containers: readonly ReadContainer[]): boolean {
  if (containers.some(each => each.isRunning && each.hasHiddenSource)) return false
  return containers.some(
    ({ container: { env, envFrom }, command }) =>
      listOf(env).length + listOf(envFrom).length > 0 || command.includes('-node-name'),
  )
}

function hasMemberlist({ container, values, command }: ReadContainer): boolean {
  const isSet = (variable: string) =>
    Boolean(values.get(variable)) || listOf(container.env).some(each => each?.name === variable && each.valueFrom)
  return MEMBERLIST_SETTINGS.every(({ variable, option }) => isSet(variable) || option.test(command))
}
