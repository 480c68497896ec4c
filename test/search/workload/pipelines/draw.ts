/** Draws a pipeline. Most are small, so that a rare pair of operators meets without a crowd of others. */
import type { Random } from '../../../support/random.ts'
import {
  type Batch,
  type Handler,
  handlersIn,
  type Input,
  type Pipeline,
  type Rate,
  type Split,
  STOPS,
  type Step,
  type Way,
  type Work,
} from './pipeline.ts'

/** What the functions of a pipeline may do. Each pipeline has only some of it, because a rule must excuse what a hang can cause. */
export interface Mood {
  readonly maxMs: number
  readonly fails: boolean
  readonly poison: boolean
  readonly hangs: boolean
  readonly quotas?: boolean
  readonly pauses?: boolean
  /** Stages may have a `prefetch` too. */
  readonly prefetches?: boolean
  /** The longest window of a `rateLimit`. */
  readonly maxWindowMs: number
}

const MAX_DEPTH = 2

const RXJS = ['rx.tap(() => {})', 'rx.delay(3)', 'rx.concatMap((delivery) => rx.of(delivery))', 'rx.share()']
export const CIRCUIT = 'circuitBreaker({ failures: 2, windowMs: 1000, halfOpenAfterMs: 200 })'
const POLICIES = [
  'retryLater({ baseMs: 20 })',
  'retryLater(() => 0)',
  'retryInPlace({ times: 2, baseMs: 5 })',
  'deadLetter({ when: app.isPoison })',
  'deadLetter({ to: app.refused })',
  'deadLetter({ to: app.refused, when: app.isPoison })',
  CIRCUIT,
]

export function drawPipeline(random: Random, mood: Mood): Pipeline {
  return new Drawing(random, mood).pipeline()
}

class Drawing {
  readonly random: Random
  readonly mood: Mood
  #names = 0
  /** How many `mapParts` stand around the step that is being drawn. */
  #rejoins = 0

  constructor(random: Random, mood: Mood) {
    this.random = random
    this.mood = mood
  }

  pipeline(): Pipeline {
    const { random } = this
    const way = random.pick<Way>(['run', 'run', 'run', ...(Object.keys(STOPS) as Way[])])
    const hasHandlers = way === 'run' || way === 'collect' || random.chance(0.6)
    const queues = random.pick(['a', 'a', 'a', 'ab', 'ab', 'abc'])
    const hasPriorities = queues.length > 1 && random.chance(0.4)
    return {
      inputs: [...queues].map((queue) => this.#input(queue, queues.length > 1, hasPriorities)),
      merge: random.chance(0.8) ? 'merge' : 'rx.merge',
      ageing: random.maybe(hasPriorities ? 0.5 : 0, { stepMs: 1 + random.span(1_000) }),
      steps: this.#steps(0, hasHandlers),
      way,
      stop: random.pick(STOPS[way]),
      // A body that hangs would hold up its own loop.
      body: hasHandlers ? { ms: random.span(10) } : { ...this.#work(), hangs: undefined },
      reportEveryMs: random.maybe(0.2, 1_000),
    }
  }

  #input(queue: string, isMerged: boolean, hasPriorities: boolean): Input {
    const { random } = this
    if (!isMerged) return { queue, steps: [] }
    const options = {
      weight: random.maybe(0.5, 1 + random.below(5)),
      reserve: random.maybe(0.1, 1),
      priority: hasPriorities ? random.below(3) : undefined,
    }
    return { queue, options, steps: random.chance(0.25) ? [this.#step(MAX_DEPTH)] : [] }
  }

  #steps(depth: number, hasHandlers: boolean): Step[] {
    const { random } = this
    const steps = Array.from({ length: random.below(4 - depth) }, () => this.#step(depth))
    if (!hasHandlers) return steps
    steps.push(depth < MAX_DEPTH && random.chance(0.3) ? this.#fork(depth, true) : this.#handler())
    if (this.#rejoins === 0 && random.chance(depth === 0 ? 0.3 : 0.05)) {
      const drawn = random.pick(['rx.concatMap', 'rx.bufferTime', 'mergeMap'] as const)
      const isRefused = drawn === 'mergeMap' && handlersIn(steps).some(({ operator }) => operator !== 'mergeMapSettled')
      const operator = isRefused ? 'rx.concatMap' : drawn
      steps.push({ kind: 'tail', name: this.#name('save'), operator, work: { ms: random.span(20) } })
    }
    return steps
  }

  #step(depth: number): Step {
    const { random } = this
    const kind = random.pick([
      'map',
      'map',
      'map',
      'split',
      'split',
      'filter',
      'policy',
      'policy',
      'rxjs',
      'fork',
      'rate',
      'keyed',
    ] as const)
    if (kind === 'policy' || kind === 'rxjs') return { kind, code: random.pick(kind === 'rxjs' ? RXJS : POLICIES) }
    if (kind === 'fork') return depth < MAX_DEPTH ? this.#fork(depth, false) : this.#step(depth)
    if (kind === 'rate') return this.#rate()
    if (kind === 'keyed')
      return { kind, name: this.#name(kind), keyCount: 1 + random.span(6), lookAhead: random.pick([0, 2, 100]) }
    const working = { name: this.#name(kind), work: this.#work() }
    if (kind === 'filter')
      return { kind, ...working, otherwise: random.pick(['ack', 'ack', 'requeue', 'dead-letter'] as const) }
    return this.#stage(kind, working, depth)
  }

  #stage(kind: 'map' | 'split', working: Pick<Split, 'name' | 'work'>, depth: number): Step {
    const { random } = this
    const lanes = {
      concurrency: 1 + random.span(7),
      ordered: random.maybe(0.4, true),
      prefetch: this.mood.prefetches ? random.maybe(0.6, 1 + random.below(4)) : undefined,
    }
    if (kind === 'map') {
      const options = random.maybe(0.8, { ...lanes, timeoutMs: this.#timeoutMs() })
      if (random.chance(0.7)) return { kind, ...working, options }
      const work = { ...working.work, namesFailures: random.maybe(0.3, true) }
      return { kind, ...working, work, options, batch: this.#batch() }
    }
    const maxParts = 1 + random.span(depth === 0 ? 8 : 3)
    const split = { kind, ...working, maxParts, isLazy: random.maybe(0.5, true), options: random.maybe(0.7, lanes) }
    return depth < MAX_DEPTH && random.chance(0.4) ? this.#rejoined(split, depth) : split
  }

  #rejoined(split: Split, depth: number): Split {
    this.#rejoins += 1
    const through = this.#steps(depth + 1, this.random.chance(0.3))
    this.#rejoins -= 1
    return { ...split, through, options: split.options && { ...split.options, ordered: undefined } }
  }

  #rate(): Rate {
    const { random, mood } = this
    const [limit, perMs] = [1 + random.span(24), 5 + random.span(mood.maxWindowMs - 5)]
    return { kind: 'rate', name: this.#name('rate'), limit, perMs, cost: random.maybe(0.5, { min: 0, max: 3 }) }
  }

  #batch(): Batch {
    const { random } = this
    return {
      size: 1 + random.span(24),
      withinMs: random.pick([0, 5, 50, 2_000]),
      by: random.maybe(0.3, 'keyOf'),
      rate: random.chance(0.2) ? this.#rate() : undefined,
    }
  }

  #fork(depth: number, hasHandlers: boolean): Step {
    const kind = this.random.pick(['route', 'broadcast'] as const)
    const name = this.#name(kind)
    const length = this.random.pick([2, 2, 2, 3])
    return { kind, name, branches: Array.from({ length }, () => this.#steps(depth + 1, hasHandlers)) }
  }

  #handler(): Handler {
    const { random } = this
    const operator = random.pick(['mergeMap', 'mergeMap', 'mergeMap', 'mergeMapSettled', 'rx.mergeMap'] as const)
    const isBatched = operator !== 'mergeMapSettled' && random.chance(0.4)
    const ofLanes = { ordered: random.maybe(0.25, true), prefetch: random.maybe(0.2, 1 + random.below(4)) }
    return {
      kind: 'handler',
      name: this.#name('handler'),
      operator,
      lanes: 1 + random.span(9),
      canPause: random.maybe(this.mood.pauses && operator !== 'rx.mergeMap' ? 0.8 : 0, true),
      batch: isBatched ? this.#batch() : undefined,
      options: { ...(operator !== 'rx.mergeMap' && ofLanes), timeoutMs: this.#timeoutMs() },
      work: { ...this.#work(), namesFailures: random.maybe(isBatched ? 0.3 : 0, true) },
    }
  }

  #work(): Work {
    const { random, mood } = this
    return {
      ms: random.maybe(0.8, random.span(mood.maxMs)),
      fails: random.maybe(mood.fails ? 0.5 : 0, 0.1),
      poison: random.maybe(mood.poison ? 0.4 : 0, 0.05),
      hangs: random.maybe(mood.hangs ? 0.5 : 0, 0.06),
      heedsSignal: random.maybe(0.5, true),
      quota: mood.quotas
        ? random.maybe(0.4, { calls: 1 + random.span(12), perMs: 20 + random.span(2_000) })
        : undefined,
    }
  }

  /** Only a call that hangs reaches this limit. */
  #timeoutMs(): number | undefined {
    return this.random.maybe(0.4, 2_000 + this.mood.maxMs)
  }

  #name(kind: string): string {
    return `${kind}${++this.#names}`
  }
}
