/** The timer's buttons replace or push one another when pressed, so a double click could press two of them. */

let firstButton: Element | null = null

/** Listens for clicks in the capture phase, around those buttons. */
export function ignoreStrayClick(event: MouseEvent): void {
  const button = (event.target as Element).closest('button')
  if (event.detail <= 1) firstButton = button
  else if (button !== firstButton) event.stopPropagation()
}
