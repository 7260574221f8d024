/** Fails an editorial check with a message for the author: what to do, then one problem per line. */
export function failOnProblems(problems: readonly string[], advice: string): void {
  if (problems.length > 0) throw new Error([advice, ...new Set(problems)].join('\n  '))
}
