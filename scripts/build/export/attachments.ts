/** Attaches to a PDF the files that its text offers, since its reader may have no access to the site. */
import { readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import type { PDFDocument } from 'pdf-lib'

/** By file name. */
export type Attachments = Record<string, Uint8Array>

/** @param files relative to `folder` */
export function readAttachments(folder: string, files: readonly string[]): Attachments {
  return Object.fromEntries(files.map(file => [basename(file), readFileSync(join(folder, file))]))
}

export async function attachFiles(document: PDFDocument, attachments: Attachments): Promise<void> {
  for (const [name, bytes] of Object.entries(attachments)) {
    const mimeType = name.endsWith('.pdf') ? 'application/pdf' : 'text/plain'
    await document.attach(new Uint8Array(bytes), name, { mimeType })
  }
}
