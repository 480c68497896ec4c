/**
 * The ways in which the engine releases messages that a stage has seen. The test kit's broker and each real one play them.
 *
 * The first call of the handler waits until the stage has seen all messages, and then interrupts the pipeline.
 */
import {
  circuitBreaker,
  type Delivery,
  flatMapPayload,
  mapPayload,
  mergeMap,
  pipe,
  type QueueSource,
  RetryAfter,
  retryLater,
  run,
} from 'millrace'
import { BehaviorSubject, delay, filter, firstValueFrom, identity } from 'rxjs'
import { expect } from 'vitest'
import { gate } from '../support/wait.ts'

export const MESSAGES = 4

interface Controls {
  readonly lanes: BehaviorSubject<number>
  /** Fulfils when the stage has been called once more. */
  restaged(): Promise<unknown>
}

interface Interruption {
  readonly name: string
  /** The lanes of a split behind the stage. */
  readonly splitLanes?: number
  interrupt(controls: Controls): Promise<void>
  /** The attempt in which the interrupted message is done. */
  readonly attempt: number
  /** A `RetryAfter` may hold the other messages back without a release. */
  readonly mayReleaseNone?: true
}

async function pauseOften({ lanes, restaged }: Controls): Promise<void> {
  for (let pauses = 0; pauses < 13; pauses += 1) {
    lanes.next(0)
    lanes.next(1)
    await restaged()
  }
}
const openCircuit = () => Promise.reject(new Error('the service is down'))
const coolDown = () => Promise.reject(new RetryAfter(10))

export const INTERRUPTIONS: readonly Interruption[] = [
  { name: '13 pauses', interrupt: pauseOften, attempt: 1 },
  { name: '13 pauses behind a split', splitLanes: 1, interrupt: pauseOften, attempt: 1 },
  { name: 'an open circuit', interrupt: openCircuit, attempt: 2 },
  { name: 'an open circuit behind a split', splitLanes: MESSAGES, interrupt: openCircuit, attempt: 2 },
  { name: 'a cooldown', interrupt: coolDown, attempt: 1, mayReleaseNone: true },
  { name: 'a cooldown behind a split', splitLanes: MESSAGES, interrupt: coolDown, attempt: 1, mayReleaseNone: true },
]

/** The broker must have `MESSAGES` messages with different payloads. A broker's count of deliveries is the `attempt`. */
export async function expectNoLostDelivery<T>(source: QueueSource<T>, interruption: Interruption): Promise<void> {
  const { splitLanes, interrupt, attempt, mayReleaseNone } = interruption
  const lanes = new BehaviorSubject(1)
  const stagings = new BehaviorSubject(0)
  // After the delay, the result has left the stage's function.
  const staged = (count: number) =>
    firstValueFrom(
      stagings.pipe(
        filter((each) => each >= count),
        delay(1),
      ),
    )
  const attempts = new Map<T, number>()
  const allDone = gate()
  let calls = 0

  function stage(payload: T): T {
    stagings.next(stagings.value + 1)
    return payload
  }
  async function handle(delivery: Delivery<T>): Promise<void> {
    if (++calls === 1) {
      await staged(MESSAGES)
      await interrupt({ lanes, restaged: () => staged(stagings.value + 1) })
    }
    if (attempts.set(delivery.payload, delivery.attempt).size === MESSAGES) allDone.open()
  }

  const flow = pipe(
    source,
    mapPayload(stage, { concurrency: MESSAGES }),
    splitLanes ? flatMapPayload((payload: T) => [payload, payload, payload], { concurrency: splitLanes }) : identity,
    retryLater(() => 0),
    circuitBreaker({ failures: 1, windowMs: 1, halfOpenAfterMs: 20 }),
    mergeMap(handle, lanes),
  )
  const working = run(flow, { onFailure() {} })
  await Promise.race([working, allDone.promise])
  await source.stop({ drainMs: 600_000 })
  const { acked, released } = await working
  expect([acked, ...[...attempts.values()].sort()]).toEqual([MESSAGES, ...Array(MESSAGES - 1).fill(1), attempt])
  if (!mayReleaseNone) expect(released).toBeGreaterThan(0)
}
