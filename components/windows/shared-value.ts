/**
 * A last-writer-wins value shared by the deck's windows.
 *
 * A new window asks for the value and never publishes its initial one. Writes are versioned, so windows converge
 * regardless of delivery order.
 */
import { shallowRef, type Ref } from 'vue'
import { openChannel, type Channel } from './channel.ts'
import { isAudienceDevice } from './device.ts'
import { newId } from './ids.ts'
import { startJoining } from './joining.ts'
import { MAX_STORED_AGE_MS } from './saved-playbacks.ts'

type Message<T> = { readonly kind: 'hello' } | ({ readonly kind: 'write' | 'reply' } & Write<T>)

interface Write<T> {
  readonly value: T
  /** Increases with each write. The greater `windowId` breaks ties. */
  readonly version: number
  readonly windowId: string
}

export interface SharedValue<T> {
  readonly value: Readonly<Ref<T>>
  readonly set: (value: T) => void
  /** Proposes a stored value, which loses to any that was set, or stored later. `savedAt` is in epoch ms. */
  readonly restore: (value: T, savedAt: number) => void
  readonly close: () => void
}

/**
 * @param name unique to the deck and the value
 * @param initial the value while no window has set any; plain data, as it is cloned
 */
export function shareValue<T>(
  name: string,
  initial: T,
  createChannel: (name: string) => Channel = openChannel,
): SharedValue<T> {
  const id = newId()
  const channel = createChannel(name)
  const value = shallowRef(initial)
  let lastWrite: Write<T> = { value: initial, version: 0, windowId: '' }
  let acceptedAt = 0
  const joining = startJoining()

  function accept(write: Write<T>): void {
    const isNewer =
      write.version === lastWrite.version ? write.windowId > lastWrite.windowId : write.version > lastWrite.version
    if (!isNewer) return
    lastWrite = { value: write.value, version: write.version, windowId: write.windowId }
    acceptedAt = Date.now()
    value.value = write.value
  }

  function publish(write: Write<T>): void {
    // Its version stays as it was, so that the speakers' next write replaces this value.
    if (isAudienceDevice()) return void (value.value = write.value)
    accept(write)
    post({ kind: 'write', ...write })
  }

  const post = (message: Message<T>) => channel.postMessage(message)
  channel.addEventListener('message', ({ data: message }: MessageEvent<Message<T>>) => {
    if (message.kind === 'hello') {
      const isCurrent = lastWrite.version > 0 && Date.now() - acceptedAt < MAX_STORED_AGE_MS
      if (isCurrent && !isAudienceDevice()) post({ kind: 'reply', ...lastWrite })
    } else if (message.kind === 'reply' && message.version > lastWrite.version && joining.isOver()) {
      publish({ value: lastWrite.value, version: message.version + 1, windowId: id })
    } else {
      accept(message)
    }
  })
  post({ kind: 'hello' })

  return {
    value,
    set(next) {
      joining.end()
      publish({ value: next, version: Math.max(Date.now(), lastWrite.version + 1), windowId: id })
    },
    restore: (stored, savedAt) => publish({ value: stored, version: 1, windowId: String(savedAt) }),
    close() {
      joining.end()
      channel.close()
    },
  }
}
