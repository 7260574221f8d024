/** Turns the HTML of a running page into that of a picture of it, whose controls are disabled. */

/** As a DOM writes them: every value is between double quotes. */
const TAG_OR_COMMENT = /<([a-z][\w-]*)((?: [^\s=>]+="[^"]*")*)>|<!--.*?-->/gi
const ATTRIBUTE = / ([^\s=]+)="([^"]*)"/g

const CONTROLS = ['button', 'input', 'select', 'textarea']
/** They would start something, or tell a screen reader or a test that the copy runs. */
const LIVE_ATTRIBUTE =
  /^(?:on\w+|tabindex|autoplay|aria-(?:live|haspopup)|data-(?:waitfor|digest|at|cue|reworded|slidev-.*))$/
/** Only tests read these names, and `themeConfig.application` does not change them. */
const MODEL_NAME_ATTRIBUTE = /^data-(?:group|from|to)$/
/** A slide's number, and the start of a transition. */
const LIVE_CLASS = /slidev-page-\w+|\S+-enter-(?:from|active)/g

export function stillHtml(html: string): string {
  return html.replaceAll(TAG_OR_COMMENT, (_, tag: string | undefined, attributes: string) => {
    if (!tag) return ''
    if (tag === 'script') return '<script type="text/plain">'
    const kept = attributes.replaceAll(ATTRIBUTE, (attribute, name: string, value: string) => {
      if (LIVE_ATTRIBUTE.test(name) || (tag === 'iframe' && name === 'src')) return ''
      if (MODEL_NAME_ATTRIBUTE.test(name)) return ''
      if (name === 'role' && value === 'button') return ' role="img"'
      return name === 'class' ? ` class="${value.replaceAll(LIVE_CLASS, '').trim()}"` : attribute
    })
    return `<${tag}${kept}${CONTROLS.includes(tag) ? ' disabled' : ''}>`
  })
}
