/** « Fenêtre du public », in the presenter's toolbar and context menu. Slidev calls this through a patch. */
import { notices } from '../../composables/notices.ts'

/** The name finds the window again after the presenter's has been reloaded. */
const NAME = `audience ${import.meta.env.BASE_URL}`
const BLOCKED = 'Le navigateur a bloqué la fenêtre du public : autorisez les pop-up pour cette page, et recommencez.'

let audienceWindow: Window | null = null

export function openAudienceWindow(href: string): void {
  // An audience window that became the presenter's would replace itself.
  if (window.name === NAME) window.name = ''
  // Loading an open window again would end its full screen. With a size, the browser opens a window and not a tab.
  if (!audienceWindow || audienceWindow.closed) audienceWindow = window.open(href, NAME, 'width=1280,height=720')
  audienceWindow?.focus()
  notices.value = notices.value.filter(notice => notice !== BLOCKED).concat(audienceWindow ? [] : BLOCKED)
}
