/**
 * Settles or extends many claims. Each message runs the single action, and gets its answer or its error. The engine sends the
 * settlements of one tick as one store call.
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
    // Only a live claim opens the queue, so stale tokens make no queue in the store.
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
