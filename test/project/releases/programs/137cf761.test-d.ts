/** Types as a user of the release 137cf761 wrote them, where a form of 55cebfad could get in their way. */
import { type ConsumeOptions, type Delivery, deadLetter, mapPayload, type Queue } from 'millrace'
import { brokerSource } from 'millrace/broker'
import type { NamedValue, Replaced, Run, Started, StartOptions, Task, Workflow } from 'millrace/workflow'
import { expectTypeOf, it } from 'vitest'

declare const task: Task<number, string>
declare const workflow: Workflow<number, string>
declare const run: Run
declare const options: StartOptions
declare function traced<A extends unknown[], R>(call: (...args: A) => R): (...args: A) => R

async function* job({ payload }: Delivery<number>): AsyncGenerator<number, string> {
  yield payload
  return 'done'
}

it('work takes a generator with resumable, and only then', () => {
  void task.work(job, { resumable: true, onFailure: (failure) => failure.id })
  void task.work(
    async function* ({ payload }) {
      yield payload
      return 'done'
    },
    { onFailure: (failure) => failure.id, resumable: true },
  )
  // @ts-expect-error Without the option, the yielded values are the results.
  void task.work(job)
  // @ts-expect-error The same with other options.
  void task.work(job, { concurrency: 2 })
})

it('the parameters of work take a generator', () => {
  const serve = (...args: Parameters<typeof task.work>) => task.work(...args)
  void serve(job, { resumable: true })
  void traced(task.work.bind(task))(job, { resumable: true })
})

it("start may answer 'replaced' only if its options allow 'again'", () => {
  const start = (...args: Parameters<typeof workflow.start>) => workflow.start(...args)
  expectTypeOf(workflow.start(1)).toEqualTypeOf<Promise<Started>>()
  expectTypeOf(workflow.start(1, { key: 'k', ifExists: 'keep' })).toEqualTypeOf<Promise<Started>>()
  expectTypeOf(workflow.start(1, { ifExists: 'again' })).toEqualTypeOf<Promise<Started | Replaced>>()
  expectTypeOf(workflow.start(1, options)).toEqualTypeOf<Promise<Started | Replaced>>()
  expectTypeOf(start(1, { ifExists: 'again' })).toEqualTypeOf<Promise<Started | Replaced>>()
  expectTypeOf(traced(workflow.start.bind(workflow))(1, { ifExists: 'again' })).toEqualTypeOf<
    Promise<Started | Replaced>
  >()
  expectTypeOf<ReturnType<typeof workflow.start>>().toEqualTypeOf<Promise<Started | Replaced>>()
  // @ts-expect-error No such option.
  void workflow.start(1, { id: 'a', delay: 1 })
})

it('receive takes a list of names', () => {
  expectTypeOf<Parameters<typeof run.receive>[0]>().toEqualTypeOf<readonly string[]>()
  expectTypeOf(run.receive<number>(['add', 'remove'])).toEqualTypeOf<Promise<NamedValue<number>>>()
  expectTypeOf(run.receive<number>(['add'], { timeoutMs: 1 })).toEqualTypeOf<Promise<NamedValue<number> | undefined>>()
})

it('a copy of the option deadLetter takes another queue', () => {
  const { options, to } = {} as { options: ConsumeOptions; to: Queue<{ id: number }> }
  void to.work(String, { ...options, deadLetter: { ...options.deadLetter, to } })
  deadLetter({ ...options.deadLetter, to })
})

it('the map of an array takes mapPayload', () => {
  expectTypeOf([(text: string) => text.length].map(mapPayload)).toBeArray()
})

it('an adapter may have members of its own', () => {
  class Adapter {
    readonly deliveryLimit = 5
    receive = () => [{ id: 'a', receipt: 1, bytes: new Uint8Array() }]
    ack = (receipt: number) => this.retry(() => receipt)
    release = this.ack
    extend = this.ack
    private retry(call: () => unknown) {
      return call()
    }
  }
  brokerSource('orders', new Adapter())
})
