/** Types as a user of the release dfe95eff wrote them, where later parameters, overloads and members could get in their way. */
import { concatMap, type Delivery, type Flow, type MergeMapOptions, mergeMap, pipe, type Queue } from 'millrace'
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

it('a program may pass on options whose type it has derived from an operator', () => {
  const send = async ({ payload }: Delivery<string>) => payload.length
  const ownOptions = { timeoutMs: 1_000, concurrency: 1 as number }
  const inTurn = <V, R>(...args: Parameters<typeof concatMap<V, R>>) => concatMap(...args)
  const lanes: Parameters<typeof mergeMap>[1] = 2
  expectTypeOf(pipe(mails.source(), inTurn(send, ownOptions))).toEqualTypeOf<Flow<number>>()
  expectTypeOf(pipe(mails.source(), mergeMap(send, lanes))).toEqualTypeOf<Flow<number>>()
})
