/** Gives Monaco's code the size that `styles/deck.css` gives other code blocks. */
import { defineMonacoSetup } from '@slidev/types'

export default defineMonacoSetup(() => ({ editorOptions: { fontSize: 20 } }))
