// biome-ignore lint/suspicious/noTsIgnore: only a program without the types of Node has an error here
/** @ts-ignore The declarations keep this comment, so such a program still compiles. */
import { Readable } from 'node:stream'
import type { Observable } from 'rxjs'
import { has } from '../contract/options.js'
import { Scope } from '../engine/consumer/scope.js'
import { asFlow } from '../engine/flow/flow.js'
import { FlowIterator } from '../engine/flow/iterator.js'

/**
 * Makes a Node stream of a flow, in object mode. The stream settles nothing, so its writer must ack each delivery.
 *
 * A stream reads ahead, and the `credit` of the source bounds how far. At an abort, all unsettled messages go back to the queue.
 * At an error, or at a `destroy()` without one, the oldest of them fails instead. Put generators and transforms behind this stream.
 *
 * @example
 * ```ts
 * await pipeline(toReadable(rows.source()), writer, { signal: shutdown })
 * ```
 */
export function toReadable(flow: Observable<unknown>): Readable {
  has('a flow', 'subscribe')(flow, 'toReadable.flow')
  const source = asFlow(flow)
  const values = new FlowIterator((scope) => source.read(scope), new Scope().looping(), 'stream')
  return Readable.from({ [Symbol.asyncIterator]: () => values })
}
