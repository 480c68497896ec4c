/** The three ways to consume a queue. Each works until its signal aborts. */
import { type Delivery, handle, outlastOutages, pipe, type Queue } from 'millrace'
import * as rx from 'rxjs'
import { DAY } from '../units.ts'

const LANES = 4

interface Job {
  readonly queue: Queue<unknown>
  readonly signal: AbortSignal
  /** A loop and a subscriber then add `outlastOutages`, as the manual advises. Otherwise they read the plain source. */
  readonly expectsOutage: boolean
  call(delivery: Delivery<unknown>): Promise<void>
}

export const CONSUMERS = {
  async 'a loop'(job: Job) {
    for await (const delivery of flowOf(job)) {
      // An ack rejects if its store is away for long. The message then comes again.
      await job
        .call(delivery)
        .then(delivery.ack, delivery.fail)
        .catch(() => {})
    }
  },

  'a subscriber': (job: Job) =>
    new Promise<void>((complete, error) => {
      flowOf(job)
        .pipe(rx.mergeMap(handle(job.call), LANES))
        .subscribe({ complete, error })
    }),

  // Reports would only cost processor time.
  runWorker: ({ queue, call, signal }: Job) =>
    queue.runWorker(call, {
      concurrency: LANES,
      signal,
      handleSignals: false,
      publishReports: false,
      reportEveryMs: DAY,
    }),
}

export type Consumer = keyof typeof CONSUMERS

function flowOf({ queue, signal, expectsOutage }: Job) {
  const source = queue.source({ signal })
  return expectsOutage ? pipe(source, outlastOutages()) : source
}
