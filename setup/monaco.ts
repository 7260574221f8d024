/** Gives Monaco's code the size that `styles/code.css` gives other code blocks. */
import { defineMonacoSetup } from '@slidev/types'

export default defineMonacoSetup(() => ({ editorOptions: { fontSize: 20 } }))
