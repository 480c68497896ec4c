/**
 * Each place in which user code gets a signal, by the export that provides the place. An operator that calls no such code has
 * a handler downstream, which a cancel must reach through that operator.
 */
import { Writable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import * as m from 'millrace'
import * as rx from 'rxjs'
import { pass } from '../../../support/fake-clock.ts'
import type { Code, Form } from './code.ts'

type Step = m.Operator<never, unknown>

export interface Tools {
  readonly code: Code
  /** The code in the form of the case. */
  readonly call: (delivery: m.Delivery<unknown>) => never
  /** Has a `timeoutMs` if that is the cancel of the case. */
  readonly limit: { readonly timeoutMs?: number }
  readonly queue: m.Queue
  readonly other: m.Queue
}

export interface Place {
  /** The code runs when the work on its message is done, so the message may be acked. */
  readonly followsWork?: boolean
  readonly name?: string
  /** Default: only an async function. */
  readonly forms?: readonly Form[]
  readonly hasTimeout?: boolean
  /** The operators after the source. The cancel of the case decides who runs them. */
  readonly steps?: (tools: Tools) => Step[]
  /** A sink or a loop that runs the code itself. */
  readonly sink?: (source: m.Flow<m.Delivery<unknown>>, options: m.SinkOptions, tools: Tools) => Promise<unknown>
  readonly middleware?: (tools: Tools) => m.Middleware
  /** The pipeline refuses a source with `autoAck`, or runs the code before that ack. */
  readonly lacksAutoAck?: boolean
  /** A stop gives this code no time while its message is unsettled. */
  readonly isReleasedAtOnce?: boolean
  /** The code gets a part that has ended, so the code cannot settle its message. */
  readonly cannotSettle?: boolean
  /** Each value is a cursor, so `maxLeaseMs` never ends. */
  readonly showsProgress?: boolean
  /** Millrace does not know when this code ends. */
  readonly isLoop?: boolean
  /** The sink makes its own source. */
  readonly hasOwnSource?: boolean
  readonly hasNoSinkOptions?: boolean
}

const STREAMS: Form[] = ['an async function', 'an Observable', 'a generator']
const AS_HANDLER = { forms: STREAMS, hasTimeout: true }
const AS_STAGE = { hasTimeout: true, lacksAutoAck: true }
const WITHOUT_LANE = { isReleasedAtOnce: true, lacksAutoAck: true }

const idle = m.mergeMap(() => {}, 1)
const failing = m.mergeMap(() => Promise.reject(new Error('no')), 1)
const inBatches = m.batch({ size: 1, withinMs: 10 })
const inParts = (payload: unknown) => [payload]
const handlerOf = ({ call, limit }: Tools) => m.mergeMap(call, 1, limit)
const passOn = rx.tap(() => {})

/** The handler runs downstream of these operators. */
function before(operatorOf: () => Step): Place {
  return { hasTimeout: true, name: 'the handler downstream', steps: (tools) => [operatorOf(), handlerOf(tools)] }
}

/** The places of an async function without a lane. An RxJS operator upstream has seen the message, so `autoAck` acks first. */
function withoutLane(name: string, operatorOf: (tools: Tools) => Step): Place[] {
  return [
    { ...WITHOUT_LANE, name, steps: (tools) => [operatorOf(tools), idle] },
    { name: `${name}, after an RxJS operator`, steps: (tools) => [passOn, operatorOf(tools), idle] },
    {
      name: `${name}, for a part`,
      lacksAutoAck: true,
      steps: (tools) => [m.flatMapPayload(inParts), operatorOf(tools), idle],
    },
  ]
}

function ofSplit(
  splitBy: (split: (payload: unknown, delivery: m.Delivery<unknown>) => unknown, options: object) => Step,
): Place[] {
  return [
    { ...AS_STAGE, name: 'its function', steps: ({ call, limit }) => [splitBy((_, each) => call(each), limit), idle] },
    {
      ...AS_STAGE,
      name: 'its generator',
      steps: ({ call, limit }) => [
        splitBy(async function* (_, each) {
          yield await call(each)
        }, limit),
        idle,
      ],
    },
    {
      name: 'its cleanUp',
      followsWork: true,
      lacksAutoAck: true,
      cannotSettle: true,
      steps: ({ call }) => [splitBy(inParts, { cleanUp: (_, each) => call(each) }), idle],
    },
  ]
}

function asSink(sink: (flow: rx.Observable<unknown>, options: m.SinkOptions) => Promise<unknown>): Place[] {
  return [{ hasTimeout: true, sink: (source, options, tools) => sink(source.pipe(handlerOf(tools)), options) }]
}

export const PLACES: Record<string, readonly Place[]> = {
  mergeMap: [
    { ...AS_HANDLER, steps: (tools) => [handlerOf(tools)] },
    {
      hasTimeout: true,
      name: 'with prefetch',
      steps: ({ call, limit }) => [m.mergeMap(call, 1, { ...limit, prefetch: 2 })],
    },
    { ...AS_HANDLER, name: 'between RxJS operators', steps: (tools) => [passOn, handlerOf(tools), passOn] },
    {
      ...AS_HANDLER,
      name: 'resumable',
      showsProgress: true,
      forms: ['an Observable', 'a generator'],
      steps: ({ call, limit }) => [m.mergeMap(call, 1, { ...limit, resumable: true })],
    },
  ],
  concatMap: [{ ...AS_HANDLER, steps: ({ call, limit }) => [m.concatMap(call, limit)] }],
  mergeMapSettled: [{ ...AS_HANDLER, steps: ({ call, limit }) => [m.mergeMapSettled(call, 1, limit)] }],
  handle: [{ ...AS_HANDLER, steps: ({ call, limit }) => [rx.mergeMap(m.handle(call, limit), 1)] }],
  batch: [
    {
      ...AS_HANDLER,
      name: 'the handler of a batch',
      steps: ({ call, limit }) => [inBatches, m.mergeMap(([first]) => call(first), 1, limit)],
    },
    ...withoutLane('by', ({ call }) => m.batch({ size: 1, withinMs: 10, by: call })),
  ],
  batchSignal: [
    {
      hasTimeout: true,
      steps: ({ code, limit }) => [inBatches, m.mergeMap((all) => code.wait(all[0], m.batchSignal(all)), 1, limit)],
    },
  ],
  filter: withoutLane('its predicate', ({ call }) => m.filter(call, { otherwise: 'ack' })),
  mapPayload: [
    ...withoutLane('without options', ({ call }) => m.mapPayload((_, each) => call(each))),
    {
      ...AS_STAGE,
      name: 'as a stage',
      forms: ['an async function', 'an Observable'],
      steps: ({ call, limit }) => [m.mapPayload((_, each) => call(each), { concurrency: 1, ...limit }), idle],
    },
  ],
  mapBatch: [
    {
      ...AS_STAGE,
      steps: ({ call, limit }) => [
        inBatches,
        m.mapBatch((_, [first]) => call(first), { concurrency: 1, ...limit }),
        idle,
      ],
    },
  ],
  flatMapPayload: [
    ...ofSplit(m.flatMapPayload),
    { ...before(() => m.flatMapPayload(inParts)), lacksAutoAck: true },
    {
      name: 'setAside.when',
      lacksAutoAck: true,
      cannotSettle: true,
      steps: ({ call, other }) => [
        m.flatMapPayload(inParts, { setAside: { to: other, when: (_, part) => call(part) } }),
        failing,
      ],
    },
  ],
  mapParts: [
    ...ofSplit((split, options) => m.mapParts(split, (parts) => parts, options)),
    {
      ...AS_STAGE,
      name: 'the stage of its parts',
      steps: ({ call, limit }) => [
        m.mapParts(
          inParts,
          m.mapPayload((_, part) => call(part), { concurrency: 1, ...limit }),
        ),
        idle,
      ],
    },
  ],
  through: [
    {
      lacksAutoAck: true,
      steps: ({ call }) => [
        m.through(async function* (deliveries: AsyncIterable<m.Delivery<unknown>>) {
          for await (const delivery of deliveries) yield await call(delivery)
        }),
        idle,
      ],
    },
  ],
  route: [{ ...AS_STAGE, steps: (tools) => [m.route(() => 'only', { only: handlerOf(tools) })] }],
  broadcast: [{ ...AS_STAGE, steps: (tools) => [m.broadcast([handlerOf(tools), idle])] }],
  merge: [before(() => (source) => m.merge([source as m.Flow<m.Delivery<unknown>>]))],
  bulkhead: [{ ...before(() => m.bulkhead({ concurrency: 1, by: () => 'key' })), lacksAutoAck: true }],
  oneAtATime: [{ ...before(() => m.oneAtATime({ by: () => 'key' })), lacksAutoAck: true }],
  rateLimit: [before(() => m.rateLimit({ limit: 10, perMs: 100 }))],
  circuitBreaker: [before(() => m.circuitBreaker({ failures: 5, windowMs: 1_000, halfOpenAfterMs: 1_000 }))],
  outlastOutages: [before(() => m.outlastOutages())],
  retryInPlace: [before(() => m.retryInPlace({ times: 2 }))],
  retryLater: [
    { name: 'its delay', steps: ({ call }) => [m.retryLater((_attempt, _error, each) => call(each)), failing] },
  ],
  deadLetter: [{ name: 'when', steps: ({ call }) => [m.deadLetter({ when: (_, each) => call(each) }), failing] }],
  adaptive: [{ hasTimeout: true, steps: ({ call, limit }) => [m.mergeMap(call, m.adaptive({ max: 4 }), limit)] }],

  run: asSink(m.run),
  runWorker: asSink((flow, options) => m.runWorker(flow, { ...options, handleSignals: false })),
  collect: asSink(m.collect),
  drain: asSink(m.drain),
  consume: [
    { ...AS_HANDLER, sink: (source, options, { call, limit }) => m.consume(source, call, { ...options, ...limit }) },
  ],
  toQueue: [{ name: 'its map', sink: (source, options, { call, other }) => m.toQueue(source, other, call, options) }],
  forEach: [{ isLoop: true, sink: (source, options, { call }) => m.forEach(source, call, options) }],
  toReadable: [
    {
      isLoop: true,
      hasNoSinkOptions: true,
      sink: (source, _, { code }) =>
        pipeline(
          m.toReadable(source),
          new Writable({
            objectMode: true,
            write: (delivery, _encoding, done) => void code.wait(delivery).catch(done),
          }),
        ),
    },
  ],
  Queue: [
    ...(['work', 'runWorker'] as const).map(
      (method): Place => ({
        ...AS_HANDLER,
        name: method,
        hasOwnSource: true,
        lacksAutoAck: true,
        sink: (_, options, { call, limit, queue }) =>
          queue[method](call, { ...options, ...limit, ...(method === 'runWorker' && { handleSignals: false }) }),
      }),
    ),
    {
      name: 'the body of a loop',
      isLoop: true,
      hasNoSinkOptions: true,
      async sink(source, _, { call }) {
        for await (const delivery of source) await call(delivery)
      },
    },
    {
      name: 'work that a loop has left running',
      isLoop: true,
      hasNoSinkOptions: true,
      async sink(source, _, { code }) {
        for await (const delivery of source) {
          code.wait(delivery).catch(() => {})
          // The loop asks for its next message while the stop drains.
          await pass(550)
        }
      },
    },
    {
      name: 'the middleware work',
      hasTimeout: true,
      middleware: ({ call }) => ({ work: ({ deliveries }) => call(deliveries[0]) }),
      steps: ({ limit }) => [m.mergeMap(() => {}, 1, limit)],
    },
    {
      ...AS_STAGE,
      name: 'the middleware stageWork',
      middleware: ({ call }) => ({ stageWork: ({ deliveries }) => call(deliveries[0]) }),
      steps: ({ limit }) => [m.mapPayload((payload) => payload, { concurrency: 1, ...limit }), idle],
    },
  ],
}

/** These exports neither pass a delivery on, nor call user code with one. A `Topic` hands out the sources of a `Queue`. */
export const WITHOUT_PLACE =
  'Topic bytes checkpoint describeValue drawReport gracefulShutdown ignoreWarnings json pipe refused replied tokenExpired'.split(
    ' ',
  )
