/** One worker of a contender. It measures inside the handler, because a busy library may starve timers and messages. */
import { documentOf, PAYLOAD } from '../messages.ts'
import { serve } from '../remote.ts'
import { type Client, type Entrant, openClient } from './entrants.ts'

/** etcd takes no more in one call. */
const [BATCH, BATCH_BYTES] = [500, 1_000_000]

/** The measurement begins after `skipped` messages, and ends after `most` more, or after `windowMs`. */
type Round = Readonly<Record<'lanes' | 'ms' | 'skipped' | 'most' | 'windowMs', number>>
type Reading = Readonly<Record<'handled' | 'at' | 'cpuUs' | 'busyMs', number>>

let client: Client
let added = 0
/** The handlers that are waiting, and the time of all handlers until `since`. */
const busy = { lanes: 0, ms: 0, since: 0 }

function changeBusyLanes(by: number): void {
  const now = performance.now()
  Object.assign(busy, { lanes: busy.lanes + by, ms: busy.ms + busy.lanes * (now - busy.since), since: now })
}

function readingOf(handled: number): Reading {
  const { user, system } = process.cpuUsage()
  changeBusyLanes(0)
  return { handled, at: performance.timeOrigin + busy.since, cpuUs: user + system, busyMs: busy.ms }
}

const verbs = {
  async open(entrant: Entrant, target: string, queue: string): Promise<void> {
    client = await openClient(entrant, target, queue)
  },

  /** With 0 `bytes`, the payload is the small one of all benches. */
  async fill(count: number, keys: number, bytes: number): Promise<{ first: Reading; last: Reading }> {
    const payload = bytes > 0 ? documentOf(bytes) : PAYLOAD
    const batch = Math.min(BATCH, Math.ceil(BATCH_BYTES / bytes))
    const nextKey = (): string => `tenant-${added++ % keys}`
    const first = readingOf(0)
    for (let left = count; left > 0; left -= batch)
      await client.add(Array.from({ length: Math.min(left, batch) }, nextKey), payload)
    return { first, last: readingOf(count) }
  },

  async work({
    lanes,
    ms,
    skipped,
    most,
    windowMs,
  }: Round): Promise<{ first: Reading; last: Reading; handled: number }> {
    const stop = new AbortController()
    let [handled, endsAt] = [0, Number.POSITIVE_INFINITY]
    let first: Reading | undefined
    let last: Reading | undefined
    async function handle(): Promise<void> {
      handled += 1
      if (handled === skipped) [first, endsAt] = [readingOf(handled), Date.now() + windowMs]
      else if (!last && (handled >= skipped + most || Date.now() >= endsAt)) {
        last = readingOf(handled)
        stop.abort()
      }
      if (ms === 0) return
      changeBusyLanes(1)
      await new Promise((resolve) => setTimeout(resolve, ms))
      changeBusyLanes(-1)
    }
    await client.consume(lanes, handle, stop.signal)
    if (!first || !last) throw new Error('the worker has ended before the measurement')
    return { first, last, handled }
  },
}

export type Verbs = typeof verbs

serve(verbs)
