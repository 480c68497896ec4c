/** Records what happens to each message of a play, and sums it up. */

import { Random } from '../../../support/random.ts'
import { quantile } from '../../workload/quantile.ts'
import type { Row } from '../../workload/readme-programs.ts'
import { SECOND } from '../units.ts'
import { world } from '../world.ts'
import { type Run, type Service, upAt } from './service.ts'

export interface Message {
  /** The index in the ledger, and the payload. */
  readonly id: number
  readonly tenant: number
  readonly sentMs: number
  /** How long the API takes for each row. */
  readonly callMs: number
  /** The message needs the troubled target. */
  readonly isExposed: boolean
  /** The message never succeeds. */
  readonly isBad: boolean
  /** Decides its calls, so that both plays of a service meet the same luck. */
  readonly random: Random
  readonly doneRows: Set<number>
  doneMs?: number
  isDead?: boolean
}

/** A wait is in seconds. It begins when a good message could have succeeded, and leaves out the time of one call. */
export interface Figures {
  readonly mean: number
  readonly p99: number
  /** The wait within which 95 % finish of the messages that have met no outage. */
  readonly healthy: number
  /** The time from the end of the trouble until 99 % of the earlier messages have finished. */
  readonly catchUp: number
  /** The good messages that are dead letters, or still wait at the end of the play. */
  readonly unfinished: number
  /** For 100 messages or rows: all calls, and the calls that have repeated an effect. */
  readonly calls: number
  readonly repeats: number
}

export class Ledger {
  readonly service: Service
  readonly messages: Message[] = []
  readonly costs = { calls: 0, repeats: 0 }
  readonly #random: Random

  constructor(service: Service) {
    this.service = service
    this.#random = new Random(-service.seed)
  }

  get isOver(): boolean {
    return this.#measured.every(({ isBad, isDead, doneMs }) => isBad || isDead || doneMs)
  }

  get #measured(): Message[] {
    return this.messages.filter(({ sentMs }) => sentMs < this.service.ms)
  }

  add(run?: Run): Message {
    const { seed, tenants, shareOfJobs, shareOfTenants, trouble, callMs } = this.service
    const [random, sentMs] = [this.#random.split(), world.elapsedMs]
    // A few tenants send most messages.
    const tenant = (run?.isOfOneTenant ? new Random(seed) : random).span(tenants - 1)
    const isOfKind = random.chance(shareOfJobs)
    const isAmong = (share = 0) =>
      isOfKind && share > 0 && (tenant + seed) % Math.min(tenants, Math.round(1 / share)) === 0
    const message = {
      id: this.messages.length,
      tenant,
      sentMs,
      callMs: Math.ceil(callMs * (0.5 + random.next())),
      isExposed: run !== undefined || isAmong(shareOfTenants),
      isBad: run?.isBad || (sentMs >= trouble.fromMs && isAmong(trouble.deadShare)),
      random,
      doneRows: new Set<number>(),
    }
    this.messages.push(message)
    return message
  }

  /** Plays differ in length, so the calls for a bad message count only within the measured time. */
  count(cost: keyof Ledger['costs'], { isBad, sentMs }: Message): void {
    if ((isBad ? world.elapsedMs : sentMs) < this.service.ms) this.costs[cost] += 1
  }

  finish({ of, index }: Row<number>): void {
    const message = this.messages[of]
    if (message.doneRows.add(index).size === this.service.rows) message.doneMs ??= world.elapsedMs
  }

  figures(): Figures {
    const { trouble, rows } = this.service
    const good = this.#measured.filter(({ isBad }) => !isBad)
    const alive = good.filter(({ isDead }) => !isDead)
    const couldAt = ({ sentMs, isExposed }: Message) => (isExposed ? upAt(trouble, sentMs) : sentMs)
    const waitsOf = (messages: Message[], sinceOf = couldAt) =>
      messages.map((each) => Math.max(0, (each.doneMs ?? world.elapsedMs) - each.callMs - sinceOf(each)) / SECOND)
    const healthy = alive.filter((each) => couldAt(each) === each.sentMs)
    const backlog = alive.filter(({ sentMs }) => sentMs < trouble.untilMs)
    const hundreds = (this.#measured.length * rows) / 100
    return {
      mean: waitsOf(alive).reduce((mean, wait) => mean + wait / alive.length, 0),
      p99: quantile(waitsOf(alive), 0.99),
      healthy: quantile(waitsOf(healthy), 0.95),
      catchUp: quantile(
        waitsOf(backlog, () => trouble.untilMs),
        0.99,
      ),
      unfinished: good.filter(({ doneMs }) => !doneMs).length,
      calls: this.costs.calls / hundreds,
      repeats: this.costs.repeats / hundreds,
    }
  }
}
