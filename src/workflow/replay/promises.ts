/**
 * Tracks the promises that a workflow function creates, using V8 promise hooks that are enabled only while such a
 * function runs. `replay.ts` runs the function through it.
 *
 * The main purpose is to prevent unhandled rejections. A function may start two branches, and await the second only
 * after the first. If the second fails meanwhile, its promise has no handler, perhaps for days, and Node would
 * terminate the process. So each promise of the function gets a handler here. `taken-values.ts` also uses the hooks, to
 * see whether a value is used.
 *
 * Other code runs in between, and its promises are left alone. A promise belongs to the function if it was created
 * during the function's initial call, or in the handler of another of its promises.
 */
import v8 from 'node:v8'
import { isCalledByRace } from './stack.ts'

const MAX_REJECTIONS = 1_000

/**
 * The tracking data of one promise of a workflow function. Each `then` and each `await` creates a promise, which
 * represents its handler.
 */
export interface Link {
  readonly owner: FunctionPromises
  hasHandler: boolean
  isGuarded: boolean
  /** The promise's handler has called a step. */
  hasCalled: boolean
  /** The promise was created by `Promise.race` or `Promise.any` for one of its members. */
  isInRace: boolean
  /** The promises that receive this promise's value. Recorded only while the owner has `followsValues` set. */
  next: Link[] | undefined
}

const LINK = Symbol('millrace.link')
type Linked = Promise<unknown> & { [LINK]?: Link }

/** The promise whose handler is currently running, if that promise belongs to a workflow function. */
let current: Link | undefined
let made: Linked[] = []
let settled: Linked[] = []
let functionsAtWork = 0
let stopHooks: (() => void) | undefined

const HOOKS = {
  init(promise: Linked, parent: Linked | undefined): void {
    if (!current) return
    const link = newLink(current.owner)
    const from = parent?.[LINK]
    promise[LINK] = link
    made.push(promise)
    if (!from) return
    from.hasHandler = true
    if (!link.owner.followsValues) return
    link.isInRace = isCalledByRace()
    connect(from, link)
  },
  settled(promise: Linked): void {
    const link = promise[LINK]
    if (!link) return
    settled.push(promise)
    if (current?.owner.followsValues && link !== current) connect(current, link)
  },
  before(promise: Linked): void {
    current = promise[LINK]
  },
  after(): void {
    current = undefined
  },
}

export class FunctionPromises {
  followsValues = false
  readonly #rejections = new Map<Link, unknown>()

  /**
   * Calls `push`, which resumes the workflow function and must not throw. Resolves when the function is waiting again.
   */
  async run(push: () => void): Promise<void> {
    if (functionsAtWork++ === 0) stopHooks = startHooks()
    current = newLink(this)
    push()
    current = undefined
    await promisesSettled(() => {
      if (--functionsAtWork === 0) stopHooks?.()
      guardPromises()
    })
  }

  /** Starts to record where a promise's value goes. Returns `undefined` in a runtime without promise hooks. */
  follow(promise: Linked): Link | undefined {
    const link = promise[LINK]
    if (link) link.next = undefined
    return link
  }

  onCall(): void {
    if (current) current.hasCalled = true
  }

  onRejected(link: Link, error: unknown): void {
    if (!link.hasHandler && this.#rejections.size < MAX_REJECTIONS) this.#rejections.set(link, error)
  }

  /** The errors of the rejected promises that the workflow function has not awaited. */
  get unhandledErrors(): Set<unknown> {
    return new Set([...this.#rejections].filter(([link]) => !link.hasHandler).map(([, error]) => error))
  }
}

/** Whether a settled promise's value has reached any code, other than a `Promise.race` that was already decided. */
export function isValueUsed({ next }: Link): boolean {
  const reached = new Set(next)
  for (const link of reached) {
    if (link.hasCalled || (!link.next && !link.isInRace)) return true
    for (const further of link.next ?? []) reached.add(further)
  }
  return false
}

/**
 * Resolves when the microtask queue is empty. It relies on Node running a `nextTick` callback from a microtask only
 * after all other microtasks. `inTick` runs at that moment, before Node checks for unhandled rejections.
 */
export async function promisesSettled(inTick?: () => void): Promise<void> {
  await undefined
  await new Promise((resolve) => process.nextTick(() => resolve(inTick?.())))
}

function startHooks(): (() => void) | undefined {
  try {
    return v8.promiseHooks.createHook(HOOKS) as () => void
  } catch {
    // Bun has no promise hooks.
    return undefined
  }
}

/**
 * Adds a rejection handler to the function's new and newly settled promises.
 *
 * A pending promise that already has a handler is skipped, because a second handler would cut off the function's async
 * stack trace. A settled promise is never skipped, because `hasHandler` can be wrongly true. When an async function
 * awaits a value that is not a promise, the hooks report that as a handler of the async function's own promise.
 */
function guardPromises(): void {
  const promises = [...made.filter((promise) => !promise[LINK]?.hasHandler), ...settled]
  made = []
  settled = []
  for (const promise of promises) {
    const link = promise[LINK] as Link
    if (!link.isGuarded) Promise.prototype.then.call(promise, undefined, (error) => link.owner.onRejected(link, error))
    link.isGuarded = true
  }
}

function newLink(owner: FunctionPromises): Link {
  return { owner, hasHandler: false, isGuarded: false, hasCalled: false, isInRace: false, next: undefined }
}

function connect(from: Link, to: Link): void {
  from.next ??= []
  from.next.push(to)
}
