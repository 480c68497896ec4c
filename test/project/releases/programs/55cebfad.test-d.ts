/** Types that a user of the release 55cebfad derived from methods, which a later overload could change. */

import type { ConsumeOptions, Delivery, Summary } from 'millrace'
import type { WaitOptions } from 'millrace/workflow'
import { type Run, type Started, type StartOptions, Task, Workflow } from 'millrace/workflow'
import { expectTypeOf, it } from 'vitest'

declare const task: Task<number, string>
declare const workflow: Workflow<number, string>
declare const run: Run
declare function traced<A extends unknown[], R>(call: (...args: A) => R): (...args: A) => R

it('the parameters of work take a plain handler, and no options', () => {
  const serve = (handler: Parameters<typeof task.work>[0]) => task.work(handler)
  const serveWith = (...args: Parameters<typeof task.work>) => task.work(...args)
  void serve(({ payload }) => payload.toFixed())
  void serveWith(async ({ payload }) => payload.toFixed(), { concurrency: 2 })
  void traced(task.work.bind(task))(({ payload }) => payload.toFixed())
})

it('a function that is generic in the result calls work', () => {
  const serve = <I, O>(each: Task<I, O>, handler: (delivery: Delivery<I>) => Promise<O>, options?: ConsumeOptions) =>
    Promise.all([each.work(handler), each.work(handler, options)])
  void serve(task, async () => 'done')
})

it('a wrapper of start answers Started', () => {
  expectTypeOf(traced(workflow.start.bind(workflow))(1, { id: 'a' })).toEqualTypeOf<Promise<Started>>()
  const options: Parameters<typeof workflow.start>[1] = { id: 'a', timeoutMs: 1 }
  void workflow.start(1, options)
})

it('a wrapper that follows the upgrading page answers Started', () => {
  const start = (input: number, options?: Omit<StartOptions, 'ifExists'>) => workflow.start(input, options)
  expectTypeOf(start).returns.toEqualTypeOf<Promise<Started>>()
})

it('a function takes the place of start or work', () => {
  workflow.start = async (_input, options) => ({ id: options?.id ?? 'new', status: 'enqueued' })
  task.work = (handler, options) => Task.prototype.work.call(task, handler, options)
})

it('a subclass overrides start and work', () => {
  class Logged extends Workflow<number> {
    override start(input: number, options?: { id?: string }): Promise<Started> {
      return super.start(input, options)
    }
  }
  class Limited extends Task<number, string> {
    override work(handler: (delivery: Delivery<number>) => string | PromiseLike<string>): Promise<Summary> {
      return super.work(handler, { concurrency: 2 })
    }
  }
  expectTypeOf<[Logged, Limited]>().toExtend<[Workflow<number>, Task<number, string>]>()
})

it('a wrapper of receive names its types, as the page on upgrading says', () => {
  const receive = <V>(name: string, options?: WaitOptions): Promise<V | undefined> => run.receive<V>(name, options)
  void receive<string>('vote', { timeoutMs: 1 })
})
