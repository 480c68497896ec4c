/**
 * Builds the batch versions of `ack`, `fail`, `release` and `extend`. The ordinary action is called once for each
 * message, so each message gets its own result or error. That is still efficient, because the engine combines all acks
 * and releases from one tick of the event loop into one store call.
 */
import { abortable } from 'abort-controller-x'
import { requireClaimed } from '../claims.ts'
import { reportError } from '../errors.ts'
import type { Context } from '../http-call.ts'
import type { Batch } from '../input/arguments.ts'

type Run<Args> = (context: Context, args: Args) => Promise<object | undefined>

export function forEachClaim<Args extends { readonly token: string }>(run: Run<Args>): Run<Batch<Args>> {
  return async (context, { messages }) => {
    const { open, httpCall } = context
    // Open the queue only for a message that is really claimed, so that stale tokens cannot create a queue in the
    // store.
    const openFor = (message: Args) => requireClaimed(open, message).then(() => open.ready())
    const opening = open.isReady ? [] : messages.map(openFor)
    await abortable(httpCall.signal, Promise.allSettled(opening))
    const results = messages.map(async (message, index) => {
      try {
        await opening[index]
        return await run(context, message)
      } catch (error) {
        return reportError(error, httpCall.transport, httpCall.warnings).body
      }
    })
    return httpCall.confirm({ results: await Promise.all(results) })
  }
}
