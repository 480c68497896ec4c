/**
 * The calls of one process on one queue, one at a time. Finds out what became of a call whose answer got lost.
 */
import { REAL_CLOCK, sleep } from '../../../contract/clock.js'
import { BackendError, BackendUnavailableError, TokenExpiredError } from '../../../contract/errors.js'
import { newSecret } from '../../../contract/secret.js'
import type { Database } from '../connection/database.js'
import type { Session } from '../connection/session.js'
import { type Fields, type MessageRow, toText } from '../copy/rows.js'
import { parseSnapshots, type Snapshots, type Wants } from '../copy/snapshot.js'
import { RECEIPT_MS } from '../sql/clean-up.js'

/** The argument of `store` in `sql/store.ts`. An exact call has the field `now`. */
export interface Call extends Fields {
  readonly changes: readonly Fields[]
}

interface Reply {
  /** The queues whose inbox the server has taken over, each with the ids of the acks there. */
  readonly taken?: Readonly<Record<string, readonly string[]>>
}

export interface Conflict extends Reply {
  /** `'stale'`: a remembered row has changed, and a quick call may work after a read. `'state'`: only an exact call helps. */
  readonly conflict: 'stale' | 'state'
  readonly pinned?: readonly string[] | null
}

export interface StoredQueue {
  /** `null` if the call has not changed the queue. */
  readonly version?: number | null
  readonly wasHeldBack?: boolean
  readonly hasWoken?: boolean
  readonly isClaimable?: boolean
  readonly isWatched?: boolean
}

/** The reply to an exact call has only the first two fields. A reply that was found again lacks some, too. */
export interface Stored extends Reply {
  readonly now: number
  readonly queues: readonly StoredQueue[]
  readonly claims?: readonly MessageRow[] | null
  readonly records?: readonly MessageRow[] | null
  /** The server has sent all notices that new messages and delays need. The schema of 0.4.0 sends none. */
  readonly hasNotified?: boolean
  readonly moved?: number
  readonly missed?: number | null
  readonly isHeldBack?: boolean
  readonly nextDueAt?: number | null
}

const RETRY_MS = 200

export class Calls {
  readonly #writer = newSecret()
  #count = 0
  /** A version of the queue that is on the server's disk. */
  #flushed = 0

  /** `onOutage` gets each error while the fate of a call is unknown. */
  constructor(
    readonly queue: string,
    readonly database: Database,
    readonly onOutage: (error: Error) => void,
  ) {}

  async load(wanted: ReadonlyMap<string, Wants>): Promise<Snapshots> {
    const list = listOf(wanted, (queue) => (queue === this.queue ? this.#flushed : 0))
    const snapshots = parseSnapshots(await this.database.select('load($1)', [list]), wanted)
    this.#flushed = snapshots.get(this.queue)?.state.version ?? 0
    return snapshots
  }

  store(call: Call): Promise<Stored | Conflict> {
    return this.#once((sign) => this.database.use(async (session) => JSON.parse(await session.store(sign(call)))))
  }

  /**
   * Locks the queues for a transaction. `plan` reads them, and returns the call to store. Fulfils with `undefined` if there is none.
   *
   * `isLong` allows the call minutes instead of seconds.
   */
  storeLocked(
    plan: (load: Calls['load']) => Promise<{ readonly call: Call; readonly isLong: boolean } | undefined>,
  ): Promise<Stored | Conflict | undefined> {
    return this.#once((sign) =>
      this.database.transaction(async (session: Session) => {
        const planned = await plan(async (wanted) =>
          parseSnapshots(await session.selectLocked('lock_and_load', listOf(wanted)), wanted),
        )
        if (!planned) return undefined
        const [answer] = await session.selectLocked('store_exact', sign(planned.call), planned.isLong)
        return JSON.parse(answer as string)
      }),
    )
  }

  /** Rejects with `BackendUnavailableError` only if the call is not stored, and never will be. So the engine may repeat its steps. */
  async #once<R extends Stored | Conflict | undefined>(
    send: (sign: (call: Call) => string) => Promise<R>,
  ): Promise<R | Stored> {
    let receipt: string | undefined
    const sign = ({ changes: [own, ...others], ...call }: Call): string => {
      receipt = `${this.#writer}.${++this.#count}`
      const answered = this.database.receipts.get(this.queue)
      return JSON.stringify({ ...call, receipt, changes: [{ ...own, answered }, ...others] })
    }
    const reply = await send(sign).catch(async (error: unknown) => {
      const found = receipt && (await this.#find(receipt, error))
      if (found) return found
      throw error
    })
    const version = reply && 'queues' in reply && reply.queues[0]?.version
    if (version) {
      this.database.receipts.set(this.queue, version)
      this.#flushed = version
    }
    return reply
  }

  async #find(receipt: string, failure: unknown): Promise<Stored | null> {
    const sent = JSON.stringify({ queue: toText(this.queue), receipt })
    const forgottenAt = Date.now() + RECEIPT_MS / 2
    while (Date.now() < forgottenAt) {
      try {
        const [answer] = await this.database.transaction((session) => session.selectLocked('find_receipt', sent))
        return JSON.parse(answer as string)
      } catch (error) {
        // If the call's answer got lost, a refused search must not pass for a refusal of the call.
        const isInDoubt = error instanceof BackendError && failure instanceof BackendUnavailableError
        if (!(isInDoubt || error instanceof BackendUnavailableError) || this.database.isClosed) throw error
        this.onOutage(error)
        await sleep(REAL_CLOCK, RETRY_MS, { unref: true })
      }
    }
    throw new TokenExpiredError('PostgreSQL was away for so long that it no longer knows whether it has stored a call')
  }
}

function listOf(wanted: ReadonlyMap<string, Wants>, flushedOf?: (queue: string) => number): string {
  return JSON.stringify(
    [...wanted].map(([queue, wants]) => ({ queue: toText(queue), flushed: flushedOf?.(queue), ...wants.toFields() })),
  )
}
