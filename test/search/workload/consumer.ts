/** One consumer, from its start to its stop. Chance picks its face, its lanes, its times and its way to stop. */
import * as millrace from 'millrace'
import * as rx from 'rxjs'
import { type Actor, type Queues, sleep } from './actor.ts'
import { type Handler, handlerOf, type Job } from './handler.ts'
import { FACES_WITH_PREFETCH, type Face } from './plan.ts'

const { batch, circuitBreaker, consume, handle, mapPayload, merge, mergeMap, pipe, run } = millrace

/** A stop may take this much longer than its drain and its grace. */
const SETTLE_MS = 5_000

interface Setting {
  readonly actor: Actor
  readonly jobs: millrace.Queue<string>
  readonly sources: readonly [millrace.QueueSource<string>, ...millrace.QueueSource<string>[]]
  readonly work: (job: Job) => Promise<void>
  readonly workOnBatch: Handler
  readonly lanes: number
  /** `lanes`, or numbers up to `lanes` that change. */
  readonly concurrency: millrace.Concurrency
  readonly prefetch: number
  readonly limit: { readonly timeoutMs?: number }
  readonly signal: AbortSignal
  readonly unsubscribed: rx.Observable<void>
}

const FACES: Record<Face, (setting: Setting) => Promise<unknown>> = {
  consume: ({ sources: [source], work, concurrency, prefetch, limit }) =>
    consume(source, work, { concurrency, prefetch, retry: () => 20, ...limit }),
  pipe({ actor, sources: [source], work, concurrency, prefetch, limit }) {
    const slowly = (payload: string) => sleep(actor.random.span(20)).then(() => payload)
    return run(pipe(source, mapPayload(slowly), mergeMap(work, concurrency, { ...limit, prefetch })))
  },
  batch({ sources: [source], workOnBatch, concurrency, prefetch, limit }) {
    const work = ([first, ...others]: readonly Job[]) => workOnBatch(first as Job, others)
    return run(pipe(source, batch({ size: 3, withinMs: 40 }), mergeMap(work, concurrency, { ...limit, prefetch })))
  },
  merge: ({ sources, work, concurrency, prefetch, limit }) =>
    consume(merge(sources.map((source) => [source, {}] as const)), work, { concurrency, prefetch, ...limit }),
  breaker({ sources: [source], work, concurrency, prefetch, limit }) {
    const breaker = circuitBreaker({ failures: 2, windowMs: 1_000, halfOpenAfterMs: 300 })
    return run(pipe(source, breaker, mergeMap(work, concurrency, { ...limit, prefetch })))
  },
  resume({ actor, sources: [source], work, lanes }) {
    async function* pagesThenWork(job: Job): AsyncGenerator<number> {
      const { id, fence, cursor: first = 0 } = job
      actor.note({ type: 'resumed', id, fence, cursor: first })
      for (const cursor of [first + 1, first + 2]) {
        await sleep(actor.random.span(actor.plan.workMs))
        try {
          yield cursor
        } finally {
          if (!job.settled) actor.note({ type: 'advanced', id, fence, cursor })
        }
      }
      await work(job)
    }
    const resumable = actor.backend.features.cursors ?? false
    return consume(source, resumable ? pagesThenWork : work, { concurrency: lanes, resumable, afterAbort: 'keep' })
  },
  rxjs({ sources: [source], work, lanes, limit, unsubscribed }) {
    const handled = source.pipe(rx.mergeMap(handle(work, limit), lanes), rx.takeUntil(unsubscribed))
    return rx.lastValueFrom(handled, { defaultValue: undefined })
  },
  async loop({ actor, sources: [source], work }) {
    for await (const job of source) await workAndSettle(actor, job, work)
  },
  async receive({ actor, jobs, work, signal }) {
    while (!signal.aborted) {
      const job = await jobs.receive({ signal, timeoutMs: actor.random.pick([0, 30, 3_000]) }).catch(actor.onCallError)
      await (job ? workAndSettle(actor, job, work) : sleep(300))
    }
  },
}

function workAndSettle(actor: Actor, job: Job, work: Setting['work']): Promise<unknown> {
  return work(job)
    .then(() => job.ack(), job.fail)
    .catch(actor.onCallError)
}

/** Runs a consumer for `lifeMs`, or until the simulator stops it. Fulfils when the consumer has ended. */
export async function runConsumer(actor: Actor, { jobs, next }: Queues, lifeMs: number): Promise<void> {
  const { plan, random, note } = actor
  const [face, way, lanes] = [random.pick(plan.faces), random.pick(plan.stops), random.pick([1, 2, 4, 32])]
  const [drainMs, graceMs] = [random.pick([0, 0, 300]), random.pick([0, 50, 2_000])]
  const leaseMs = random.pick(plan.leases) + actor.nextLeaseOffset()
  const until = random.pick([{}, {}, {}, { until: 'empty' }, { until: 'idle' }] as const)
  // The body of a loop has no time limit, and no stop can end it if it hangs.
  const isLoop = face === 'loop' || face === 'receive'
  const timeoutMs = isLoop || face === 'resume' ? null : plan.timeoutMs
  const deeds = plan.deeds.map((deed) => (isLoop && deed === 'hang' ? 'wait' : deed))
  const prefetch = random.pick(FACES_WITH_PREFETCH.includes(face) ? [0, 0, 1, 5] : [0])
  note({ type: 'consuming', leaseMs, face, lanes, prefetch, timeoutMs })

  const abort = new AbortController()
  const { signal } = abort
  const unsubscribed = new rx.Subject<void>()
  const sourceOf = (queue: millrace.Queue<string>) => queue.source({ signal, leaseMs, drainMs, graceMs, ...until })
  const sources = [sourceOf(jobs), ...(face === 'merge' ? [sourceOf(next)] : [])] as const
  for (const source of sources) noteEvents(actor, source, leaseMs)
  const handler = handlerOf(actor, leaseMs, deeds, next)
  const handlers = { work: (job: Job) => handler(job), workOnBatch: handler, limit: timeoutMs ? { timeoutMs } : {} }
  const changing = rx.timer(0, 150).pipe(rx.map(() => random.pick([0, 1, lanes, lanes])))
  const concurrency = random.pick([lanes, lanes, changing])
  const running = FACES[face]({
    actor,
    jobs,
    sources,
    lanes,
    concurrency,
    prefetch,
    signal,
    unsubscribed,
    ...handlers,
  }).catch(actor.onConsumerError)

  await new Promise<void>((resolve) => {
    actor.stoppers.set(leaseMs, resolve)
    void sleep(lifeMs).then(resolve)
  })
  // The stop comes at any depth of the promises that the same event has set off.
  for (let hops = random.below(12); hops > 0; hops--) await undefined
  const counts = await actor.bounded(`the stop of ${leaseMs} by ${way}`, drainMs + graceMs + SETTLE_MS, () => {
    if (way === 'unsubscribe') unsubscribed.next()
    if (way === 'signal' || face === 'receive') abort.abort()
    if (way === 'close') void jobs.close()
    return Promise.all(sources.map((source) => source.stop()))
  })
  note({ type: 'stopped', leaseMs, abandoned: counts.reduce((sum, { abandoned }) => sum + abandoned, 0) })
  await running
}

export function noteEvents({ note }: Actor, source: millrace.QueueSource<string>, leaseMs: number): void {
  source.events.subscribe((event) => {
    if (event.type === 'error' || event.type.startsWith('lease-'))
      note({ type: 'event', leaseMs, event: event.type, ...('id' in event && { id: event.id }) })
  })
}
