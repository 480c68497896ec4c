/**
 * The part of a worker that offers places to queued runs. The store decides which ticket is next: see `turns.ts`.
 *
 * A worker offers only as many places as it has room for. Otherwise a whole backlog would begin at once. While runs wait for its
 * lanes, the worker looks at one ticket for each of their turns, so that a queued run of another key gets its turn among them.
 */

import { abortable } from 'abort-controller-x'
import { json } from '../contract/codecs/codec.ts'
import type { Paged, StoredMessage } from '../contract/driver/driver.ts'
import { ClosedError } from '../contract/errors/errors.ts'
import { NOTHING_RELEASED, type Released } from '../contract/monitoring/events.ts'
import { isPlaceOfRun } from '../contract/reserved/names.ts'
import { sleep, waitAtMost } from '../contract/runtime/clock.ts'
import { receiveOne } from '../engine/source/receive.ts'
import type { Member } from '../engine/store/hints.ts'
import { SETTLE_BOUND_MS } from '../engine/store/settlements.ts'
import { outcomeOf } from '../queue/outcome.ts'
import { OutcomeWatch } from '../queue/outcome-watch.ts'
import type { ClosureLanes } from './closures/lanes.ts'
import { commit } from './records.ts'
import type { Host } from './stored/host.ts'
import type { RunRecord } from './stored/record.ts'
import { offerMessage } from './turns.ts'

const MAX_OPEN_OFFERS = 4
/** Each offer that lapses counts as an attempt. A ticket begins anew long before it would become a dead letter. */
const MAX_LAPSES = 100
const RETRY_MS = 1_000
/** How often a stopping worker looks whether an activation is still at work on its offer. */
const WITHDRAW_POLL_MS = 20
const MAX_CHECK_MS = 3_600_000
/** A record may have a megabyte. */
const PLACES_PER_PAGE = 25

export class RunAdmission implements Member {
  readonly host: Host
  readonly lanes: ClosureLanes
  readonly #stopping = new AbortController()
  /** Ends the storing and the withdrawal of an offer. Both go on during a stop, because the place would otherwise stay taken for a lease. */
  readonly #calls = new AbortController()
  readonly #offers = new Set<Promise<unknown>>()
  readonly #watch: OutcomeWatch<unknown>
  readonly #ended: Promise<unknown>
  /** The turn of the lanes in which the worker has last put a ticket back. */
  #refusedInTurn = -1

  constructor(host: Host, lanes: ClosureLanes) {
    this.host = host
    this.lanes = lanes
    this.#watch = new OutcomeWatch(host.records.queue)
    this.#ended = this.#run().catch((error) => this.#warn(error))
  }

  async stop(): Promise<Released> {
    this.#stopping.abort()
    const ended = this.#ended.then(() => Promise.all(this.#offers))
    await waitAtMost(this.host.records.queue.clock, SETTLE_BOUND_MS, ended)
    this.#calls.abort()
    return NOTHING_RELEASED
  }

  async #run(): Promise<void> {
    const { records, turns, checkMs } = this.host
    const { signal } = this.#stopping
    // The consumer of the activations makes the same call, and reports its errors.
    while (!records.queue.isReady)
      await records.queue.ready(signal).catch(() => sleep(records.queue.clock, RETRY_MS, { signal }))
    if (!turns.isOn) await abortable(signal, turns.whenWanted)
    let pauseMs = checkMs / 2
    const check = async () => {
      pauseMs = (await this.#checkPlaces()) ? checkMs : Math.min(2 * pauseMs, Math.max(checkMs, MAX_CHECK_MS))
      await sleep(records.queue.clock, pauseMs, { signal })
    }
    await Promise.allSettled([this.#repeat(() => this.#offerNext()), this.#repeat(check)])
  }

  /** Rejects when the worker stops. */
  async #repeat(work: () => Promise<void>): Promise<never> {
    const { records, turns } = this.host
    const { signal } = this.#stopping
    for (;;) {
      try {
        await turns.open(signal)
        await work()
      } catch (error) {
        this.#warn(error)
        await sleep(records.queue.clock, RETRY_MS, { signal })
      }
    }
  }

  async #offerNext(): Promise<void> {
    const { records, turns } = this.host
    const { signal } = this.#stopping
    while (!this.#wantsTicket) await abortable(signal, Promise.race([this.lanes.whenChanged(), ...this.#offers]))
    const delivery = await receiveOne(turns.queue, { signal, take: false, leavesProcess: true })
    if (!delivery) return
    const { id, bytes, priority, key, token, fence, leaseMs } = delivery.held.claim
    if (delivery.attempt > MAX_LAPSES) {
      const message = { id, bytes, priority, delayMs: 0, ...(key !== undefined && { key }) }
      await commit(delivery, async () => [{ queue: turns.queue.name, message }])
      return
    }
    // From here on, a renewal or a release by this worker could take the place away from a run that has begun.
    delivery.held.handOver()
    const { spare, waiting, options } = this.lanes
    if (
      spare <= 0 &&
      !this.host.resumesFirst &&
      !waiting.admits({ key, priority: priority - 1 }, options.concurrency)
    ) {
      this.#refusedInTurn = waiting.turns
      return turns.release(id, token, this.#calls.signal)
    }
    const run = delivery.payload as string
    const message = offerMessage(run, { ticket: id, token }, fence)
    const offer: Promise<unknown> = records
      .insert(message, { signal: this.#calls.signal })
      .then(() => outcomeOf(this.#watch, message.id, { signal, timeoutMs: leaseMs }))
      .catch((error) => (signal.aborted ? this.#withdraw(run, message.id, id, token) : Promise.reject(error)))
      .catch((error) => this.#warn(error))
      .finally(() => this.#offers.delete(offer))
    this.#offers.add(offer)
  }

  get #wantsTicket(): boolean {
    const { spare, waiting, options } = this.lanes
    if (spare > 0) return this.#offers.size < Math.min(MAX_OPEN_OFFERS, spare)
    if (this.host.resumesFirst) return false
    const isNewTurn = waiting.size > 0 && waiting.turns !== this.#refusedInTurn
    return isNewTurn && this.#offers.size === 0 && waiting.hasRoomForNewcomer(options.concurrency)
  }

  /** Takes an open offer back at a stop. Its ticket would otherwise stay claimed for a lease, although no worker may run. */
  async #withdraw(run: string, offer: string, ticket: string, token: string): Promise<void> {
    const { records, turns } = this.host
    const { signal } = this.#calls
    for (;;) {
      const { state } = await records.queue.request((driver) => driver.explain(offer), { signal })
      if (state === 'unknown') break
      if (state === 'claimed') await sleep(records.queue.clock, WITHDRAW_POLL_MS, { signal })
      else if ((await records.queue.request((driver, call) => driver.cancel(offer, call), { signal })) !== 'cancelling')
        break
    }
    // Without the offer no activation can give the run this place, so the record has the last word.
    const [record] = await records.read<RunRecord>([run], signal)
    if (record?.turn?.ticket !== ticket || !record.turn.hasPlace) await turns.release(ticket, token, signal)
  }

  /** A worker of version 0.4.0 ends a run without freeing its place. Fulfils with whether a place may have been left so. */
  async #checkPlaces(): Promise<boolean> {
    const { records, turns } = this.host
    const { signal } = this.#stopping
    let isAnyLeft = false
    let after: string | undefined
    do {
      const page = { limit: PLACES_PER_PAGE, ...(after !== undefined && { after }) }
      const found: Paged<StoredMessage> = await turns.queue.request((driver) => driver.list('claimed', page), {
        signal,
      })
      const places = found.items.filter(isHeld)
      const runs = places.map(({ bytes }) => json<string>().decode(bytes))
      for (const [at, record] of (await records.read<RunRecord>(runs, signal)).entries()) {
        const { id: ticket } = places[at] as StoredMessage
        if (record?.turn?.ticket === ticket && record.turn.hasPlace && !record.end) continue
        await records.insert(offerMessage(runs[at] as string, { ticket }), { signal })
        isAnyLeft = true
      }
      after = found.next
    } while (after !== undefined)
    return isAnyLeft
  }

  #warn(error: unknown): void {
    if (this.#stopping.signal.aborted || error instanceof ClosedError) return
    this.host.records.queue.warnings.warn('turns-failed', { error })
  }
}

function isHeld({ claimedAt = 0, leaseExpiresAt = 0 }: StoredMessage): boolean {
  return isPlaceOfRun(leaseExpiresAt - claimedAt)
}
