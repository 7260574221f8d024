/** Reads the files of one dump, compressed or not, for both the page and the command. */
import { decodeText } from '../formats/decode-text.ts'
import { WRONG_ENCODING } from '../formats/text-file.ts'
import { importCluster } from './import-cluster.ts'
import { NODE_TABLE_HEADER } from './input/node-table.ts'
import { toPlainText } from './input/objects.ts'
import { collectObjects, readValues, resemblesDump } from './input/read-dump.ts'
import { checkSize, InputError, REDO_ADVICE } from './model/limits.ts'
import type { Cluster } from './model/types.ts'

export interface DumpFile {
  /** Empty for pasted text. */
  readonly name: string
  readonly content: Blob
}

const UNREADABLE_MESSAGE = 'Fichier illisible ou tronqué. S’il est compressé, passez-le à gunzip.'

/** @param onProgress receives the share of the files read so far */
export async function readCluster(files: readonly DumpFile[], onProgress?: (share: number) => void): Promise<Cluster> {
  if (files.length === 0) throw new InputError(`Ce dossier ne contient aucun fichier JSON ou YAML. ${REDO_ADVICE}`)
  const texts: string[] = []
  let totalSize = 0
  for (const { name, content } of files) {
    const bytes = await decompress(content, totalSize).catch((error: unknown) => {
      throw inFile(name, error instanceof InputError ? error.message : UNREADABLE_MESSAGE)
    })
    if (/^(?:PK\u0003\u0004|[^]{257}ustar)/.test(String.fromCharCode(...bytes.subarray(0, 262))))
      throw inFile(name, 'C’est une archive. Extrayez-la avec tar xf ou unzip, puis donnez le dossier.')
    totalSize += bytes.length
    const text = decodeText(bytes)
    const readable = text.includes('\0') ? text.replaceAll('\0', '') : undefined
    if (readable !== undefined && (resemblesDump(readable) || NODE_TABLE_HEADER.test(readable)))
      throw inFile(name, `Lecture impossible, car ${WRONG_ENCODING.error}.`)
    if (readable !== undefined && files.length === 1)
      throw inFile(name, `Ce n’est pas un export de kubectl : ce fichier n’est pas du texte. ${REDO_ADVICE}`)
    texts.push(text)
  }
  const skippedFiles: string[] = []
  function* values() {
    for (const [i, text] of texts.entries()) {
      try {
        yield* readValues(text, share => onProgress?.((i + share) / texts.length))
      } catch (error) {
        if (!(error instanceof InputError) || files.length === 1) throw error
        const areAllSkipped = skippedFiles.length === files.length - 1
        if (resemblesDump(text) || areAllSkipped) throw inFile(files[i].name, error.message)
        skippedFiles.push(toPlainText(files[i].name))
      }
    }
  }
  const cluster = importCluster(collectObjects(values()))
  return { ...cluster, name: cluster.name ?? nameOf(files), skippedFiles }
}

/** The name of the only file, or of the deepest folder that holds them all. */
function nameOf(files: readonly DumpFile[]): string | undefined {
  const paths = files.map(({ name }) => name.split(/[\\/]/))
  const common = paths[0].filter((_, depth) => paths.every(path => path[depth] === paths[0][depth]))
  return toPlainText(common.at(-1) ?? '').replace(/\.(?:json|ya?ml|txt)(?:\.gz)?$/i, '') || undefined
}

/** Stops as soon as the size limit is passed, counting the `sizeBefore` bytes of earlier files. */
async function collectBytes(stream: ReadableStream<Uint8Array<ArrayBuffer>>, sizeBefore: number): Promise<Blob> {
  const reader = stream.getReader()
  const chunks = []
  for (let size = sizeBefore, chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
    size += chunk.value.length
    checkSize(size)
    chunks.push(chunk.value)
  }
  return new Blob(chunks)
}

async function decompress(content: Blob, sizeBefore: number): Promise<Uint8Array> {
  checkSize(sizeBefore + content.size)
  const [first, second] = new Uint8Array(await content.slice(0, 2).arrayBuffer())
  const isGzip = first === 0x1f && second === 0x8b
  const plain = isGzip
    ? await collectBytes(content.stream().pipeThrough(new DecompressionStream('gzip')), sizeBefore)
    : content
  return new Uint8Array(await plain.arrayBuffer())
}

const inFile = (name: string, message: string) => new InputError(name ? `${toPlainText(name)} : ${message}` : message)
