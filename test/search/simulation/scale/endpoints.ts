/** The endpoints of all tenants. */

import type { Random } from '../../../support/random.ts'
import type { Row } from '../../workload/readme-programs.ts'
import { CONNECT_MS, errorOf, NETWORK_CODES, type Symptom, wait } from '../fleet/failures.ts'
import { SECOND } from '../units.ts'
import { world } from '../world.ts'
import { idIn, type Ledger, type Message } from './ledger.ts'
import { CALL_MS, isActive, mayHaveEffect } from './load.ts'

const RESTART_MS = 5 * SECOND

export class Endpoints {
  readonly ledger: Ledger
  readonly random: Random
  #inFlight = 0
  #fallenUntilMs = 0

  constructor(ledger: Ledger, random: Random) {
    this.ledger = ledger
    this.random = random
  }

  get hasFallen(): boolean {
    return world.elapsedMs < this.#fallenUntilMs
  }

  async call({ of, index }: Row<string>, signal: AbortSignal, isFirstWorker: boolean): Promise<void> {
    signal.throwIfAborted()
    const { ledger } = this
    const message = ledger.messages[idIn(of)]
    const startMs = world.elapsedMs
    message.lastCallMs = startMs
    const how = this.#symptomOf(message, index, isFirstWorker) ?? (await this.#serve(signal))
    if (!how) return
    ledger.costs.failed += 1
    message.failedCalls += 1
    if (mayHaveEffect(how)) message.effects[index] += 1
    try {
      await wait(how === 'hangs' ? Infinity : how in NETWORK_CODES ? CONNECT_MS : this.#drawCallMs(), signal)
    } finally {
      ledger.costs.failingMs += world.elapsedMs - startMs
    }
    throw errorOf(how, message.key)
  }

  #symptomOf(message: Message, row: number, isFirstWorker: boolean): Symptom | undefined {
    return this.ledger.load.troubles.find((trouble) => {
      const isOwn = trouble === message.trouble
      const hits = { all: true, worker: isFirstWorker, tenants: isOwn, messages: isOwn && row === 0 }
      return hits[trouble.of] && isActive(trouble, world.elapsedMs)
    })?.how
  }

  /** When the service falls, its calls in flight fail too. */
  async #serve(signal: AbortSignal): Promise<Symptom | undefined> {
    if (this.hasFallen) return 'refuses'
    if (++this.#inFlight > (this.ledger.load.bears ?? Infinity)) this.#fallenUntilMs = world.elapsedMs + RESTART_MS
    await wait(this.#drawCallMs(), signal).finally(() => this.#inFlight--)
    return this.hasFallen ? 503 : undefined
  }

  #drawCallMs(): number {
    return Math.ceil((this.ledger.load.callMs ?? CALL_MS) * (0.5 + this.random.next()))
  }
}
