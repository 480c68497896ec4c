/** The endpoints of all tenants. A call fails with the error that the README's `fetch` would throw. */
import { RetryAfter } from 'millrace'
import type { Random } from '../../../support/random.js'
import type { Row } from '../../workload/readme-programs.js'
import { world } from '../world.js'
import { idIn, type Ledger, type Message, PORT } from './ledger.js'
import { CALL_MS, isActive, mayHaveEffect, SECOND, type Symptom } from './load.js'

export const CONNECT_MS = 20
const RESTART_MS = 5 * SECOND
const NETWORK_CODES: Partial<Record<Symptom, string>> = { refuses: 'ECONNREFUSED', 'unknown host': 'ENOTFOUND' }

export class Endpoints {
  #inFlight = 0
  #fallenUntilMs = 0

  constructor(
    readonly ledger: Ledger,
    readonly random: Random,
  ) {}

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

export function wait(ms: number, signal: AbortSignal): Promise<void> {
  return new Promise((resolve, reject) => {
    const onAbort = () => reject(signal.reason)
    signal.addEventListener('abort', onAbort, { once: true })
    if (ms < Infinity) setTimeout(() => resolve(signal.removeEventListener('abort', onAbort)), ms)
  })
}

export function errorOf(how: Symptom, key: string): Error {
  const code = NETWORK_CODES[how]
  if (code)
    return new TypeError('fetch failed', {
      cause: Object.assign(new Error(`${code} ${key}.example`), { code, port: PORT }),
    })
  return how === 429 ? new RetryAfter('60') : new Error(`${key} has answered ${how}`, { cause: { status: how } })
}
