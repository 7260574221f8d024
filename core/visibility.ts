/** Whether an element is rendered. Replaces `checkVisibility()`, which Safari lacks before 17.4. */
export function isRendered(element: Element): boolean {
  // Chrome gives a box to the content of a closed <details>.
  if (element.closest('details:not([open]) > :not(summary)')) return false
  return element.getClientRects().length > 0
}
