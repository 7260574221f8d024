/** French titles for GitHub's alerts, such as `> [!WARNING]`. Slidev has no option for them. */
import type { MarkdownExit } from 'markdown-exit'

const TITLES = { NOTE: 'Remarque', TIP: 'Conseil', IMPORTANT: 'Important', WARNING: 'Attention', CAUTION: 'Danger' }

const ALERT_LINE = new RegExp(String.raw`^\[!(${Object.keys(TITLES).join('|')})\](.*)`, 'i')

/** @param format writes the first line of an alert. By default, Slidev then draws it */
export function titleAlerts(
  markdown: MarkdownExit,
  format = (kind: string, title: string) => `[!${kind}] ${title}`,
): void {
  markdown.core.ruler.after('block', 'alert-titles', ({ tokens }) => {
    for (const [index, token] of tokens.entries()) {
      const opensQuotation = token.type === 'inline' && tokens[index - 2]?.type === 'blockquote_open'
      if (!opensQuotation) continue
      token.content = token.content.replace(ALERT_LINE, (_, kind: string, ownTitle: string) =>
        format(kind, ownTitle.trim() || TITLES[kind.toUpperCase() as keyof typeof TITLES]),
      )
    }
  })
}
