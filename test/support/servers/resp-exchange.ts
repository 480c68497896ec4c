/** Pairs the commands of one connection with the replies of the server. */
import { RespFramer, type RespValue } from './resp.ts'

/** A command with its arguments. The name comes first. */
export type RespCommand = readonly Buffer[]

/** One frame from the server, and the command that it belongs to. A push belongs to none. */
interface RespReply<Sent> {
  readonly bytes: Buffer
  readonly to: Sent | undefined
  /** Whether this frame completes the answer. */
  readonly isLast: boolean
}

interface Pending<Sent> {
  readonly sent: Sent
  readonly name: string
  /** The number of channels in the command. */
  readonly channels: number
  /** The number of confirmations still to come. Unknown before the first one. */
  missing: number | undefined
}

/** Both answer with one confirmation per channel, which RESP3 sends as pushes. */
const SUBSCRIBING = new Set(['subscribe', 'psubscribe', 'ssubscribe'])
const UNSUBSCRIBING = new Set(['unsubscribe', 'punsubscribe', 'sunsubscribe'])
/** Messages to subscribers, with their lengths. A reply can begin with the same word, but has another length. */
const MESSAGES: Readonly<Record<string, number>> = { message: 3, smessage: 3, pmessage: 4 }
/** After these commands, the server sends no replies any more, or no RESP. */
const BEYOND = new Set(['sync', 'psync'])

/** The state of one connection. `Sent` is the caller's own record of a command. */
export class RespExchange<Sent> {
  readonly #requests = new RespFramer({ allowsInline: true })
  readonly #replies = new RespFramer()
  readonly #accept: (command: RespCommand) => Sent
  readonly #pending: Pending<Sent>[] = []
  readonly #channels = new Set<string>()
  #isMonitor = false

  /** @param accept Called with each command as it comes. */
  constructor(accept: (command: RespCommand) => Sent) {
    this.#accept = accept
  }

  /** Reads bytes from the client. */
  requests(chunk: Buffer): void {
    for (const { value } of this.#requests.push(chunk)) {
      const command = value.items.map(({ text }) => text)
      // Redis does not answer an empty line either.
      if (command.length === 0) continue
      const name = nameOf(command)
      const second = String(command[1]).toLowerCase()
      if (BEYOND.has(name) || (name === 'client' && second === 'reply')) {
        throw new Error(`${name} ${second} cannot be followed; take a TCP proxy that does not look inside`)
      }
      this.#pending.push({ sent: this.#accept(command), name, channels: command.length - 1, missing: undefined })
    }
  }

  /** Reads bytes from the server. Returns the frames that they complete. */
  replies(chunk: Buffer): RespReply<Sent>[] {
    return this.#replies.push(chunk).map(({ bytes, value }) => ({ bytes, ...this.#pair(value) }))
  }

  #pair(value: RespValue): { readonly to: Sent | undefined; readonly isLast: boolean } {
    const kind = value.items[0]?.text.toString() ?? ''
    const pending = this.#pending[0]
    const isConfirmation = SUBSCRIBING.has(kind) || UNSUBSCRIBING.has(kind)
    if (isConfirmation && pending?.name === kind) return this.#confirm(pending, value)
    if (isConfirmation && (value.type === '>' || this.#channels.size > 0)) this.#note(value)
    else if (pending !== undefined && !this.#isPush(value, kind)) return this.#answer(pending)
    return { to: undefined, isLast: false }
  }

  #isPush({ type, items }: RespValue, kind: string): boolean {
    if (type === '>' || this.#isMonitor) return true
    return type === '*' && this.#channels.size > 0 && items.length === MESSAGES[kind]
  }

  #answer(pending: Pending<Sent>) {
    this.#pending.shift()
    if (pending.name === 'monitor') this.#isMonitor = true
    if (pending.name === 'reset') this.#channels.clear()
    return { to: pending.sent, isLast: true }
  }

  #confirm(pending: Pending<Sent>, value: RespValue) {
    // Without channels, it ends all subscriptions. The server confirms each, or sends one reply if there are none.
    pending.missing ??= pending.channels || Math.max(1, this.#countOf(pending.name))
    pending.missing -= 1
    this.#note(value)
    if (pending.missing === 0) this.#pending.shift()
    return { to: pending.sent, isLast: pending.missing === 0 }
  }

  #note({ items: [kind, channel] }: RespValue): void {
    const name = String(kind?.text)
    const key = `${familyOf(name)} ${channel?.text.toString('latin1')}`
    if (SUBSCRIBING.has(name)) this.#channels.add(key)
    else this.#channels.delete(key)
  }

  #countOf(name: string): number {
    return [...this.#channels].filter((key) => key.startsWith(`${familyOf(name)} `)).length
  }
}

/** The name of a command, in lower case. */
export function nameOf(command: RespCommand): string {
  return String(command[0]).toLowerCase()
}

/** `subscribe` for subscribe and unsubscribe, `psubscribe` for the patterns. */
function familyOf(name: string): string {
  return name.replace('unsubscribe', 'subscribe')
}
