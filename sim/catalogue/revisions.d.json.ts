/** Inferring the type of this long file would take an eighth of the type check. */
declare const revisions: readonly unknown[]
export default revisions
