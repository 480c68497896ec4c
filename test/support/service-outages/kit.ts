/** A service that can be down, for pipelines in virtual time. */
import { mapPayload, run } from 'millrace'
import { type MarbleHelpers, marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { symptomOf } from '../../../src/engine/recovery/symptoms/symptoms.ts'
import { numbers, quiet, stopAt, upTo, wait } from '../pipelines.ts'
import { untilAborted } from '../stages/calls.ts'

export const [SECOND, MINUTE, HOUR] = [1_000, 60_000, 3_600_000]
export const now = () => rx.asyncScheduler.now()
export const inHours = (play: (helpers: MarbleHelpers) => Promise<unknown>) => marbles(play, { maxFrames: 9 * HOUR })

const errorWith = (message: string, fields: object) => Object.assign(new Error(message), fields)
export const refused = () => new TypeError('fetch failed', { cause: errorWith('no', { code: 'ECONNREFUSED' }) })

/** The ways in which a call fails. A call that hangs needs a `timeoutMs`. */
export const FAILURES = {
  'refuses connections': () => Promise.reject(refused()),
  'answers 500': () => Promise.reject(errorWith('Request failed', { status: 500 })),
  hangs: (value) => untilAborted([value].flat()[0]),
}

/** A call takes 10 ms. It fails if `fails` is true for any of its deliveries. */
export function service(
  fails: (delivery) => boolean,
  how: (value) => Promise<unknown> = FAILURES['refuses connections'],
) {
  const call = async (value) => {
    await wait(10)
    if ([value].flat().some(fails)) {
      call.failures += 1
      return how(value)
    }
    for (const { payload } of [value].flat()) call.doneAt.set(payload, now())
    return true
  }
  call.failures = 0
  call.doneAt = new Map<unknown, number>()
  return call
}

export const downUntil = (ms: number, how?) => service(() => now() < ms, how)
export const lastOf = ({ doneAt }) => Math.max(...doneAt.values())

export const badGateway = () => Promise.reject(errorWith('Bad Gateway', { status: 502 }))

/** A service that accepts so many calls and finishes them, but answers 502 to all further calls until `upAt`. */
export function restartingAfter(calls: number, upAt = 8 * SECOND, callMs = () => 300) {
  let left = calls
  return () => (left-- > 0 || now() > upAt ? wait(callMs()) : wait(20).then(badGateway))
}

/** A stage that costs money. */
export function paidStage(concurrency = 4) {
  const pay = (payload) => wait(5).then(() => ++stage.calls && payload)
  const stage = Object.assign(mapPayload(pay, { concurrency }), { calls: 0 })
  return stage
}

/** With the single attempt of `orders`, a timeout or a 500 waits only if `when` names it. This names just those errors. */
export const UNCLEAR = { when: (error: unknown) => symptomOf(error) === 'unclear' }

/** A queue with the numbers from 0, each with the key that `keyOf` gives it. One counted failure makes a dead letter. */
export async function orders(helpers, count: number, options = {}, keyOf?: (payload: number) => string) {
  const { queue, seen } = await numbers(helpers, 0, { maxDeliveries: 1, ...options })
  const send = (payload: number) => queue.enqueue(payload, { id: `${payload}`, ...(keyOf && { key: keyOf(payload) }) })
  for (const payload of upTo(count)) await send(payload)
  return { queue, seen, send }
}

export const runFor = (ms: number, flow, options = {}) => run(flow, { signal: stopAt(ms), ...quiet, ...options })
