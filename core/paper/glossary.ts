/**
 * Marks the acronyms to leave out of the printed glossary, which also serves the appendix. Other words have too many
 * forms to be looked for. Call it while the print styles apply. The export sends it to the page, so it imports nothing.
 */
export function markUnusedAcronyms(): void {
  const parts = [...document.querySelectorAll<HTMLElement>('.lire > header, .chapter, .sheet, .lire-sources')]
  const words = new Set(parts.flatMap(part => (part.getClientRects().length > 0 ? part.innerText.split(/\W+/) : [])))
  for (const term of document.querySelectorAll('.lire-glossary dt')) {
    const forms = term.firstChild!.textContent!.trim().split(', ')
    const isUnused = forms.every(form => /^[A-Z]+$/.test(form) && !words.has(form))
    term.parentElement!.classList.toggle('unused', isUnused)
  }
}
