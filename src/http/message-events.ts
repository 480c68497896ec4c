/**
 * The status of one message as server-sent events, for the application's own server.
 */
import { describeValue, InvalidOptionError } from '../contract/errors.js'
import type { MessageStatus } from '../contract/message-status.js'
import * as rules from '../contract/rules.js'
import { describeReason } from '../engine/events/causes/describe.js'
import { openQueueOf } from '../engine/store/open-queue.js'
import { readStatus } from '../queue/get.js'
import { hasEnded } from '../queue/status-watch.js'
import type { Queue } from '../queue.js'
import { Refusal } from './errors.js'
import { respondWithEvents, sendEvent } from './watcher-events.js'

export interface MessageEventsOptions {
  /** How many streams of this `Queue` object may be open at once, for all its messages. One more gets status 429. Default 1,000. */
  readonly maxWaiters?: number
}

/** The id of the last event. An `EventSource` sends it back when it connects again. */
const END = 'end'

/**
 * Responds to a request with the statuses of `queue.watch(id)`, as server-sent events. Each event has a `MessageStatus` without its
 * `payload` as JSON `data`. The stream ends when the message has ended, when the client leaves, and when the queue closes. An `EventSource`
 * that reconnects gets the current status, and stops after the end of the message.
 *
 * Resolves to status 204 if the client already has the final status, to 404 if the queue does not know the id, and to 400 for a bad `id`.
 * Rejects with an `InvalidOptionError` if another argument is bad.
 * This function does no authorization, so first check that the user may see the message, with its `result` and its `reason`.
 *
 * @example
 * ```ts
 * app.get('/videos/:id', ({ req }) => messageEvents(videos, req.param('id'), req.raw)) // Hono
 * new EventSource('/videos/7').onmessage = ({ data }) => console.log(JSON.parse(data)) // in the browser
 * ```
 */
export async function messageEvents(
  queue: Queue,
  id: string,
  request: Request,
  options: MessageEventsOptions = {},
): Promise<Response> {
  const open = openQueueOf(queue)
  if (!open || typeof queue.watch !== 'function') throw new InvalidOptionError('messageEvents.queue', queue, 'a Queue')

  return respondWithEvents('messageEvents', queue, request, options, async (httpCall) => {
    const { transport, signal } = httpCall
    rules.name(id, 'id')
    if (transport.headers['last-event-id'] === END) return void transport.begin(204)

    // A watcher would wait out an outage, but the client needs a response.
    if (!(await open.call((driver) => readStatus(driver, id), signal)))
      throw new Refusal('NOT_FOUND', `queue ${describeValue(queue.name)} has no such message`)
    httpCall.beginEvents()
    if (transport.method === 'HEAD') return

    for await (const status of queue.watch(id, { signal }))
      if (!(await sendEvent(httpCall, dataOf(status), hasEnded(status) ? END : undefined))) return
  })
}

function dataOf({ payload: _, result, ...status }: MessageStatus<unknown>): string {
  try {
    return JSON.stringify({ ...status, result })
  } catch (error) {
    // A `resultCodec` may keep more than JSON can. The client must still get the end, or it would connect again for ever.
    return JSON.stringify({ ...status, resultError: describeReason(error) })
  }
}
