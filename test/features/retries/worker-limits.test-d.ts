import { type Delivery, mergeMap, pipe, Queue, retryLater } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { expectTypeOf, it } from 'vitest'

type Job = { attempts?: number; timeoutMs: number }
const jobs = new Queue<Job>('jobs', { backend: memoryBackend() })

it("the functions of a worker's limits know the payload of its queue", () => {
  void jobs.runWorker(({ isLastAttempt }) => expectTypeOf(isLastAttempt).toBeBoolean(), {
    retry: { attempts: ({ payload }) => payload.attempts, delayMs: (_, __, { payload }) => payload.timeoutMs },
    timeoutMs: ({ payload }) => payload.timeoutMs,
  })
  // @ts-expect-error A job has no such field.
  void jobs.work(() => {}, { retry: { forMs: ({ payload }) => payload.forMs } })
})

it('in an operator, they take an annotation', () => {
  const timeoutMs = ({ payload }: Delivery<Job>) => payload.timeoutMs
  pipe(
    jobs.source(),
    retryLater({ forMs: timeoutMs }),
    mergeMap(() => {}, { concurrency: 2, timeoutMs }),
  )
})
