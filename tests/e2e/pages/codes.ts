/** Browser script that renders PDF pages and scans their QR codes. */
import jsQR from 'jsqr'
import { getDocumentProxy } from 'unpdf'

export interface QrCode {
  /** The decoded text; null if the code cannot be scanned. */
  readonly text: string | null
  readonly href: string
}

/** Pixels per point. It gives about five pixels per module of the smallest code. */
const SCALE = 4

let pdf: Awaited<ReturnType<typeof getDocumentProxy>>

export async function open(bytes: string): Promise<number> {
  pdf = await getDocumentProxy(
    Uint8Array.from(atob(bytes), letter => letter.charCodeAt(0)),
    { verbosity: 0 },
  )
  return pdf.numPages
}

export async function codesOf(no: number, urlPrefix: string): Promise<QrCode[]> {
  const page = await pdf.getPage(no)
  const links = ((await page.getAnnotations()) as { url?: string; rect: number[] }[]).filter(({ url }) =>
    url?.startsWith(urlPrefix),
  )
  const codes: QrCode[] = []
  for (const { url, rect } of links) {
    const pageViewport = page.getViewport({ scale: SCALE })
    const [left, top] = pageViewport.convertToViewportPoint(rect[0], rect[1]) as number[]
    const [right, bottom] = pageViewport.convertToViewportPoint(rect[2], rect[3]) as number[]
    const [x, y] = [Math.min(left, right), Math.min(top, bottom)]
    const canvas = new OffscreenCanvas(Math.ceil(Math.abs(right - left)), Math.ceil(Math.abs(bottom - top)))
    const context = canvas.getContext('2d')!
    const viewport = page.getViewport({ scale: SCALE, offsetX: -x, offsetY: -y })
    await page.render({ canvas: null, canvasContext: context as unknown as CanvasRenderingContext2D, viewport }).promise
    const { data, width, height } = context.getImageData(0, 0, canvas.width, canvas.height)
    codes.push({ text: jsQR(data, width, height)?.data ?? null, href: url! })
  }
  return codes
}
