/**
 * The middleware of one queue object, sorted by what it wraps.
 *
 *   enqueue-hooks.ts        passes entries through `enqueue`
 *   ../step/work-hooks.ts   runs a handler inside `work`
 *   ../async/around.ts      guards `next` for both
 *
 * A list that would be empty is absent. So a queue without middleware pays one test for `undefined`.
 */
import { of } from 'rxjs'
import type { Delivery } from '../../contract/api/delivery.ts'
import type { Concurrency } from '../../contract/api/handler.ts'
import type { Middleware } from '../../contract/api/middleware.ts'
import type { ServerAddress } from '../../contract/driver/driver.ts'
import type { Warnings } from '../observe/warnings.ts'

export interface Hook<K extends keyof Middleware> {
  /** For error messages. */
  readonly name: string
  readonly call: NonNullable<Middleware[K]>
  readonly isTrusted: boolean
}

/** A queue as its middleware knows it. */
export interface HookedQueue {
  readonly name: string
  readonly isEphemeral: boolean
  readonly hooks: Hooks
}

/** The key under which a middleware of Millrace itself has a `Watcher`. */
export const WATCHER = Symbol('millrace.watcher')

/**
 * The functions of Millrace's own middleware. They call `next` once, and end as it does, so they run without guards. Guards take
 * a dozen promises, and each costs microseconds while an `AsyncLocalStorage` is in use.
 */
export const TRUSTED = new WeakSet<object>()

/** Sees the events that no function of a middleware can wrap. Its methods must not throw. */
export interface Watcher {
  /** User code gets a message: a handler, a loop, a subscriber, or the caller of `receive`. */
  onDelivered(delivery: Delivery<unknown>): void
  onFailed(delivery: Delivery<unknown>, error: unknown): void
  /** A consumer adds lanes to a queue. A negative number removes them. */
  onLanes(queue: HookedQueue, change: number): void
}

export class Hooks {
  readonly server: ServerAddress | undefined
  readonly enqueue: readonly Hook<'enqueue'>[] | undefined
  readonly work: readonly Hook<'work'>[] | undefined
  readonly stageWork: readonly Hook<'work'>[] | undefined
  readonly watchers: readonly Watcher[] | undefined
  /** Takes the errors that no caller can get any more. */
  readonly warn: (error: unknown) => void

  constructor(
    middleware: readonly (Middleware & { readonly [WATCHER]?: Watcher })[] | undefined,
    warnings: Warnings,
    server: ServerAddress | undefined,
  ) {
    this.server = server
    const all = middleware ?? []
    this.enqueue = hooksOf(all, 'enqueue')
    this.work = hooksOf(all, 'work')
    this.stageWork = hooksOf<'work' | 'stageWork'>(all, 'stageWork') as Hook<'work'>[] | undefined
    this.watchers = orAbsent(all.flatMap((each) => each[WATCHER] ?? []))
    this.warn = (error) => warnings.onEvent({ type: 'error', error }, ['middleware', { error }])
  }
}

/** Counts the lanes of a queue until `ended` settles. */
export function reportLanes(queue: HookedQueue, lanes: Concurrency, ended: Promise<unknown>): void {
  for (const watcher of queue.hooks.watchers ?? []) {
    let reported = 0
    const report = (count: number): void => {
      watcher.onLanes(queue, count - reported)
      reported = count
    }
    const subscription = (typeof lanes === 'number' ? of(lanes) : lanes).subscribe(report)
    const end = (): void => {
      subscription.unsubscribe()
      report(0)
    }
    void ended.then(end, end)
  }
}

function hooksOf<K extends keyof Middleware>(middleware: readonly Middleware[], kind: K): Hook<K>[] | undefined {
  const hooks = middleware.map((each, index) => ({
    name: `middleware[${index}].${kind}`,
    call: each[kind]?.bind(each),
    isTrusted: TRUSTED.has(each[kind] as object),
  }))
  return orAbsent(hooks.filter(({ call }) => call !== undefined) as Hook<K>[])
}

function orAbsent<T>(list: T[]): T[] | undefined {
  return list.length > 0 ? list : undefined
}
