/** The ways to consume a queue, each as the manual writes it. All keep at most `lanes` jobs running. */
import { batch, type Delivery, handle, mapPayload, mergeMap, pipe, type Queue, run, toReadable } from 'millrace'
import * as rx from 'rxjs'
import type { Payload } from '../messages.ts'

interface Work {
  readonly queue: Queue<Payload>
  readonly lanes: number
  readonly job: () => Promise<unknown>
  readonly signal: AbortSignal
}

const ROWS_IN_BATCH = 4

export const WAYS: Readonly<Record<string, (work: Work) => Promise<unknown>>> = {
  '`mergeMap`': ({ queue, lanes, job, signal }) => run(pipe(queue.source(), mergeMap(job, lanes)), { signal }),

  "RxJS's `mergeMap` with `handle`": ({ queue, lanes, job, signal }) =>
    run(pipe(queue.source(), rx.mergeMap(handle(job), lanes)), { signal }),

  "RxJS's `concatMap` in groups": ({ queue, lanes, job, signal }) => {
    let count = 0
    const groups = rx.groupBy<Delivery<Payload>, number>(() => count++ % lanes)
    const flow = pipe(
      queue.source(),
      groups,
      rx.mergeMap((group) => group.pipe(rx.concatMap(handle(job)))),
    )
    return run(flow, { signal })
  },

  'a loop for each lane': ({ queue, lanes, job, signal }) => {
    async function loop(): Promise<void> {
      for await (const delivery of queue.source({ signal })) {
        await job()
        await delivery.ack()
      }
    }
    return Promise.allSettled(Array.from({ length: lanes }, loop))
  },

  'a stage': ({ queue, lanes, job, signal }) => {
    const flow = pipe(
      queue.source(),
      mapPayload(job, { concurrency: lanes }),
      mergeMap(() => {}, lanes),
    )
    return run(flow, { signal })
  },

  'batches of four': ({ queue, lanes, job, signal }) => {
    const flow = pipe(
      queue.source(),
      batch({ size: ROWS_IN_BATCH, withinMs: 50 }),
      mergeMap((rows) => Promise.all(rows.map(job)), Math.ceil(lanes / ROWS_IN_BATCH)),
    )
    return run(flow, { signal })
  },

  'a Node stream': ({ queue, lanes, job, signal }) =>
    toReadable(queue.source(), { signal })
      .forEach(
        async (delivery: Delivery<Payload>) => {
          await job()
          await delivery.ack()
        },
        { concurrency: lanes },
      )
      .catch((error) => {
        if (!signal.aborted) throw error
      }),
}
