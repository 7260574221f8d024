/** The built-in components and values of Slidev that our templates use. Slidev adds them at build time. */
import type { DefineComponent } from 'vue'
import type { Frontmatter } from '../../core/frontmatter.ts'

declare module 'vue' {
  interface GlobalComponents {
    Link: DefineComponent<{ to: string | number }>
  }

  interface ComponentCustomProperties {
    $frontmatter: Frontmatter
    $page: number
  }
}
