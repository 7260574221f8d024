import { plainTitle, type SlideInfo } from '../../composables/place.ts'

/** What a screen reader says on reaching a slide. A slide that asks a question must not give its title away. */
export function slideAnnouncement(slide: SlideInfo, total: number): string {
  const { title, frontmatter } = slide.meta.slide
  const heading = frontmatter.question ?? (title ? plainTitle(slide) : '')
  return `Diapositive ${slide.no} sur ${total}${heading && ` : ${heading}`}`
}
