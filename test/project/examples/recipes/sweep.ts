/** Runs `cancelSweep` over a recipe, whose service is healthy and obeys the signal of a delivery. */
import { abortable, catchAbortError } from 'abort-controller-x'
import type { Delivery, QueueSource } from 'millrace'
import { cancelSweep, type MarbleHelpers } from 'millrace/testing'
import { wait } from '../../../support/pipelines.ts'
import type { Week } from './bad-week.ts'

const CALL_MS = 3

type Program = (week: Omit<Week, 'play'>, helpers: MarbleHelpers & { signal: AbortSignal }) => Promise<unknown>

const call = () => wait(CALL_MS)
const handler = (value: Delivery<unknown> | Delivery<unknown>[]) => abortable([value].flat()[0].signal, call())

/** Each row of a file adds many instants to the sweep, and three rows show as much as ten. */
function shorten(payload: unknown): unknown {
  if (typeof payload === 'string') return payload.split('\n', 3).join('\n')
  return Array.isArray(payload) ? payload.slice(0, 3) : payload
}

export async function sweepRecipe(
  { payloads, options }: { payloads: readonly unknown[]; options?: object },
  program: Program,
): Promise<void> {
  await cancelSweep({
    arrivals: '(ab)',
    values: { a: { payload: shorten(payloads[0]) }, b: { payload: shorten(payloads[1]) } },
    options: { onWarning() {}, ...options },
    frames: 4 * CALL_MS,
    ways: ['signal'],
    scenario(swept, helpers) {
      const { queue } = helpers
      const shutdown = new AbortController()
      const { signal } = shutdown
      const sources: QueueSource<unknown>[] = []
      const sourceOf = queue.source.bind(queue)
      queue.source = (own) => sources[sources.push(sourceOf(own)) - 1]
      // The recipe begins after the arrivals, because it may end at an empty queue.
      const running = wait(1)
        .then(
          () =>
            signal.aborted || program({ queue, call, handler, write() {}, effects: new Set() }, { ...helpers, signal }),
        )
        .catch(catchAbortError)

      // The sweep judges the store when its own source has stopped, but a recipe opens other sources. So that stop waits for the recipe.
      const stop = swept.stop.bind(swept)
      swept.stop = async () => {
        shutdown.abort()
        // A frame later, this also stops the recipes that take no signal.
        await Promise.race([running, wait(1)])
        await Promise.all([running, ...sources.map((source) => source.stop({ drainMs: 0 }))])
        return stop()
      }
      return running
    },
  })
}
