/** Says in French why a file cannot be read, since Node's own messages are in English. */

const CAUSES: Readonly<Record<string, string>> = {
  ENOENT: 'ce fichier n’existe pas',
  ENOTDIR: 'ce fichier n’existe pas',
  EISDIR: 'c’est un dossier',
  EACCES: 'vous n’avez pas le droit de le lire',
}

/** Any other error keeps its message. */
export const causeOfFileError = ({ code = '', message }: Error & { code?: string }): string => CAUSES[code] ?? message
