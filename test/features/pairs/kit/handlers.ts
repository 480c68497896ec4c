/** What a handler or a closure does. Without a `then`, it succeeds. */
import { batchSignal, NonRetryableError, RetryAfter } from 'millrace'
import { wait } from '../../../support/pipelines.ts'
import { refused as refusal } from '../../../support/service-outages/kit.ts'
import { aborted } from '../../../support/workflow/world.ts'
import { elapsed, ms } from './times.ts'

export const throws = (error: Error) => () => Promise.reject(error)
export const fails = throws(new Error('boom'))
export const fatal = throws(new NonRetryableError('bad input'))
export const refused = () => Promise.reject(refusal())
export const answers = (status: number) => throws(new Error('http', { cause: new Response(null, { status }) }))
export const later = (time: string, options?: object) => () => Promise.reject(new RetryAfter(ms(time), options))
export const returns = (result: unknown) => () => result
export const echo = ({ payload }) => payload

/** Throws when its signal aborts. */
export function hangs(value, call): Promise<never> {
  return aborted(Array.isArray(value) ? batchSignal(value) : value.signal).finally(() => {
    if (call.endedAt === undefined) call.abortedAt = elapsed()
  })
}

/** Works for a time, unless its signal aborts. */
export const takes = (time: string | number, then?) => (value, call) =>
  Promise.race([wait(ms(time)), hangs(value, call)]).then(() => then?.(value, call))

/** Works for a time, or for ever, and never reads its signal. */
export const deaf = (time?: string, then?) => (value, call) =>
  time ? wait(ms(time)).then(() => then?.(value, call)) : new Promise(() => {})

/** Hangs, and goes on after the abort. */
export const atAbort = (then?) => (value, call) => hangs(value, call).catch(() => then?.(value, call))

/** Chooses by the payload, or else by the key. For a batch, the first member that has an entry decides. */
export const by = (handlers: object, otherwise?) => (value, call) => {
  const own = [value].flat().map(({ payload, key }) => handlers[payload] ?? handlers[key])
  return (own.find(Boolean) ?? otherwise)?.(value, call)
}

/** Gives each call to the next handler. All calls after those succeed. */
export const inTurn =
  (...handlers) =>
  (value, call) =>
    handlers.shift()?.(value, call)

export const times = (count: number, handler) => Array.from({ length: count }, () => handler)

/** Gives the calls that begin before a time to one handler, and the later ones to another. */
export const before = (time: string, handler, then?) => (value, call) =>
  (elapsed() < ms(time) ? handler : then)?.(value, call)
