/** Built-in Slidev components that our templates use. Slidev registers them at build time. */
import type { DefineComponent } from 'vue'

declare module 'vue' {
  interface GlobalComponents {
    Link: DefineComponent<{ to: string | number }>
  }
}
