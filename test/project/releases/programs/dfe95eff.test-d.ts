/** Types as a user of the release dfe95eff wrote them, where later parameters, overloads and members could get in their way. */
import { type Delivery, type Flow, type MergeMapOptions, mergeMap, pipe, type Queue } from 'millrace'
import type { QueueDriver } from 'millrace/driver'
import { expectTypeOf, it } from 'vitest'

declare const mails: Queue<string>
declare const inner: QueueDriver

it('a driver may say that other processes keep the time, or lack that verb', () => {
  expectTypeOf({ ...inner, othersKeepTime: () => true }).toExtend<QueueDriver>()
  expectTypeOf<Omit<QueueDriver, 'othersKeepTime'>>().toExtend<QueueDriver>()
})

it('a wrapper of a driver may pass that question on', () => {
  expectTypeOf(inner.othersKeepTime?.()).toEqualTypeOf<boolean | undefined>()
})

it('a program may give mergeMap its lanes as a number, in the options, or as either', () => {
  const send = async ({ payload }: Delivery<string>) => payload.length
  const options: MergeMapOptions = { timeoutMs: 1_000 }
  const either = 2 as number | { concurrency: number }
  expectTypeOf(pipe(mails.source(), mergeMap(send, 2, options))).toEqualTypeOf<Flow<number>>()
  expectTypeOf(pipe(mails.source(), mergeMap(send, { ...options, concurrency: 2 }))).toEqualTypeOf<Flow<number>>()
  expectTypeOf(pipe(mails.source(), mergeMap(send, either))).toEqualTypeOf<Flow<number>>()
})
