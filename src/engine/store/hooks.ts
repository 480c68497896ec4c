/**
 * Sorts the `middleware` option of one `Queue` object into one list for each kind of hook, such as `enqueue` and
 * `work`. These files run the hooks:
 *
 *   enqueue-hooks.ts        passes entries through `enqueue`
 *   ../step/work-hooks.ts   runs a handler inside `work`
 *   ../async/around.ts      checks the use of `next` for both
 *
 * An empty list is `undefined`, so a queue without middleware pays for only one comparison.
 */
import { of } from 'rxjs'
import type { Delivery } from '../../contract/api/delivery.ts'
import type { Concurrency } from '../../contract/api/handler.ts'
import type { Middleware } from '../../contract/api/middleware.ts'
import type { ServerAddress } from '../../contract/driver/driver.ts'
import type { Warnings } from '../observe/warnings.ts'

export interface Hook<K extends keyof Middleware> {
  /** The hook's name in error messages, such as `middleware[0].enqueue`. */
  readonly name: string
  readonly call: NonNullable<Middleware[K]>
  readonly isTrusted: boolean
}

/** The fields of a queue that middleware needs. */
export interface HookedQueue {
  readonly name: string
  readonly isEphemeral: boolean
  readonly hooks: Hooks
}

/**
 * The property under which Millrace's built-in middleware can provide a `Watcher`, an object that is notified of
 * deliveries, failures and concurrency changes.
 */
export const WATCHER = Symbol('millrace.watcher')

/**
 * The hook functions of Millrace's own middleware. They call `next` exactly once and pass its result on, so they skip
 * the checks of `around`. Those checks need a dozen promises, and each promise costs microseconds while an
 * `AsyncLocalStorage` is in use.
 */
export const TRUSTED = new WeakSet<object>()

/** Lets Millrace's own middleware observe events that a middleware function cannot wrap. Its methods must not throw. */
export interface Watcher {
  /** Called when a handler, a loop, a subscriber or the caller of `receive` gets a message. */
  onDelivered(delivery: Delivery<unknown>): void
  onFailed(delivery: Delivery<unknown>, error: unknown): void
  /** Called when a consumer adds concurrency slots to a queue, or removes them if `change` is negative. */
  onLanes(queue: HookedQueue, change: number): void
}

export class Hooks {
  readonly server: ServerAddress | undefined
  readonly enqueue: readonly Hook<'enqueue'>[] | undefined
  readonly work: readonly Hook<'work'>[] | undefined
  readonly stageWork: readonly Hook<'work'>[] | undefined
  readonly watchers: readonly Watcher[] | undefined
  /** Warns of a middleware error that comes too late to reach any caller. */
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

/** Reports a consumer's concurrency, and each change of it, to the queue's watchers until `ended` settles. */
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
