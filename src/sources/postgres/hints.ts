/**
 * Sends the changes of this process to its own consumers, and by `NOTIFY` to those of other processes.
 *
 * Notices go after the commit and together, because a commit that notifies takes a lock of the whole server. The slow poll of the
 * consumers covers a lost notice.
 */
import { defer, finalize, type Observable } from 'rxjs'
import { inBackground } from '../../contract/background.js'
import { REAL_CLOCK, type Timer } from '../../contract/clock.js'
import type { Hint } from '../../contract/driver.js'
import { isRequest } from '../../contract/names.js'
import { newSecret } from '../../contract/secret.js'
import { HintBoard } from '../backend/hint-board.js'
import { type Changes, hasChanges, noChanges } from '../lifecycle/changes.js'
import { NEVER } from '../lifecycle/message.js'
import type { Database } from './connection/database.js'
import { ignore } from './connection/errors.js'
import { Listener } from './connection/listener.js'

interface Notice extends Partial<Omit<Changes, 'dueAt'>> {
  readonly queue: string
  readonly writer?: string
  readonly dueMs?: number | undefined
}

const NOTICES_APART_MS = 20
/** The slow poll of each consumer comes before a longer delay ends, so that delay needs no notice. */
const FAR_MS = 6 * 3_600_000
/** The listener outlasts its last subscriber for so long. Otherwise each `receive()` of a loop would cost the server a new process. */
const LINGER_MS = 10_000
const MAX_NOTICE_BYTES = 7_999
const NOTIFY = `SELECT count(pg_notify($1, notice)), set_config('synchronous_commit', 'off', true)
  FROM json_array_elements_text($2) notice`

export function readyNotice(queue: string): string {
  return JSON.stringify({ queue, isReady: true } satisfies Notice)
}

export class PostgresHints {
  readonly #writer = newSecret()
  readonly #boards = new Map<string, HintBoard>()
  /** `dueAt` is an instant of this process's clock here. */
  readonly #unsent = new Map<string, Changes>()
  #sending: Promise<void> | undefined
  #pause: Timer | undefined
  #listener: Listener | undefined
  #linger: Timer | undefined
  #subscribers = 0

  constructor(readonly database: Database) {}

  boardOf(queue: string): HintBoard {
    if (!this.#boards.has(queue)) this.#boards.set(queue, new HintBoard())
    return this.#boards.get(queue) as HintBoard
  }

  /** Call this when the last driver of a queue has closed. */
  forget(queue: string): void {
    this.#boards.delete(queue)
  }

  /** The end of a request always has a notice. The end of any other message has one only while a process watches. */
  isWatching(queue: string): boolean {
    return [...(this.#boards.get(queue)?.watched ?? [])].some((id) => !isRequest(id))
  }

  of(queue: string): Observable<Hint> {
    return defer(() => {
      this.#subscribers += 1
      this.#linger?.stop()
      this.#listener ??= inBackground(
        () =>
          new Listener(
            this.database,
            (text) => this.#onNotice(text),
            (hint) => this.#tellAll(hint),
          ),
      )
      return this.boardOf(queue).hints.pipe(finalize(() => this.#onLeft()))
    })
  }

  publish(queue: string, changes: Changes, now: number, isWatched: boolean): void {
    this.#boards.get(queue)?.publish(changes, now)
    const ended = isWatched ? changes.ended : changes.ended.filter(isRequest)
    const dueAt = changes.dueAt - now > FAR_MS ? NEVER : changes.dueAt - now + REAL_CLOCK.now()
    if (!hasChanges({ ...changes, dueAt, ended })) return
    const sum = this.#unsent.get(queue) ?? noChanges()
    this.#unsent.set(queue, {
      isReady: sum.isReady || changes.isReady,
      dueAt: Math.min(sum.dueAt, dueAt),
      cancelled: sum.cancelled.concat(changes.cancelled),
      ended: sum.ended.concat(ended),
    })
    this.#sendSoon()
  }

  /** Sends the last notices. */
  async flush(): Promise<void> {
    await this.#sending
    this.#pause?.stop()
    if (this.#unsent.size > 0) await this.#send()
  }

  stopListening(): void {
    this.#linger?.stop()
    this.#listener?.stop()
    this.#listener = undefined
  }

  #sendSoon(): void {
    this.#sending ??= this.#send().then(() => {
      this.#pause = REAL_CLOCK.after(NOTICES_APART_MS, () => {
        this.#sending = undefined
        if (this.#unsent.size > 0) this.#sendSoon()
      })
    })
  }

  async #send(): Promise<void> {
    const { database } = this
    const sent = database.use((session) =>
      session.query(NOTIFY, [database.schemaName, JSON.stringify(this.#takeUnsent())]),
    )
    await sent.then(ignore, () => this.#unsent.clear())
  }

  #takeUnsent(): string[] {
    const texts = [...this.#unsent].flatMap(([queue, { dueAt, ...changes }]) => {
      const dueMs = dueAt === NEVER ? undefined : Math.ceil(dueAt - REAL_CLOCK.now())
      return textsOf({ queue, writer: this.#writer, dueMs, ...changes })
    })
    this.#unsent.clear()
    return texts
  }

  #onNotice(text: string): void {
    try {
      const { queue, writer, isReady = false, dueMs = NEVER, cancelled = [], ended = [] }: Notice = JSON.parse(text)
      if (writer !== this.#writer) this.#boards.get(queue)?.publish({ isReady, dueAt: dueMs, cancelled, ended }, 0)
    } catch {
      // Any client of the database can send any text to the channel.
    }
  }

  #tellAll(hint: Hint): void {
    for (const { hints } of [...this.#boards.values()]) hints.next(hint)
  }

  #onLeft(): void {
    this.#subscribers -= 1
    if (this.#subscribers > 0) return
    this.#linger = this.database.target.clock.after(LINGER_MS, () => this.stopListening(), { unref: true })
  }
}

/** Halves a notice until each part fits. The longest name of a queue fits together with the longest id. */
function textsOf(notice: Notice): string[] {
  const text = JSON.stringify(notice)
  const { cancelled = [], ended = [] } = notice
  if (Buffer.byteLength(text) <= MAX_NOTICE_BYTES) return [text]
  if (cancelled.length + ended.length <= 1) return []
  const [someCancelled, someEnded] = [Math.ceil(cancelled.length / 2), Math.floor(ended.length / 2)]
  return [
    ...textsOf({ ...notice, cancelled: cancelled.slice(0, someCancelled), ended: ended.slice(0, someEnded) }),
    ...textsOf({ ...notice, cancelled: cancelled.slice(someCancelled), ended: ended.slice(someEnded) }),
  ]
}
