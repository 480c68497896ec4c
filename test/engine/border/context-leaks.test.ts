import { AsyncLocalStorage } from 'node:async_hooks'
import {
  batch,
  concatMap,
  consume,
  type Delivery,
  deadLetter,
  filter,
  forEach,
  handle,
  json,
  mapPayload,
  pipe,
  type QueueOptions,
  type QueueSource,
  retryInPlace,
  retryLater,
  run,
} from 'millrace'
import * as rx from 'rxjs'
import { afterEach, aroundEach, expect, it } from 'vitest'
import { inBackground } from '../../../src/contract/runtime/background.ts'
import { onFakeClock, pass } from '../../support/fake-clock.ts'
import { memoryQueue } from '../../support/queues.ts'

const tenant = new AsyncLocalStorage<string>()
const seen: (string | undefined)[] = []

aroundEach(onFakeClock)
afterEach(() => {
  seen.length = 0
  tenant.disable()
})

/** Notes the context in which user code begins, and then changes that context. */
function enter<V>(value?: V): V {
  seen.push(tenant.getStore())
  tenant.enterWith('leaked')
  return value as V
}

function fail(): never {
  throw enter(new Error('down'))
}

async function* generate(): AsyncGenerator<void> {
  yield enter()
}

async function filledWith(options: Partial<QueueOptions<number>> = {}) {
  const { queue } = memoryQueue<number>({ maxDeliveries: 2, onWarning: () => {}, ...options })
  for (const payload of [1, 2, 3]) await queue.enqueue(payload)
  return queue
}

it.each<[string, (source: QueueSource<number>) => Promise<unknown>]>([
  ['a handler', (source) => consume(source, () => enter())],
  ['a generator', (source) => consume(source, generate)],
  ['an Observable', (source) => consume(source, () => rx.defer(() => enter(rx.EMPTY)))],
  [
    'a handler in handle',
    (source) => run(pipe(source, rx.concatMap(handle(generate)), rx.concatMap(handle(generate)))),
  ],
  ['forEach', (source) => forEach(source, (d) => enter(d).ack())],
  ['a subscriber', (source) => source.forEach((d) => void enter(d).ack())],
  [
    'an operator of RxJS',
    (source) =>
      consume(
        pipe(
          source,
          rx.concatMap(async (d) => enter(d)),
        ),
        () => enter(),
      ),
  ],
  ['an observer of results', (source) => run(pipe(source, concatMap(generate), rx.tap(enter)))],
  [
    'filter and mapPayload',
    (source) =>
      pipe(
        source,
        filter(() => enter(true), { otherwise: 'ack' }),
        mapPayload(enter),
      ).forEach((d) => void d.ack()),
  ],
  [
    'the key of a batch',
    (source) =>
      run(
        pipe(
          source,
          batch({ size: 2, withinMs: 1, by: (d) => enter(d.id) }),
          concatMap(() => enter()),
        ),
      ),
  ],
  [
    'a policy or onFailure',
    (source) =>
      run(
        pipe(
          source,
          deadLetter({ when: () => enter(false) }),
          retryInPlace({ times: 1 }),
          retryLater(() => enter(1)),
          concatMap(fail),
        ),
        { onFailure: enter },
      ),
  ],
  [
    'a listener of events',
    (source) => {
      source.events.subscribe(enter)
      source.events.pipe(rx.tap(enter)).subscribe()
      return consume(source, () => {})
    },
  ],
])('the context that %s enters reaches no later call', async (_, work) => {
  const queue = await filledWith()
  await tenant.run('worker', () => work(queue.source({ until: 'idle' })))
  expect(new Set(seen)).toEqual(new Set(['worker']))
})

it.each<[string, Partial<QueueOptions<number>>]>([
  [
    'a codec',
    {
      codec: {
        name: 'own',
        encode: (n: number) => json().encode(enter(n)),
        decode: (bytes) => json<number>().decode(enter(bytes)),
      },
    },
  ],
  [
    'a schema',
    { schema: { '~standard': { version: 1, vendor: 'own', validate: (value) => enter({ value: value as number }) } } },
  ],
  [
    'a middleware',
    { middleware: [{ enqueue: ({ entries }, next) => next(enter(entries)), work: (_, next) => enter(next)() }] },
  ],
  ['onWarning', { onWarning: enter }],
])('the context that %s enters reaches neither its caller nor a later call', async (_, options) => {
  await tenant.run('program', async () => {
    const queue = await filledWith(options)
    await consume(queue.source({ until: 'idle' }), () => Promise.reject(new Error('down')))
    enter()
  })
  expect(new Set(seen)).toEqual(new Set(['program']))
})

it('the context that an abort listener enters does not reach that of the next message', async () => {
  const source = (await filledWith()).source()
  const working = consume(
    source,
    ({ signal }) => new Promise((resolve) => signal.addEventListener('abort', () => resolve(enter()))),
    { concurrency: 3 },
  )
  await pass(10)
  await Promise.all([tenant.run('stop', () => source.stop()), working])
  expect(seen).toEqual(['stop', 'stop', 'stop'])
})

it('a handler that logs does not pass its context to the renewals of other messages', async () => {
  const source = (await filledWith()).source({ until: 'empty', maxLeaseMs: 60_000 })
  source.events.subscribe(({ type }) => type === 'stuck' && enter())
  const handler = ({ payload, log }: Delivery<number>) =>
    payload === 1
      ? tenant.run('first', () =>
          pass(10)
            .then(() => log('a'))
            .then(() => pass(2_000)),
        )
      : pass(75_000)
  await tenant.run('worker', () => consume(source, handler, { concurrency: 3 }))
  expect(new Set(seen)).toEqual(new Set(['worker']))
})

it('background work begins without the context that earlier background work has entered', () => {
  inBackground(enter)
  inBackground(enter)
  expect(seen).toEqual([undefined, undefined])
})

it.each([
  ['stream', () => rx.defer(() => enter(rx.EMPTY))],
  // biome-ignore lint/suspicious/noThenProperty: the query of an ORM starts in its then()
  ['lazy query', () => ({ then: (resolve: () => void) => enter(resolve)() })],
])('the %s that a handler returns runs in the context that the handler has entered', async (_, result) => {
  await consume((await filledWith()).source({ until: 'empty' }), ({ payload }) => {
    tenant.enterWith(`tenant ${payload}`)
    return result()
  })
  expect(seen).toEqual(['tenant 1', 'tenant 2', 'tenant 3'])
})
