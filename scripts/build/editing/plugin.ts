/**
 * Answers the requests by which Slidev's editors and `v-drag` save a slide. Slidev would save what the preparser made
 * of it: no written version, no private cue, the application renamed.
 */
import type { IncomingMessage, ServerResponse } from 'node:http'
import { json } from 'node:stream/consumers'
import type { SlideInfo } from '@slidev/types'
import type { Plugin, ViteDevServer } from 'vite'
import { SOURCES_CHANGED } from '../../../core/notes/slide-source.ts'
import { readSource, saveEdit, whenLoaded, type Edit, type LoadedDeck } from './files.ts'
import { guardMcpRequest } from './mcp.ts'
import { refusalOf } from './request-guard.ts'

const SLIDE_URL = /^\/__slidev\/slides\/(\d+)\.json$/
const MCP_URL = /^\/__mcp\/?(?:\?|$)/

/** @param deck Slidev's own data, which it updates in place */
export function sourceEditing(deck: LoadedDeck): Plugin {
  let lastSave: Promise<unknown> = Promise.resolve()

  /** One at a time: two saves that wait for a reload could otherwise swap, and undo the later move of a drag. */
  function saveInTurn(server: ViteDevServer, index: number, edit: Edit): Promise<void> {
    const save = lastSave.then(async () => {
      // Without a revision, only the slide's number says what is edited.
      if (edit.revision === undefined) await whenLoaded(deck)
      saveEdit(deck, deck.slides[index], edit)
      if (edit.skipHmr) applyWithoutReload(server, deck.slides[index], edit)
    })
    // Its own request reports a refusal.
    lastSave = save.catch(() => {})
    return save
  }

  /** Runs before Slidev's own handlers, unless it throws. */
  async function handle(server: ViteDevServer, request: IncomingMessage, response: ServerResponse): Promise<void> {
    if (MCP_URL.test(request.url ?? '')) await guardMcpRequest(deck, response)
    const index = Number(SLIDE_URL.exec(request.url ?? '')?.[1]) - 1
    if (!deck.slides[index]) return
    if (request.method === 'POST') {
      await saveInTurn(server, index, (await json(request)) as Edit)
      // Slidev's answer to a GET is the one that its client expects.
      request.method = 'GET'
    }
    const written = readSource(deck.slides[index])
    const write = response.write.bind(response)
    response.write = (info: string) => write(JSON.stringify({ ...JSON.parse(info), note: written.note, written }))
  }

  return {
    name: 'deck:editing',
    apply: 'serve',
    configureServer: {
      order: 'pre',
      handler(server) {
        server.middlewares.use((request, response, next) => {
          const refuse = (status: number, reason: string): void =>
            void response.writeHead(status, { 'content-type': 'text/plain; charset=utf-8' }).end(reason)
          const refusal = refusalOf(request)
          if (refusal) return refuse(refusal.status, refusal.reason)
          handle(server, request, response).then(
            () => next(),
            (error: Error) => refuse(error instanceof SyntaxError ? 400 : 409, error.message),
          )
        })
      },
    },
    handleHotUpdate({ file, server }) {
      if (file in deck.markdownFiles) server.hot.send(SOURCES_CHANGED)
    },
  }
}

/** Reloading the slide would drop the element that is being dragged. Slidev reloads only what differs from its data. */
function applyWithoutReload({ moduleGraph }: ViteDevServer, slide: SlideInfo, { content, frontmatter }: Edit): void {
  slide.content = content ?? slide.content
  Object.assign(slide.frontmatter, frontmatter)
  for (const type of ['md', 'frontmatter']) {
    const module = moduleGraph.getModuleById(`${slide.source.filepath}__slidev_${slide.index + 1}.${type}`)
    if (module) moduleGraph.invalidateModule(module)
  }
}
