/** Functions for the steps of a pipeline in virtual time, and ways to watch them. */
import { type Delivery, drain, type Failure } from 'millrace'
import type { TestQueue } from 'millrace/testing'
import * as rx from 'rxjs'
import { wait } from '../pipelines.ts'

/** Notes the start of each call as `payloads@frame`. The call then takes so many frames, or runs a function. */
export function recorder(work: number | ((value) => unknown) = 0) {
  const record = (value) => {
    record.calls.push(`${[value].flat().map(({ payload }) => payload)}@${rx.asyncScheduler.now()}`)
    return typeof work === 'number' ? wait(work) : work(value)
  }
  record.calls = [] as string[]
  return record
}

/** Each call takes one frame. The first calls reject with these errors, but succeed where the list has `undefined`. */
export function failsFirst(...errors: unknown[]) {
  return async (): Promise<true> => {
    const error = errors.shift()
    await wait(1)
    return error === undefined || Promise.reject(error)
  }
}

export const never = (): Promise<never> => new Promise(() => {})

export function untilAborted({ signal }: Pick<Delivery<unknown>, 'signal'>): Promise<never> {
  return new Promise((_, reject) => signal.addEventListener('abort', () => reject(signal.reason)))
}

/** Drains a flow, and fulfils with its failures. */
export async function failuresOf(flow: rx.Observable<unknown>): Promise<Failure[]> {
  const failures: Failure[] = []
  await drain(flow, { onFailure: (failure) => failures.push(failure) })
  return failures
}

/** Fulfils with the number of claims in each of these frames, counted from now. */
export function claimedAt<T>(queue: TestQueue<T>, ...frames: number[]): Promise<number[]> {
  return Promise.all(frames.map((frame) => wait(frame).then(() => queue.inspect().stats.claimed)))
}
