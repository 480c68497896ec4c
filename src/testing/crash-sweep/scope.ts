/**
 * Knows whose code is running, and gives the code under test a `Date` and a `Math.random` that are the same in each play of a case.
 *
 * The globals are replaced only while a case plays. Even then, code outside a scope gets the real values.
 */
import { AsyncLocalStorage, createHook } from 'node:async_hooks'
import { hash } from 'node:crypto'
import { useVirtualDate } from '../virtual-date.ts'
import type { Attempt } from './attempt.ts'

export interface Scope {
  readonly now: () => number
  readonly random: () => number
  /** Present in a closure, and in the handler of a task. */
  readonly attempt?: Attempt
  /** Present in the function of a workflow. */
  readonly isFunction?: true
}

export const scopes = new AsyncLocalStorage<Scope>()

/** Node's types of the async resources for which virtual time does not wait. */
const REAL_WAITS = /^(Timeout|FSREQ|TCP|GETADDRINFO|HTTP|PROCESS|WORKER|ZLIB|SCRYPT|PBKDF2)/

/** Replaces the globals, until the returned function is called. */
export function enableScopes(): () => void {
  const [RealDate, realRandom] = [Date, Math.random]
  const restoreDate = useVirtualDate(() => scopes.getStore()?.now() ?? RealDate.now())
  Math.random = () => scopes.getStore()?.random() ?? realRandom()
  const hook = createHook({
    init(_id, type, _trigger, resource) {
      if (type !== 'PROMISE' && REAL_WAITS.test(type)) scopes.getStore()?.attempt?.onRealWait(type, resource)
    },
  }).enable()
  return () => {
    hook.disable()
    // Otherwise each promise of the later tests would pay for the storage.
    scopes.disable()
    Math.random = realRandom
    restoreDate()
  }
}

export function seededRandom(seed: string): () => number {
  let draws = 0
  return () => hash('sha256', `${seed} ${draws++}`, 'buffer').readUIntBE(0, 6) / 2 ** 48
}

/** 400 days, 13 hours, 31 minutes and a little, so that each field of a date changes. */
const REPLAY_DELAY_MS = ((400 * 24 + 13) * 60 + 31) * 60_000 + 7_001
const ALMOST_ZERO = 2 ** -20

/**
 * The scope of one call of a function. A sound function reads neither the clock nor a random number, so a successor gets values
 * that differ as far as possible. The first number is at the edge, so that even a rare branch differs.
 */
export function functionScope(now: () => number, isSuccessor: boolean): Scope {
  const seeded = seededRandom('function')
  let draws = 0
  const random = (): number => (draws++ === 0 ? ALMOST_ZERO : seeded())
  return isSuccessor
    ? { isFunction: true, now: () => now() + REPLAY_DELAY_MS, random: () => 1 - random() }
    : { isFunction: true, now, random }
}
