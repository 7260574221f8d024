/** Where the build puts the article's runs as pictures, for readers without scripts. */
export const KEY_FRAMES_FILE = 'lire/figures.svg'

export const keyFrameId = (slideNo: number, click: number): string => `frame-${slideNo}-${click}`
