/** What a play can return. Most views are words with spaces between them, so that an expected value is short. */
import { until } from '../../../support/workflow/world.ts'
import { at, elapsed, timeOf } from './times.ts'
import { names, world } from './world.ts'

export { until }

const words = (list, wordOf) => list.map(wordOf).join(' ')
export const now = () => `@${timeOf(elapsed())}`

/** The noted calls: all, those of a queue, or those that fit a pattern or a test. */
export function callsOf(choice?) {
  return world.calls.filter((call) => {
    if (choice instanceof RegExp) return choice.test(call.label)
    return typeof choice === 'function' ? choice(call) : !choice || call.delivery.queue === choice.name
  })
}

/** `a@0 a#2@1s [b,c]@2s`: the payload of each call, its attempt unless that is the first, and when the call began. */
export const calls = (choice?) => words(callsOf(choice), ({ label, at }) => `${label}@${timeOf(at)}`)
export const callsBy = (time: string) => at(time).then(() => calls())
export const order = (choice?) => words(callsOf(choice), ({ label }) => label)
export const count = (choice?) => callsOf(choice).length
export const first = (choice?) => calls(choice).split(' ')[0]
export const last = (choice?) => calls(choice).split(' ').at(-1)
/** When the last of those calls began, whichever it was. */
export const lastAt = (choice?) => `@${last(choice).split('@')[1]}`
export const since = (fromMs: number) => (call) => call.at >= fromMs
export const succeeded = ({ isDone }) => isDone
export const repeated = /#/

/** When the signals of those calls aborted. */
export function aborts(choice?): string {
  const cut = callsOf(choice).filter(({ abortedAt }) => abortedAt !== undefined)
  return words(cut, ({ label, abortedAt }) => `${label}@${timeOf(abortedAt)}`)
}

export function mostAtOnce(choice?): number {
  const chosen = callsOf(choice)
  return Math.max(...chosen.map(({ beside }) => 1 + beside.filter((other) => chosen.includes(other)).length))
}

/** The milliseconds between each call and the one before. */
export const gaps = (choice?) => callsOf(choice).flatMap(({ at }, index, all) => (index ? at - all[index - 1].at : []))
export const leastGap = (choice?) => Math.min(...gaps(choice))
export const differentIds = (choice?) => new Set(callsOf(choice).map(({ delivery }) => delivery.id)).size
/** Waits until so many of those calls have begun. */
export const called = (choice?, least = 1) => until(() => count(choice) >= least)

/** `a:retry a:dead-letter`: what `onFailure` has heard. */
export const failures = () => words(world.failures, ({ id, next }) => `${id}:${next}`)
export const deaths = () =>
  words(
    world.failures.filter(({ next }) => next === 'dead-letter'),
    ({ id }) => id,
  )
export const warnings = () => words(world.warnings, ({ code }) => code)
/** The texts of all failures and warnings. */
export const complaints = () =>
  [...world.failures.map(({ error }) => error), ...world.warnings]
    .map((each) => `${each.name}: ${each.message}`)
    .join('\n')

/** `ready:2 dead:1`, or `empty`. */
export async function counts(queue): Promise<string> {
  const stats = await queue.stats()
  const states = ['ready', 'delayed', 'claimed', 'dead'].filter((state) => stats[state] > 0)
  return words(states, (state) => `${state}:${stats[state]}`) || 'empty'
}

export async function states(queue, ids: string): Promise<string> {
  return words(await Promise.all(names(ids).map((id) => queue.get(id))), (status) => status?.state ?? 'unknown')
}

export const acked = async (queue) => (await queue.stats()).ackedTotal
export const messages = (queue, filter?) => Array.fromAsync(queue.peek(filter))
export const waiting = async (queue) => words(await messages(queue), ({ payload }) => payload)
export const deadLetters = (queue) => Array.fromAsync(queue.deadLetters)
export const letters = async (queue) => words(await deadLetters(queue), ({ payload }) => payload)
export const reasons = async (queue) => (await deadLetters(queue)).map(({ reason }) => reason)
export const headers = async (queue, name: string) =>
  (await messages(queue)).map((each) => each.headers[`millrace-${name}`])
export const findings = async (queue) => words(await queue.diagnose(), ({ code }) => code)
/** How a message or a run stands now. */
export const end = (from, id = 'r') => from.outcome(id, { timeoutMs: 0 })

const wordFor = (value) => (typeof value === 'string' ? value : (value?.state ?? value?.status ?? 'resolved'))
/** The answer of a call in one word, or the name of its error. */
export const answer = (promise: Promise<unknown>) => promise.then(wordFor, ({ name }) => name)

/** Returns a function that says how a call stands: `pending`, or such as `done@5s`. Its `value` is what the call has given. */
export function track(promise: Promise<unknown>) {
  let seen = 'pending'
  const look = () => seen
  void promise.then(
    (value) => Object.assign(look, { value }),
    () => {},
  )
  void answer(promise).then((word) => {
    seen = word + now()
  })
  return look
}

/** Returns a function that lists the states that `watch` has shown, and then `end` or an error. Its `statuses` has them whole. */
export function watch(queue, id: string) {
  const seen: unknown[] = []
  const look = Object.assign(() => seen.join(' '), { statuses: [] })
  const next = (status) => {
    if (look.statuses.at(-1)?.state !== status.state) seen.push(status.state + now())
    look.statuses.push({ ...status, at: elapsed() })
  }
  const subscription = queue
    .watch(id)
    .subscribe({ next, error: ({ name }) => seen.push(name), complete: () => seen.push('end') })
  return Object.assign(look, { stop: () => subscription.unsubscribe() })
}

/** How a run of `started` stands at a time. */
export const endBy = (time: string, { flow }, id = 'r') => at(time).then(() => end(flow, id))
