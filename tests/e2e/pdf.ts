/** Reads the text, structure and links of exported PDFs. */
import { readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { getDocumentProxy } from 'unpdf'
import { textsOf } from '../../scripts/build/export/print.ts'
import { FIXTURE_PROJECT } from '../support/project.ts'

/** Collapses whitespace, because PDF text has arbitrary line breaks and no no-break spaces. */
export const normalizeSpaces = (text: string) => text.replace(/\u2060/g, '').replace(/\s+/g, ' ')

const bytesOf = (path: string) => new Uint8Array(readFileSync(resolve(FIXTURE_PROJECT, path)))

/** @param path absolute, or relative to the fixture project */
export function openPdf(path: string) {
  return getDocumentProxy(bytesOf(path), { verbosity: 0 })
}

export async function pageTexts(path: string): Promise<string[]> {
  return (await textsOf(bytesOf(path))).map(normalizeSpaces)
}

/** The structure tags, in reading order: `H1`, `Table`, `TH`… */
export async function rolesOf(path: string): Promise<string[]> {
  const pdf = await openPdf(path)
  const roles: string[] = []
  const visit = (node: object): void => {
    if ('role' in node) roles.push(String(node.role))
    if ('children' in node) (node.children as object[]).forEach(visit)
  }
  for (let no = 1; no <= pdf.numPages; no++) visit((await (await pdf.getPage(no)).getStructTree()) ?? {})
  return roles
}

export async function linksOf(path: string): Promise<string[]> {
  const pdf = await openPdf(path)
  const pages = await Promise.all(
    Array.from({ length: pdf.numPages }, async (_, i) => (await pdf.getPage(i + 1)).getAnnotations()),
  )
  return pages.flat().flatMap(({ url }: { url?: string }) => url ?? [])
}

/** The pages that the internal links of one page lead to, in the order of the links. All are counted from 0. */
export async function linkedPagesOf(bytes: Uint8Array, index: number): Promise<number[]> {
  const pdf = await getDocumentProxy(new Uint8Array(bytes), { verbosity: 0 })
  const links = (await (await pdf.getPage(index + 1)).getAnnotations()) as { dest?: string }[]
  const destinations = await Promise.all(links.flatMap(({ dest }) => (dest ? pdf.getDestination(dest) : [])))
  return Promise.all(destinations.map(place => pdf.getPageIndex((place as Parameters<typeof pdf.getPageIndex>)[0])))
}

/** By file name. */
export async function attachmentsOf(path: string): Promise<Record<string, Uint8Array>> {
  const pdf = await openPdf(path)
  const attachments: Record<string, Uint8Array> = {}
  for (const name of (await pdf.getAttachments())?.keys() ?? [])
    attachments[name] = (await pdf.getAttachmentContent(name))!
  return attachments
}
