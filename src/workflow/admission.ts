/**
 * Lets workflow runs begin that are waiting because of a concurrency or rate limit. `worker.ts` starts one
 * `RunAdmission` for each worker.
 *
 * Each such run has a message, its *ticket*, in a second queue that enforces the limits (see `turns.ts`). A claim on
 * that ticket counts as one concurrency slot. The worker claims the next ticket, and sends the run a message (an
 * *offer*) that lets the run take over the claim.
 *
 * A worker sends offers only while it can run more `run.do` callbacks, because otherwise a whole backlog would begin at
 * once. A full worker makes one exception: whenever it resumes a run that was waiting for its capacity, it also
 * considers one ticket. That way, runs that have begun cannot starve the queued runs of other keys. The exception does
 * not apply if the `afterWaiting` option gives resumed runs precedence over new runs.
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
/**
 * A queued run's ticket (its message in the queue that enforces the limits) uses up an attempt each time that a worker
 * claims it and the run does not take over the claim. After this many attempts, the ticket is replaced by a fresh one,
 * long before it would become a dead letter.
 */
const MAX_LAPSES = 100
const RETRY_MS = 1_000
/**
 * How often a worker that is shutting down checks whether a run is still processing the message that offered it a
 * concurrency slot.
 */
const WITHDRAW_POLL_MS = 20
const MAX_CHECK_MS = 3_600_000
/** The page size of `#checkPlaces`. It is small because each run's record can be as large as a megabyte. */
const PLACES_PER_PAGE = 25

export class RunAdmission implements Member {
  readonly host: Host
  readonly lanes: ClosureLanes
  readonly #stopping = new AbortController()
  /**
   * Aborts the store calls that offer a concurrency slot to a run, or take the offer back. It is separate from
   * `#stopping`, because these calls must continue during a shutdown. Otherwise the offered slot would stay taken until
   * its lease expires.
   */
  readonly #calls = new AbortController()
  readonly #offers = new Set<Promise<unknown>>()
  readonly #watch: OutcomeWatch<unknown>
  readonly #ended: Promise<unknown>
  /**
   * How many waiting runs this worker had resumed (`waiting.turns`) when it last declined to admit a queued run. The
   * worker considers no further queued run until it resumes another waiting run, or has free capacity.
   */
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
    // Errors are ignored here, because the worker's main consumer also calls `ready()`, and reports them.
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

  /**
   * Calls `work` in an endless loop, with a warning and a delay after each error. Rejects when the worker shuts down.
   */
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
    // This claim becomes the run's concurrency slot, so stop renewing it, and never release it automatically. Either
    // could take the slot away from a run that has begun.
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

  /**
   * At shutdown, takes back the offer of a concurrency slot that the run has not processed yet. There may be no worker
   * left to process the offer, and the slot would then stay taken until its lease expires.
   */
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
    // The offer message is gone, so the run can no longer accept this slot. The run's stored state therefore shows
    // reliably whether the run has accepted it.
    const [record] = await records.read<RunRecord>([run], signal)
    if (record?.turn?.ticket !== ticket || !record.turn.hasPlace) await turns.release(ticket, token, signal)
  }

  /**
   * Looks for concurrency slots that are held although their run no longer uses them, and sends each such run a message
   * that makes it free the slot. A worker of version 0.4.0 ends a run without freeing its slot. Resolves to whether it
   * found such a slot.
   */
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
