/** Records what happens to each message of a play, and sums it up for each period. */

import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import type { QueueStats } from 'millrace'
import { quantile } from '../../workload/quantile.ts'
import { LANES, ROWS, type Row } from '../../workload/readme-programs.ts'
import { PORT } from '../fleet/failures.ts'
import { SECOND } from '../units.ts'
import { world } from '../world.ts'
import type { Figures, Load, Trouble } from './load.ts'

setFlagsFromString('--expose-gc')
const collectGarbage: () => void = runInNewContext('gc')

export interface Message {
  /** The index in the ledger. */
  readonly id: number
  readonly key: string
  /** Absent for a healthy message. */
  readonly trouble: Trouble | undefined
  readonly sentMs: number
  /** For each row: the failed calls that may have had an effect. */
  readonly effects: number[]
  rowsLeft: readonly number[]
  failedCalls: number
  lastCallMs?: number
  doneMs?: number
  /** When it became a dead letter, or a row was set aside. Known at the end of the play, as is `isQueued`. */
  deadMs?: number
  isQueued?: boolean
}

const NO_COSTS = { failed: 0, failingMs: 0, writes: 0, warnings: 0 }

/** The payload of a message names its endpoint, as that of a webhook does. */
export function urlOf({ id, key }: Pick<Message, 'id' | 'key'>): string {
  return `https://${key}.example:${PORT}/${id}`
}

export function idIn(url = ''): number {
  return Number(url.slice(url.lastIndexOf('/') + 1))
}

export class Ledger {
  readonly load: Load
  readonly messages: Message[] = []
  readonly periods: (Figures & { readonly endMs: number })[] = []
  readonly crashes: string[] = []
  /** Of the current period. */
  costs = { ...NO_COSTS }

  constructor(load: Load) {
    this.load = load
  }

  get healthy(): Message[] {
    return this.messages.filter(({ trouble }) => !trouble)
  }

  /** The end of the latest period. */
  get endMs(): number {
    return this.periods.at(-1)?.endMs ?? 0
  }

  add(key: string, trouble: Trouble | undefined): Message {
    const effects = new Array<number>(ROWS[this.load.program]).fill(0)
    const counts = { effects, rowsLeft: [...effects.keys()], failedCalls: 0 }
    const message = { id: this.messages.length, key, trouble, sentMs: world.elapsedMs, ...counts }
    this.messages.push(message)
    return message
  }

  finish({ of, index }: Row<string>): void {
    const message = this.messages[idIn(of)]
    message.rowsLeft = message.rowsLeft.filter((each) => each !== index)
    if (message.rowsLeft.length === 0) message.doneMs ??= world.elapsedMs
  }

  endPeriod({ ready, delayed, claimed, dead }: QueueStats): void {
    const { healthy, endMs: startMs, load } = this
    const { failed, failingMs, writes, warnings } = this.costs
    const endMs = world.elapsedMs
    const waits = healthy.flatMap(({ sentMs, doneMs = 0 }) => (doneMs > startMs ? [(doneMs - sentMs) / SECOND] : []))
    const open = healthy.filter(({ doneMs }) => doneMs === undefined).length
    collectGarbage()
    this.periods.push({
      endMs,
      done: waits.length,
      p50: quantile(waits, 0.5),
      p99: quantile(waits, 0.99),
      open,
      failed,
      lanes: (100 * failingMs) / (endMs - startMs) / (load.workers * LANES[load.program]),
      writes,
      warnings,
      queued: ready + delayed + claimed,
      dead,
      heapMb: process.memoryUsage().heapUsed / 2 ** 20,
    })
    this.costs = { ...NO_COSTS }
  }
}
