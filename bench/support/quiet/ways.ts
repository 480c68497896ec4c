/** The ways to consume a queue. Each is crossed with each reason to wait. */
import * as m from 'millrace'
import { Schedules } from 'millrace/workflow'
import * as rx from 'rxjs'
import { pause } from '../../../test/support/real-time.ts'
import { OUTAGE, REASONS, type Reason } from './reasons.ts'
import { type Case, type Group, HOUR_MS, type Scene, unlessLate } from './scene.ts'

type Delivery = m.Delivery<string>

/** The things that one worker has. */
interface Tools extends Pick<Scene, 'name' | 'signal' | 'work'> {
  readonly backend: m.Backend
  readonly queue: m.Queue<string>
  /** A second queue, which stays empty. */
  readonly other: m.Queue<string>
  handler(delivery: Delivery): Promise<unknown>
  /** Handles and settles a delivery, as the body of a loop does. */
  settle(delivery: Delivery | undefined): Promise<unknown>
}

interface Way extends Omit<Group, 'title' | 'cases'> {
  consume(tools: Tools): PromiseLike<unknown>
  /** Opens the queue in another way than by its name. */
  open?(scene: Scene, backend: m.Backend, options: Reason['options']): Promise<m.Queue<string>>
  prepare?(queue: m.Queue<string>, scene: Scene): Promise<unknown>
  /** Between two calls, the worker does not listen to hints. */
  readonly hasGaps?: boolean
}

const LANES = 4
const CALL_PAUSE_MS = 2_000

const flow = (build: (tools: Tools) => rx.Observable<unknown>): Way => ({
  consume: (tools) => m.run(build(tools), { signal: tools.signal }),
})

/** Puts one operator between the source and its handler. */
const before = (operator: (tools: Tools) => m.Operator<Delivery, Delivery>) =>
  flow((t) => m.pipe(t.queue.source(), operator(t), m.mergeMap(t.handler, LANES)))

/** Ends with a stage that does the work. */
const stage = (operator: (tools: Tools) => m.Operator<Delivery, m.Delivery<unknown>>) =>
  flow((t) =>
    m.pipe(
      t.queue.source(),
      operator(t),
      m.mergeMap(() => {}, LANES),
    ),
  )

const merged = ({ queue, other }: Tools) => m.merge([other.source(), queue.source()])

/** Repeats a call of the queue, with a pause after each call that has found no message. */
const loop = (call: (tools: Tools) => Promise<Delivery | undefined>, pollsPerSecond = 0): Way => ({
  pollsPerSecond,
  hasGaps: pollsPerSecond > 0,
  async consume(tools) {
    for (;;) {
      const delivery = await call(tools).catch(unlessLate)
      await (delivery ? tools.settle(delivery) : pause(CALL_PAUSE_MS))
    }
  },
})

/** The ways that have a policy for failures. */
const WITH_POLICY = /runWorker|outlastOutages|circuitBreaker|retry/

const WAYS: Readonly<Record<string, Way>> = {
  runWorker: {
    consume: ({ queue, handler, signal }) =>
      queue.runWorker(handler, { concurrency: LANES, handleSignals: false, signal }),
  },
  'work with prefetch': { consume: ({ queue, handler, signal }) => queue.work(handler, { prefetch: 2, signal }) },
  forEach: { consume: ({ queue, settle, signal }) => m.forEach(queue.source(), settle, { signal }) },
  toQueue: { consume: ({ queue, other, handler, signal }) => m.toQueue(queue.source(), other, handler, { signal }) },
  toReadable: {
    consume: ({ queue, settle, signal }) =>
      m.toReadable(queue.source(), { signal }).forEach(async (delivery) => void (await settle(delivery))),
  },

  adaptive: flow((t) => m.pipe(t.queue.source(), m.mergeMap(t.handler, m.adaptive({ max: LANES })))),
  concatMap: flow((t) => m.pipe(t.queue.source(), m.concatMap(t.handler))),
  mergeMapSettled: flow((t) => m.pipe(t.queue.source(), m.mergeMapSettled(t.handler, { concurrency: LANES }))),
  handle: flow((t) => t.queue.source().pipe(rx.mergeMap(m.handle(t.handler), LANES))),
  route: flow((t) =>
    m.pipe(
      t.queue.source(),
      m.route(() => 'all', { all: m.mergeMap(t.handler, LANES) }),
    ),
  ),
  broadcast: flow((t) =>
    m.pipe(t.queue.source(), m.broadcast([m.mergeMap(t.handler, LANES), m.mergeMap(() => {}, 1)])),
  ),
  'batch and mapBatch': flow((t) =>
    m.pipe(
      t.queue.source(),
      m.batch({ size: 3, withinMs: 50 }),
      m.mapBatch((payloads) => Promise.all(payloads.map(t.work)), { concurrency: LANES }),
      m.mergeMap(() => {}, LANES),
    ),
  ),
  mapPayload: stage((t) => m.mapPayload(t.work, { concurrency: LANES })),
  mapParts: stage((t) =>
    m.mapParts(
      (payload) => [payload],
      (parts) => m.pipe(parts, m.mapPayload(t.work)),
    ),
  ),
  flatMapPayload: before(() => m.flatMapPayload((payload) => [payload])),
  filter: before(() => m.filter(() => true, { otherwise: 'ack' })),
  through: before(() =>
    m.through(async function* (deliveries) {
      yield* deliveries
    }),
  ),
  bulkhead: before(() => m.bulkhead({ concurrency: 2 })),
  oneAtATime: before(() => m.oneAtATime()),
  circuitBreaker: before(() => m.circuitBreaker({ failures: 2, windowMs: HOUR_MS, halfOpenAfterMs: HOUR_MS })),
  rateLimit: before(() => m.rateLimit({ limit: 100, perMs: 1_000 })),
  'a shared rateLimit': before(({ name, backend }) => m.rateLimit({ name, backend, limit: 100, perMs: 1_000 })),
  deadLetter: before(({ other }) => m.deadLetter({ to: other })),
  outlastOutages: before(() => m.outlastOutages()),
  retryInPlace: before(() => m.retryInPlace({ times: 2, baseMs: HOUR_MS, maxMs: HOUR_MS })),
  retryLater: before(() => m.retryLater({ baseMs: HOUR_MS, maxMs: HOUR_MS })),

  'a merge with one lane': flow((t) => m.pipe(merged(t), m.mergeMap(t.handler, 1))),
  'a merge under runWorker': {
    consume: (t) =>
      m.runWorker(m.pipe(merged(t), m.mergeMap(t.handler, LANES)), { handleSignals: false, signal: t.signal }),
  },
  'a merge with priorities and a reserve': flow(({ queue, other, handler }) =>
    m.pipe(
      m.merge([
        [other.source(), { reserve: 1 }],
        [queue.source(), { priority: 1 }],
      ]),
      m.mergeMap(handler, LANES),
    ),
  ),
  'a merge before a rateLimit': flow((t) =>
    m.pipe(merged(t), m.rateLimit({ limit: 10, perMs: 1_000, burst: 1 }), m.mergeMap(t.handler, LANES)),
  ),
  'a merge before an operator of RxJS': flow((t) =>
    m.pipe(
      merged(t),
      rx.tap(() => {}),
      m.mergeMap(t.handler, LANES),
    ),
  ),

  'a loop of for await': {
    async consume({ queue, settle, signal }) {
      for await (const delivery of queue.source({ signal })) await settle(delivery)
    },
  },
  'a loop of receive': loop(({ queue, signal }) => queue.receive({ signal })),
  // A call claims, subscribes to hints, claims again, and unsubscribes.
  'a loop of receive with a timeout': loop(({ queue, signal }) => queue.receive({ signal, timeoutMs: 50 }), 2),
  'a loop of tryReceive': loop(({ queue, signal }) => queue.tryReceive({ signal }), 2),

  "until: 'idle'": {
    ...flow((t) => m.pipe(t.queue.source({ until: 'idle' }), m.mergeMap(t.handler, LANES))),
    prepare: (queue) => queue.enqueue('keeps the source going', { delayMs: HOUR_MS }),
  },
  'drain of a merge': {
    // The second source polls for its end too.
    pollsPerSecond: 2,
    consume: (t) => m.drain(m.pipe(merged(t), m.mergeMap(t.handler, LANES)), { signal: t.signal }),
    async prepare(_, scene) {
      const other = scene.queue(scene.producer, {}, '-other')
      await other.pause()
      await other.enqueue('keeps the drain going')
    },
  },

  'a group of a topic': {
    lacksEtcd: true,
    open: (scene, backend, options) => new m.Topic<string>(scene.name, { ...scene.on(backend), ...options }).group('g'),
    consume: ({ queue, handler, signal }) => queue.work(handler, { signal }),
  },
  'a worker with schedules': {
    prepare: (queue, scene) =>
      new Schedules(scene.name, scene.on(scene.producer)).set('daily', queue, 'due', { cron: '0 0 29 2 *' }),
    consume: ({ name, backend, queue, handler, signal }) =>
      Promise.all([new Schedules(name, { backend }).work({ signal }), queue.work(handler, { signal })]),
  },
}

function toolsOf(scene: Scene, backend: m.Backend, queue: m.Queue<string>): Tools {
  const { name, signal, work } = scene
  const handler = ({ payload }: Delivery) => work(payload)
  const settle = (delivery: Delivery) =>
    handler(delivery).then(
      () => delivery.ack(),
      () => delivery.requeue({ delayMs: HOUR_MS }),
    )
  return { name, signal, work, backend, queue, other: scene.queue(backend, {}, '-other'), handler, settle }
}

function caseOf(way: Way, { options, prepare, begin, end }: Reason): Case {
  return async (scene) => {
    const open = async (backend: m.Backend) => way.open?.(scene, backend, options) ?? scene.queue(backend, options)
    const queue = await open(scene.producer)
    await prepare?.(queue)
    await way.prepare?.(queue, scene)
    scene.start(async (backend) => way.consume(toolsOf(scene, backend, await open(backend))))
    await queue.enqueue('first')
    await scene.untilSeen('first')
    await begin?.(queue, scene)
    scene.end = end && (() => end(queue, scene))
  }
}

export const QUEUE_GROUPS: readonly Group[] = Object.entries(WAYS).flatMap(([title, way]) => {
  const groupOf = (title: string, reasons: Record<string, Reason>): Group => {
    const cases = Object.entries(reasons).map(([name, reason]) => [name, caseOf(way, reason)])
    return { ...way, title, cases: Object.fromEntries(cases) }
  }
  if (!way.hasGaps) return [groupOf(title, { ...REASONS, ...(WITH_POLICY.test(title) && { 'an outage': OUTAGE }) })]
  // A handler that hangs keeps its backend listening. That would hide a loop that connects for each call.
  const { 'a key whose handlers hang': hangs, ...others } = REASONS
  return [groupOf(title, others), groupOf(`${title}, with handlers that hang`, { hangs })]
})
