/**
 * Runs the `enqueue` middleware of a queue, for every way of storing a message: enqueues, forwards and transactions.
 *
 * Middleware may change only headers. So the calling code encodes its payloads as it would without middleware, and then
 * copies the middleware's headers onto the encoded messages.
 */

import type { Enqueued, Entry } from '../../contract/api/entry.ts'
import type { EnqueueCall } from '../../contract/api/middleware.ts'
import { Encoded, json } from '../../contract/codecs/codec.ts'
import type { NewMessage } from '../../contract/driver/driver.ts'
import { MiddlewareError } from '../../contract/errors/errors.ts'
import { isolate } from '../../contract/runtime/background.ts'
import { headers as headersRule } from '../../contract/validation/check-options.ts'
import { around } from '../async/around.ts'
import type { Hook, HookedQueue } from './hooks.ts'

type Entries = readonly Entry<unknown>[]
type Call = Pick<EnqueueCall, 'entries' | 'cause'>
/**
 * The innermost function of the middleware chain, which stores the messages. From the entries that the last middleware
 * has passed on, it takes only the headers. It must not throw synchronously.
 */
type Store = (passed: Entries) => Promise<Enqueued[]>

/** An encoded payload whose codec is not JSON, together with its decoded value, which middleware sees. */
export class Decoded extends Encoded {
  readonly value: unknown

  constructor(bytes: Uint8Array, value: unknown) {
    super(bytes)
    this.value = value
  }
}

class HookCall implements EnqueueCall {
  readonly entries: Entries
  readonly cause: EnqueueCall['cause']
  readonly queue: string
  readonly #target: HookedQueue

  constructor(target: HookedQueue, entries: Entries, cause: EnqueueCall['cause']) {
    this.entries = entries
    this.cause = cause
    this.queue = target.name
    this.#target = target
  }

  get ephemeral(): boolean {
    return this.#target.isEphemeral
  }

  get server(): EnqueueCall['server'] {
    return this.#target.hooks.server
  }
}

/**
 * Runs the middleware chain, with `store` as its innermost call. Resolves to the result of `store`, or rejects with the
 * error of `store` or of a middleware.
 *
 * `onThrow` is called immediately with any error that a middleware throws synchronously.
 */
export async function passEnqueue(
  queue: HookedQueue,
  { entries, cause }: Call,
  store: Store,
  onThrow?: (error: unknown) => void,
): Promise<Enqueued[]> {
  const { enqueue: hooks = [], warn } = queue.hooks
  const given = entries.map(withValue)
  const noting = <R>(action: () => R): R => {
    try {
      return action()
    } catch (error) {
      onThrow?.(error)
      throw error
    }
  }
  const pass = (index: number, passed: Entries): Promise<Enqueued[]> => {
    const hook = hooks[index]
    if (!hook) return store(passed)
    const next = (changed: Entries) => pass(index + 1, changed)
    return hook.isTrusted
      ? hook.call(new HookCall(queue, passed, cause), next)
      : isolate(() => guard(hook, passed, next))
  }
  const guard = async ({ name, call: hook }: Hook<'enqueue'>, passed: Entries, next: Store) => {
    const checked = async (changed: Entries) => {
      noting(() => checkPassed(name, given, changed))
      return next(changed)
    }
    // Pass copies, so that a middleware that mutates an entry neither affects the caller nor escapes `checkPassed`.
    const own = new HookCall(queue, passed.map(copyOf), cause)
    const { inner } = await around(name, (guarded) => noting(() => hook(own, guarded)), checked, warn)
    // Skipping `next()` must fail, or a `forward` would ack a message that was never stored.
    if (!inner) throw new MiddlewareError(`${name} ended without calling next(). To refuse messages, throw an error`)
    return inner
  }
  return await pass(0, given)
}

/**
 * Runs the `enqueue` middleware for messages that will be stored atomically with an ack, as in `delivery.forward()`.
 *
 * The ack needs the final headers first. So this resolves to the messages with their new headers as soon as the last
 * middleware calls `next()`, and rejects if a middleware refuses them. The middleware's `next()` calls resolve later,
 * when `whenStored` does.
 */
export function passAhead(
  queue: HookedQueue,
  call: Call,
  messages: NewMessage[],
  whenStored: () => Promise<readonly string[]>,
): Promise<NewMessage[]> {
  if (!queue.hooks.enqueue) return Promise.resolve(messages)
  const { promise, resolve, reject } = Promise.withResolvers<NewMessage[]>()
  let isPassed = false
  let storeError: unknown
  const store: Store = async (passed) => {
    isPassed = true
    resolve(withHeaders(messages, passed))
    const ids = await whenStored().catch((error) => {
      storeError = error
      throw error
    })
    return ids.map((id) => ({ id, status: 'enqueued' }))
  }
  passEnqueue(queue, call, store).catch((error) => {
    if (!isPassed) reject(error)
    else if (error !== storeError) queue.hooks.warn(error)
  })
  return promise
}

/**
 * Runs the middleware for a synchronous enqueue. Throws, and stores nothing, unless every middleware calls `next()`
 * synchronously.
 */
export function passAtOnce(queue: HookedQueue, entry: Entry<unknown>, store: (passed: Entries) => Enqueued): Enqueued {
  const tooLate = () =>
    new MiddlewareError(
      'enqueueIn() is synchronous, but an async middleware has refused the message, or has not called next() yet',
    )
  let stored: Enqueued | undefined
  let thrown: { readonly error: unknown } | undefined
  const storeAtOnce: Store = async (passed) => {
    try {
      if (thrown) throw thrown.error
      stored = store(passed)
      return [stored]
    } catch (error) {
      thrown = { error }
      throw error
    }
  }
  const onThrow = (error: unknown) => {
    thrown ??= { error }
  }
  passEnqueue(queue, { entries: [entry] }, storeAtOnce, onThrow).catch((error) => {
    if (error !== thrown?.error) queue.hooks.warn(error)
  })
  if (stored && !thrown) return stored
  thrown ??= { error: tooLate() }
  throw thrown.error
}

/** Gives each message the headers of the entry at its index. */
export function withHeaders(messages: readonly NewMessage[], passed: Entries): NewMessage[] {
  return messages.map(({ headers: _, ...message }, index) => {
    const headers = passed[index]?.headers
    return headers === undefined ? message : { ...message, headers: frozenCopyOf(headers) }
  })
}

/**
 * Returns a frozen copy of the headers. It avoids object spread, whose result can get its own hidden class in V8 when
 * frozen, which slows every later use.
 */
export function frozenCopyOf(headers: Readonly<Record<string, string>>): Readonly<Record<string, string>> {
  return Object.freeze(Object.fromEntries(Object.entries(headers)))
}

/** Copies an entry with other headers. It avoids object spread for the same reason as `frozenCopyOf`. */
export function entryWith(entry: Entry<unknown>, headers: Entry<unknown>['headers']): Entry<unknown> {
  return Object.assign({}, entry, { headers })
}

function withValue(entry: Entry<unknown>): Entry<unknown> {
  const { payload } = entry
  if (!(payload instanceof Encoded)) return entry
  return { ...entry, payload: payload instanceof Decoded ? payload.value : json().decode(payload.bytes) }
}

function copyOf(entry: Entry<unknown>): Entry<unknown> {
  return entry.headers ? { ...entry, headers: { ...entry.headers } } : { ...entry }
}

function checkPassed(name: string, given: Entries, passed: unknown): void {
  if (!Array.isArray(passed) || passed.length !== given.length) {
    const what = Array.isArray(passed) ? passed.length : 'no array'
    throw new MiddlewareError(`${name} must pass all entries to next(): it got ${given.length}, and passed ${what}`)
  }
  for (const [index, entry] of (passed as Entries).entries()) {
    const before = given[index] as Entry<unknown>
    const fields = [...Object.keys(before), ...Object.keys(entry ?? {})] as (keyof Entry<unknown>)[]
    const changed = fields.find((field) => field !== 'headers' && !Object.is(before[field], entry?.[field]))
    if (changed) throw new MiddlewareError(`${name} changed entries[${index}].${changed}. It may change only headers`)
    if (entry.headers !== undefined) headersRule(entry.headers, `${name}: entries[${index}].headers`)
  }
}
