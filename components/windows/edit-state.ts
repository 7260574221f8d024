/** Apart from `edited-slides.ts`, since Vite runs a module that imports the slides again after each edit. */
import { ref } from 'vue'

/** The development server is replacing slides. Meanwhile, a slide's number may mean another slide in another window. */
export const isApplyingEdit = ref(false)
