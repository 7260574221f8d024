/** Rasterizes a standalone SVG, for PNG export and video frames. */

/** Decodes SVG source into an image. Rejects if the SVG is invalid. */
export async function imageOf(svg: string): Promise<HTMLImageElement> {
  const image = new Image()
  image.src = URL.createObjectURL(new Blob([svg], { type: 'image/svg+xml' }))
  try {
    await image.decode()
    return image
  } catch {
    throw new Error('Le navigateur ne dessine pas cette image.')
  } finally {
    URL.revokeObjectURL(image.src)
  }
}

export async function pngOf(svg: string): Promise<Blob> {
  const image = await imageOf(svg)
  const canvas = Object.assign(document.createElement('canvas'), { width: 2 * image.width, height: 2 * image.height })
  const context = canvas.getContext('2d') as CanvasRenderingContext2D
  context.drawImage(image, 0, 0, canvas.width, canvas.height)
  return new Promise((resolve, reject) =>
    canvas.toBlob(
      blob => (blob ? resolve(blob) : reject(new Error('Le navigateur ne rend pas cette image en PNG.'))),
      'image/png',
    ),
  )
}
