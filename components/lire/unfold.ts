/** Opens the closed part of the article (`LireFold.vue`) that holds this element, or that it is the heading of. */
export function unfold(target: Element): void {
  target.closest('main > section')?.querySelector(':scope > .fold')?.setAttribute('open', '')
}
