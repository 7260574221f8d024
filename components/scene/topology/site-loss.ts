/** Whether no machine of a site is left running or frozen, for the worlds whose frames do not name the lost sites. */
export const isSiteLost = (machines: readonly { site: string; status: string }[], site: string): boolean =>
  machines.every(machine => machine.site !== site || !['up', 'paused'].includes(machine.status))
