/** The event by which the development server relays a window's messages to the others. */
export const RELAY_EVENT = 'deck:windows'

/** Where that server answers `true` to a device that may edit and drive the talk, and `false` to another. */
export const ACCESS_PATH = '/__deck/access'
