/** Returns the current value of a colour or font token of `styles/`, for drawing where CSS variables do not apply. */
export const cssValueOf = (token: string): string =>
  getComputedStyle(document.documentElement).getPropertyValue(`--${token}`).trim()
