import { type Backend, ClosedError, type Failure, Queue, type QueueOptions } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { marbles } from 'millrace/testing'
import { type ScheduleEvent, Schedules } from 'millrace/workflow'
import { firstValueFrom, timer } from 'rxjs'

export const MINUTE = 60_000
export const HOUR = 60 * MINUTE
export const DAY = 24 * HOUR
/** A Friday, at midnight. */
export const START = Date.parse('2027-01-01T00:00Z')

/** One application: its schedules, a queue for them, and all that its workers report. */
export class World {
  readonly backend: Backend
  readonly schedules: Schedules
  readonly queue: Queue<unknown>
  readonly events: ScheduleEvent[] = []
  readonly failures: Failure[] = []
  readonly warnings: string[] = []

  constructor(backend: Backend, { leaseMs = 30_000, ...options }: Partial<QueueOptions<unknown>> = {}) {
    this.backend = backend
    this.schedules = new Schedules('shop', {
      backend,
      leaseMs,
      onWarning: ({ message }) => this.warnings.push(message),
    })
    this.schedules.events.subscribe((event) => this.events.push(event))
    this.queue = new Queue('reports', { backend, ...options })
  }

  /** Starts a worker. Returns the function that stops it. */
  work(): () => Promise<unknown> {
    const stop = new AbortController()
    const working = this.schedules.work({ signal: stop.signal, onFailure: (failure) => this.failures.push(failure) })
    working.catch(ignoreClose)
    return () => {
      stop.abort()
      return working
    }
  }

  get skipped() {
    return this.events.filter((event) => event.type === 'skipped')
  }

  /** Takes the messages that are ready. The queue forgets their ids, so it does not hide a slot that comes twice. */
  async take(queue = this.queue) {
    const messages: { id: string; payload: unknown; enqueuedAt: number; slotAt: number }[] = []
    for await (const { id, payload, headers, enqueuedAt } of queue.peek())
      messages.push({ id, payload, enqueuedAt, slotAt: Number(headers['millrace-slot']) })
    for (const { id } of messages) await queue.cancel(id)
    return messages
  }

  /** As `take`. Returns the slots, in hours since `START`. */
  async takeHours(queue = this.queue): Promise<number[]> {
    return (await this.take(queue)).map(({ slotAt }) => (slotAt - START) / HOUR)
  }

  /** Stores bytes under the id of a record, as a broken program might. */
  async overwrite(id: string, text: string): Promise<void> {
    const driver = this.backend.open('@schedules/shop', { close: async () => {} })
    const message = { id, bytes: Buffer.from(text), priority: 0, delayMs: id.startsWith('timer/') ? 0 : 400 * DAY }
    await driver.enqueue([{ ...message, ifExists: 'replace' }], { session: crypto.randomUUID(), seq: 1, floor: 1 })
    await driver.close()
  }
}

export function ignoreClose(error: unknown): void {
  if (!(error instanceof ClosedError)) throw error
}

export function wait(ms: number): Promise<unknown> {
  return firstValueFrom(timer(ms))
}

/** Runs a test on a new store in virtual time. */
export function inVirtualTime(test: (world: World) => Promise<void>, startAt = START): Promise<void> {
  const run = async () => {
    const backend = memoryBackend()
    await test(new World(backend))
    await backend.close()
  }
  return marbles(run, { startAt, maxFrames: 4_000 * DAY })
}

export function range(count: number, first = 1): number[] {
  return Array.from({ length: count }, (_, index) => first + index)
}
