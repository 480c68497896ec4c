/** The API and the database of a service, one of which has the trouble. */
import { RetryAfter } from 'millrace'
import type { Row } from '../../workload/readme-programs.ts'
import { CONNECT_MS, errorOf, wait } from '../fleet/failures.ts'
import { note } from '../record.ts'
import { SECOND } from '../units.ts'
import { world } from '../world.ts'
import type { Ledger, Message } from './ledger.ts'
import { QUOTA_MS, type Target, type Trouble, upAt } from './service.ts'

const SAVE_MS = 20

export class Targets {
  readonly ledger: Ledger
  readonly #effects = new Set<string>()
  #inFlight = 0
  #quota = { used: 0, untilMs: 0 }

  constructor(ledger: Ledger) {
    this.ledger = ledger
  }

  async call(target: Target, { of, index }: Row<number>, signal: AbortSignal): Promise<void> {
    signal.throwIfAborted()
    const { ledger } = this
    const { trouble } = ledger.service
    const message = ledger.messages[of]
    const how = this.#fateOf(target, message, index)
    const fails = how !== undefined && how !== 'slows'
    note(() => `${target} ${of}.${index} ${how ?? 'succeeds'}`)
    ledger.count('calls', message)
    // Half of the calls that time out take effect.
    if (!fails || (how === 'hangs' && message.random.chance(0.5))) {
      const effect = `${target} ${of} ${index}`
      if (this.#effects.has(effect)) ledger.count('repeats', message)
      this.#effects.add(effect)
    }
    if (fails) return this.#fail(how, target, signal)
    const load = Number(target === trouble.target && message.isExposed)
    this.#inFlight += load
    const ms = (target === 'api' ? message.callMs : SAVE_MS) * (how ? this.#inFlight / Number(trouble.capacity) : 1)
    await wait(Math.ceil(ms), signal).finally(() => (this.#inFlight -= load))
  }

  #fateOf(target: Target, { isBad, isExposed, random }: Message, row: number): Trouble['how'] | undefined {
    const { trouble, noise } = this.ledger.service
    const { how, fromMs, untilMs, deadShare, chance = 0, capacity = Infinity, quota = Infinity } = trouble
    const now = world.elapsedMs
    if (isBad && target === 'api' && (row === 0 || deadShare)) return how
    if (target !== trouble.target) return undefined
    if (random.chance(noise)) return 500
    if (!isExposed || now < fromMs || now >= untilMs) return undefined
    if (upAt(trouble, now) > now || random.chance(chance) || this.#inFlight >= capacity) return how
    if (this.#quota.untilMs <= now) this.#quota = { used: 0, untilMs: now - (now % QUOTA_MS) + QUOTA_MS }
    return ++this.#quota.used > quota ? how : undefined
  }

  async #fail(how: Exclude<Trouble['how'], 'slows'>, target: Target, signal: AbortSignal): Promise<never> {
    const { errorMs } = this.ledger.service
    await wait(how === 'hangs' ? Infinity : how === 500 || how === 502 ? errorMs : CONNECT_MS, signal)
    if (how === 429) throw new RetryAfter(Math.max(SECOND, this.#quota.untilMs - world.elapsedMs))
    throw how === 'plain 429' ? new Error('too many requests', { cause: { status: 429 } }) : errorOf(how, target)
  }
}
