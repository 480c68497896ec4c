/**
 * The read-only HTTP actions `peek`, `dead-letters`, `explain` and `outcome`. Listings return stored bytes, so they
 * read from the driver instead of using the decoded values of a `Queue`.
 *
 * A listing of large payloads may not fit into memory, so it is streamed a few messages at a time.
 */
import { storedJson, stringify } from '../contract/codecs/codec.ts'
import type { Page, Paged, QueueDriver, StoredMessage } from '../contract/driver/driver.ts'
import { withoutQuotes } from '../contract/text/hidden-quotes.ts'
import type { OpenQueue } from '../engine/store/open-queue.ts'
import { CALL_BOUND_MS } from '../engine/store/store-call.ts'
import { decodeResult } from '../engine/store/stored-result.ts'
import { outcomeOf } from '../queue/outcome.ts'
import { OutcomeWatch } from '../queue/outcome-watch.ts'
import { PAGE_BYTES, pages, safePageSize } from '../queue/paging.ts'
import type { Context } from './http-call.ts'
import { showMessage } from './wire.ts'

const DEFAULT_LIMIT = 20
export const STATES = ['ready', 'delayed', 'claimed'] as const
/**
 * A listing is buffered up to this size before any of it is sent, so that an error in a short listing still gets an
 * error status.
 */
const PIECE_BYTES = 262_144
/** The fields that `hidePayloads` removes. `resultError` is included, because it may quote the result. */
const CONTENT = new Set(['bytes', 'headers', 'progress', 'cursor', 'log', 'result', 'resultError'])

type Listed = Pick<StoredMessage, 'bytes'>
type ReadPage = (driver: QueueDriver, page: Page) => Promise<Paged<Listed>>

export function peek(context: Context, { state, limit }: { state?: StoredMessage['state']; limit?: number }) {
  const listOf = (state: StoredMessage['state']): ReadPage => {
    return (driver, page) => driver.list(state, page)
  }
  return list(context, (state ? [state] : STATES).map(listOf), limit)
}

export function deadLetters(context: Context, { limit }: { limit?: number }) {
  return list(context, [(driver, page) => driver.deadLetters(page)], limit)
}

async function list({ open, httpCall }: Context, reads: readonly ReadPage[], limit = DEFAULT_LIMIT) {
  const { transport, shared } = httpCall
  await httpCall.hold(PAGE_BYTES, performance.now() + CALL_BOUND_MS)
  let piece: Buffer[] = [Buffer.from('{"messages":[')]
  let [count, size] = [0, 0]
  for await (const message of messagesOf(open, reads, limit)) {
    const shown = shared.hidePayloads ? withoutContent(message) : showMessage(open, message)
    const item = Buffer.from((count++ === 0 ? '' : ',') + stringify(shown))
    piece.push(item)
    size += item.length
    if (size < PIECE_BYTES) continue
    if (!transport.hasBegun) transport.begin(200, { 'content-type': 'application/json' })
    if (!(await httpCall.write(Buffer.concat(piece)))) return undefined
    ;[piece, size] = [[], 0]
  }
  const rest = Buffer.concat([...piece, Buffer.from(']}\n')])
  if (!transport.hasBegun) return rest
  await httpCall.write(rest)
}

async function* messagesOf(open: OpenQueue<unknown>, reads: readonly ReadPage[], limit: number) {
  const pageSize = safePageSize(open)
  let left = limit
  for (const read of reads) {
    const readSmall = (page: Page) =>
      open.call((driver) => read(driver, { ...page, limit: Math.min(page.limit, pageSize) }))
    for await (const page of pages(readSmall, left)) {
      left -= page.length
      yield* page
    }
  }
}

/** Removes the fields and the quoted values that `hidePayloads` hides. */
function withoutContent(value: object): object {
  return withoutQuotes(Object.fromEntries(Object.entries(value).filter(([field]) => !CONTENT.has(field))))
}

export async function explain({ queue, httpCall }: Context, { id }: { id: string }): Promise<object> {
  const explanation = await queue.explain(id)
  return httpCall.shared.hidePayloads ? withoutContent(explanation) : explanation
}

const watches = new WeakMap<OpenQueue<unknown>, OutcomeWatch<unknown>>()

export async function outcome(
  { open, httpCall }: Context,
  { id, timeoutMs = 0 }: { id: string; timeoutMs?: number },
): Promise<object> {
  const watch = watches.getOrInsertComputed(open, () => new OutcomeWatch(open, showResult))
  const found = await outcomeOf(watch, id, { timeoutMs, signal: httpCall.signal })
  return httpCall.shared.hidePayloads ? withoutContent(found) : found
}

function showResult(stored: Uint8Array): ReturnType<typeof decodeResult> {
  const result = storedJson(stored)
  return result ? { result } : decodeResult(stored)
}
