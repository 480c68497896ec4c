import { consume, Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { marbles } from 'millrace/testing'
import { frames } from '../support/marbles/handlers.ts'

export const SECOND = 1_000
export const MINUTE = 60_000

/** Plays a queue with real consumers, in virtual time. */
export function scene(options, play) {
  return marbles(
    async () => {
      const queue = new Queue('jobs', {
        backend: memoryBackend(),
        onWarning: () => {},
        consumer: 'worker-1',
        ...options,
      })
      const stop = new AbortController()
      const { signal } = stop
      let sent = 0
      const send = (count, more = {}) =>
        queue.enqueueAll(Array.from({ length: count }, () => ({ payload: 0, id: `job-${++sent}`, ...more })))
      const work = (concurrency, handler, more = {}) =>
        void consume(queue.source(), handler, { concurrency, signal, graceMs: 0, ...more })
      const sendEvery = async (ms) => {
        while (!signal.aborted) await send(1).then(() => frames(ms))
      }
      const codes = async () => (await queue.diagnose()).map(({ code }) => code)
      await play({ queue, send, work, sendEvery, codes }).finally(() => stop.abort())
    },
    { maxFrames: 180 * MINUTE },
  )
}
