/** Warnings for the speakers, shown in the presenter's window only (`components/slide/Notice.vue`). */
import { shallowRef } from 'vue'

const alreadyShown = new Set<string>()

export const notices = shallowRef<readonly string[]>([])

export function setNotice(message: string, { isShown }: { isShown: boolean }): void {
  notices.value = notices.value.filter(notice => notice !== message).concat(isShown ? message : [])
}

/** Shows a warning only once. */
export function notify(message: string): void {
  if (alreadyShown.has(message)) return
  alreadyShown.add(message)
  notices.value = [...notices.value, message]
}
