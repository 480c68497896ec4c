import { adaptive, type Concurrency, mapPayload, type Queue } from 'millrace'
import { of } from 'rxjs'
import { expectTypeOf, it } from 'vitest'

declare const queue: Queue<number>

it('adaptive fits wherever a concurrency does, and needs a max', () => {
  const concurrency = adaptive({ max: of(8), min: 2, initial: 4 })
  expectTypeOf(concurrency).toExtend<Concurrency>()
  void queue.runWorker(() => {}, { concurrency })
  mapPayload((n: number) => n, { concurrency })
  // @ts-expect-error: no bound suits all programs
  adaptive({ min: 2 })
})
