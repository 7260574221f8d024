/** « Fenêtre du public », in the presenter's toolbar and context menu. Slidev calls this through a patch. */
import { setNotice } from '../../composables/notices.ts'
import { WINDOWS_DO_NOT_FOLLOW } from './channel.ts'
import { useSession } from './session.ts'

/** The name finds the window again after the presenter's has been reloaded. It is then reloaded too. */
const NAME = `audience ${import.meta.env.BASE_URL}`
const BLOCKED = 'Le navigateur a bloqué la fenêtre du public : autorisez les pop-up pour cette page, et recommencez.'
/** Enough for the new window to load. */
const CONTACT_TIMEOUT_MS = 5000

let audienceWindow: Window | null = null

export function openAudienceWindow(href: string): void {
  // An audience window that became the presenter's would replace itself.
  if (window.name === NAME) window.name = ''
  // Loading an open window again would end its full screen. With a size, the browser opens a window and not a tab.
  if (!audienceWindow || audienceWindow.closed) audienceWindow = window.open(href, NAME, 'width=1280,height=720')
  audienceWindow?.focus()
  setNotice(BLOCKED, { isShown: !audienceWindow })
  if (audienceWindow) void warnUntilContact()
}

/** A browser can keep two windows apart without any error. */
async function warnUntilContact(): Promise<void> {
  const timer = setTimeout(() => setNotice(WINDOWS_DO_NOT_FOLLOW, { isShown: true }), CONTACT_TIMEOUT_MS)
  await useSession().value?.firstContact
  clearTimeout(timer)
  setNotice(WINDOWS_DO_NOT_FOLLOW, { isShown: false })
}
