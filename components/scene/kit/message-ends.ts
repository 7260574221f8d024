/** A message's sender and receiver, by their names in the view: machines, pods, clients or sites. */
export interface MessageEnds {
  readonly from: string
  readonly to: string
}

/** The ends that are on no site. Once a request has entered by a site, that site is its sender. */
export const CUSTOMERS = 'customers'
export const ADMINISTRATOR = 'administrator'
