/** The world outside, on which closures and messages have their effects. */
import { AsyncLocalStorage } from 'node:async_hooks'
import { sleep } from '../../workload/actor.ts'
import type { Job, Journal } from './journal.ts'

/** Each error that a program asks for has these words. */
export const PLANNED = 'a planned failure'

export interface Result {
  readonly place: string
  readonly life?: string | undefined
  readonly isOdd: boolean
}

interface Attempt {
  readonly id: string
  readonly attempt: number
  readonly signal: AbortSignal
}

interface Caller {
  /** The tenant that the work must find in its async context. */
  readonly tenant?: string | undefined
  /** Only a caller that discards the result after an abort gets half a result. */
  readonly discards: boolean
  /** Ends the step for a failure that no further attempt can mend. */
  giveUp(reason: string): Promise<unknown>
}

const RETRIES_NEEDED = { 'at first': 0, 'until a retry': 1, 'until two retries': 2, always: Number.POSITIVE_INFINITY }

export class Service {
  readonly journal: Journal
  readonly tenants = new AsyncLocalStorage<string>()
  readonly #repairs = new Map<string, number>()

  constructor(journal: Journal) {
    this.journal = journal
  }

  /** The operator calls this before each retry of a run. */
  repair(run: string): void {
    this.#repairs.set(run, this.#repairsFor(run) + 1)
  }

  expectTenant(place: string, expected?: string): void {
    const found = this.tenants.getStore()
    if (found !== expected) this.journal.break('code runs in its own async context', `${place} ran as ${found}`)
  }

  async perform(job: Job, context: Attempt, { tenant, discards, giveUp }: Caller): Promise<Result> {
    const { id, attempt } = context
    const { ms, fails, atAbort, hasTenant } = job.work
    const { place } = job
    this.journal.note({ type: 'attempted', ...job, id, attempt })
    this.expectTenant(place, tenant)
    if (hasTenant) this.tenants.enterWith(`the leftover of ${place}`)
    if (ms) await (atAbort ? Promise.race([sleep(ms), aborted(context.signal)]) : sleep(ms))
    if (atAbort === 'throws' || (atAbort && !discards)) context.signal.throwIfAborted()
    if (atAbort && context.signal.aborted) return { place: `half of ${place}`, isOdd: false }
    const reason = `${PLANNED} at <${place}>`
    const isDown = this.#repairsFor(place) < retriesNeeded(job)
    if (isDown) await giveUp(reason)
    if (isDown || (fails === 'at first' && attempt === 1)) throw new Error(reason)
    this.journal.note({ type: 'succeeded', ...job, id })
    return { place, life: job.lives[0], isOdd: Buffer.from(place).reduce((sum, byte) => sum + byte) % 2 === 1 }
  }

  #repairsFor(place: string): number {
    return this.#repairs.get(place.split('/')[0] as string) ?? 0
  }
}

function retriesNeeded({ place, work: { fails, rounds } }: Job): number {
  const round = /\.(\d+)/.exec(place)?.[1]
  if (!fails || (rounds === 'first' && round === '2') || (rounds === 'second' && round === '1')) return 0
  return RETRIES_NEEDED[fails] + Number(rounds === 'in turn' && round === '2')
}

/** The place of the job whose planned failure has led to this reason. */
export function placeIn(reason: string): string | undefined {
  return /<(.+?)>/.exec(reason)?.[1]
}

function aborted(signal: AbortSignal): Promise<unknown> {
  return new Promise((resolve) => signal.addEventListener('abort', resolve))
}
