/** A count with its French noun. Zero takes the singular: "0 entrée", "2 entrées". */
export const plural = (count: number, singular: string, pluralForm: string) =>
  `${count} ${count > 1 ? pluralForm : singular}`
