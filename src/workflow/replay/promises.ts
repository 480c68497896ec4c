/**
 * Follows the promises that the function of a workflow makes, by promise hooks that are on only while such a function runs.
 *
 * A function may start two branches, and await the second only after the first. If the second fails meanwhile, its promise has no
 * handler, perhaps for days, and Node would end the process. So each promise of the function gets a handler here.
 *
 * Other code runs between the promises of the function. A promise belongs to the function if the function's first call has made
 * it, or the handler of another promise of the function. All other promises stay as they are.
 */
import v8 from 'node:v8'
import { isCalledByRace } from './stack.ts'

const MAX_REJECTIONS = 1_000

/** One promise of a function. A `then` and an `await` each make a promise, which stands for their handler. */
export interface Link {
  readonly owner: FunctionPromises
  hasHandler: boolean
  isGuarded: boolean
  /** Its handler has called a step. */
  hasCalled: boolean
  /** It stands for a member of `Promise.race` or `Promise.any`. */
  isInRace: boolean
  /** The promises to which its value goes. Only noted while the owner `followsValues`. */
  next: Link[] | undefined
}

const LINK = Symbol('millrace.link')
type Linked = Promise<unknown> & { [LINK]?: Link }

/** The promise whose handler is at work, if the promise belongs to a function. */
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

  /** Calls `push`, which lets the function continue and must not throw. Resolves when the function waits again. */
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

  /** Notes from now on where the value of a promise goes. Returns `undefined` in a runtime without hooks. */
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

  /** The errors of the branches that the function has not awaited. */
  get unhandledErrors(): Set<unknown> {
    return new Set([...this.#rejections].filter(([link]) => !link.hasHandler).map(([, error]) => error))
  }
}

/** Whether the value of a settled promise has reached any code but a race that was over. */
export function isValueUsed({ next }: Link): boolean {
  const reached = new Set(next)
  for (const link of reached) {
    if (link.hasCalled || (!link.next && !link.isInRace)) return true
    for (const further of link.next ?? []) reached.add(further)
  }
  return false
}

/**
 * Node runs a tick that a promise has planned only when no promise has work left. `inTick` runs then, before Node looks for
 * unhandled rejections.
 */
export async function promisesSettled(inTick?: () => void): Promise<void> {
  await undefined
  await new Promise((resolve) => process.nextTick(() => resolve(inTick?.())))
}

function startHooks(): (() => void) | undefined {
  try {
    return v8.promiseHooks.createHook(HOOKS) as () => void
  } catch {
    // Bun has no such hooks.
    return undefined
  }
}

/**
 * A pending promise with a handler gets no second one, which would cut the async stack of its function. A settled one always
 * does, because an `await` of a plain value looks like a handler of its own function's promise.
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
