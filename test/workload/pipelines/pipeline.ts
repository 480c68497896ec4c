/**
 * A generated pipeline as plain data. The simulator and the campaign on brokers both play it:
 *
 *   pipeline.ts  its shape
 *   draw.ts      draws one from a seed
 *   source.ts    prints it as JavaScript. That text is what runs
 *   app.ts       the functions that the text gives to the operators, and the notes that they write
 *   model.ts     what the manual lets a reader expect of it
 */

/** How the function of a step behaves. Failures and hangs are shares of the calls. */
export interface Work {
  /** The longest time that a call takes. */
  readonly ms?: number
  /** Each call takes that long. */
  readonly isSteady?: true
  /** The service behind the function takes so many calls in each period. A further call throws a `RetryAfter`. */
  readonly quota?: { readonly calls: number; readonly perMs: number }
  /** These calls throw, but only in the first two attempts of a message. */
  readonly fails?: number
  /** For this share of the payloads, each call throws. */
  readonly poison?: number
  /** These calls never end by themselves, but only in the first two attempts of a message. */
  readonly hangs?: number
  /** A call rejects as soon as its signal aborts. */
  readonly heedsSignal?: true
  /** The handler of a batch throws a `BatchError`, which names the deliveries at fault. */
  readonly namesFailures?: true
}

interface Options {
  readonly concurrency?: number
  readonly ordered?: true
  readonly timeoutMs?: number
  readonly prefetch?: number
}

interface Working {
  readonly name: string
  readonly work: Work
  readonly options?: Options
}

export interface Handler extends Working {
  readonly kind: 'handler'
  readonly operator: 'mergeMap' | 'mergeMapSettled' | 'rx.mergeMap'
  readonly lanes: number
  /** It has no lanes during `App.setPaused(true)`. */
  readonly canPause?: true
  readonly batch?: { readonly size: number; readonly withinMs: number; readonly hasKeys?: true }
}

export interface Split extends Working {
  readonly kind: 'split'
  /** Default 0. */
  readonly minParts?: number
  readonly maxParts: number
  readonly isLazy?: true
}

export interface Fork {
  readonly kind: 'route' | 'broadcast'
  readonly name: string
  /** Either each branch has a handler, or the deliveries of all branches go on to the next step. */
  readonly branches: readonly Steps[]
}

export type Step =
  | ({ readonly kind: 'map' } & Working)
  | Split
  | ({ readonly kind: 'filter'; readonly otherwise: 'ack' | 'requeue' | 'dead-letter' } & Working)
  /** These two pass each delivery on. */
  | { readonly kind: 'policy' | 'rxjs'; readonly code: string }
  | Fork
  | Handler
  /** Saves the results of the handlers before it. Our `mergeMap` is a second handler there. */
  | ({ readonly kind: 'tail'; readonly operator: 'rx.concatMap' | 'rx.bufferTime' | 'mergeMap' } & Working)

export type Steps = readonly Step[]

export interface Input {
  readonly queue: string
  readonly options?: { readonly weight?: number; readonly reserve?: number }
  readonly steps: Steps
}

/** Each way to consume a flow, with the ways to stop it. */
export const STOPS = {
  run: ['sink signal', 'sink signal', 'source signal', 'source.stop'],
  collect: ['sink signal', 'source signal', 'source.stop'],
  forEach: ['sink signal', 'source signal', 'source.stop'],
  loop: ['break', 'source signal', 'source.stop'],
  subscriber: ['unsubscribe', 'source signal', 'source.stop'],
  'Readable.from': ['stream signal', 'writer fails', 'source signal', 'source.stop'],
  // Node tells a bare flow nothing of an abort or a failed writer. The flow warns of that, and names `Readable.from`.
  'stream.pipeline': ['source signal', 'source.stop'],
} as const

export type Way = keyof typeof STOPS

export interface Pipeline {
  readonly inputs: readonly Input[]
  /** What joins several inputs. */
  readonly merge: 'merge' | 'rx.merge'
  readonly steps: Steps
  readonly way: Way
  readonly stop: (typeof STOPS)[Way][number]
  /** The body of the loop, the subscriber or the writer. It settles the deliveries that no handler has got. */
  readonly body: Work
}

export function isFork(step: Step): step is Fork {
  return 'branches' in step
}

/** The steps, and those of their branches. */
export function stepsIn(steps: Steps): Step[] {
  return steps.flatMap((step) => (isFork(step) ? [step, ...step.branches.flatMap(stepsIn)] : [step]))
}

export function allStepsOf({ inputs, steps }: Pipeline): Step[] {
  return stepsIn([...inputs.flatMap((input) => input.steps), ...steps])
}

export function handlersIn(steps: Steps): Handler[] {
  return stepsIn(steps).filter((step) => step.kind === 'handler')
}

/** False for a pipeline that no user would write. Only shrinking makes such a one. */
export function isWellFormed({ inputs, steps, way }: Pipeline): boolean {
  const settles = handlersIn(steps).length > 0 || (way !== 'run' && way !== 'collect')
  return settles && inputs.length > 0 && [steps, ...inputs.map((input) => input.steps)].every(isInOrder)
}

function isInOrder(steps: Steps): boolean {
  return steps.every((step, index) => {
    if (handlersIn(steps.slice(0, index)).length > 0 !== (step.kind === 'tail')) return false
    if (!isFork(step)) return true
    return (
      new Set(step.branches.map((each) => handlersIn(each).length > 0)).size === 1 && step.branches.every(isInOrder)
    )
  })
}
