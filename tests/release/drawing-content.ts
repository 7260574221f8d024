/** What `drawings.json` holds of a drawing: its content at each click. Not positions, since the layout may improve. */
import { frameAt, type Picture } from '../../core/drawing/picture.ts'

export function contentOf(picture: Picture) {
  const clicks = [picture, ...(picture.steps ?? [])].map(({ caption }, click) => {
    const { zones, things, arrows } = frameAt(picture, click)
    return {
      caption,
      zones: zones.map(({ id, label, lost }) => ({ id, label, lost })),
      things: things.map(({ id, kind, label, sub, state, icon, tone, lines }) => ({
        id,
        kind,
        label,
        sub,
        state,
        icon,
        tone,
        lines,
      })),
      arrows: arrows.map(({ from, to, label }) => ({ from, to, label })),
    }
  })
  return { alt: picture.alt, clicks }
}
