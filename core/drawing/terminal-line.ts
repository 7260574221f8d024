/** A line of a drawn terminal, in a scene or a picture. */
export interface TerminalLine {
  readonly text: string
  /** `command` adds a prompt. `changed` is the setting to look at. */
  readonly kind?: 'command' | 'output' | 'error' | 'success' | 'changed'
}
