/** The event by which the development server relays a window's messages to the others. */
export const RELAY_EVENT = 'deck:windows'
