import { mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { context, propagation, SpanKind, SpanStatusCode } from '@opentelemetry/api'
import Database from 'better-sqlite3'
import { batch, concatMap, consume, pipe, Queue, type QueueOptions, RetryAfter, run, Topic } from 'millrace'
import { contextOf, openTelemetry } from 'millrace/otel'
import { sqliteBackend } from 'millrace/sqlite'
import { Schedules, Task, Workflow } from 'millrace/workflow'
import { aroundEach, describe, expect, it } from 'vitest'
import { onFakeClock, pass } from '../support/fake-clock.ts'
import { backendOfTest } from '../support/middleware/kit.ts'
import { idOf, inSpan, linksOf, NAME, parentOf, startSdk, tracesOf } from '../support/otel/sdk.ts'
import { gate, tick } from '../support/wait.ts'
import { aborted, all } from '../support/workflow/world.ts'

const traced = (more: Partial<QueueOptions<unknown>> = {}) => ({
  backend: backendOfTest(),
  middleware: [openTelemetry()],
  ...more,
})
const drain = (queue: Queue, ...[work, options]: [Parameters<typeof consume>[1], Parameters<typeof consume>[2]?]) =>
  consume(queue.source({ until: 'idle' }), work, { retry: () => 0, onFailure: () => {}, ...options })
const inBackground = (work: Promise<unknown>) => void work.catch(() => {})

class CardRefused extends Error {}

aroundEach(onFakeClock)

describe('one message', () => {
  it('has a send span below the caller, and a process span below that, which is active in the handler', async () => {
    const orders = new Queue('orders', traced())
    // Later than the middleware, as in a program whose modules make their queues.
    const { spans } = startSdk()
    await inSpan('checkout', () => orders.enqueue(1, { id: 'seven' }))
    await drain(orders, () => tick().then(() => inSpan('charge', () => {})))
    const names = ['checkout', 'send orders', 'process orders', 'charge']
    const chain = await Promise.all(names.map(async (name) => (await spans(name))[0]))
    expect(chain.slice(1).map(parentOf)).toEqual(chain.slice(0, -1).map(idOf))
    expect(linksOf(chain[2])).toEqual([idOf(chain[1])])
    const shared = { 'messaging.system': 'millrace', [NAME]: 'orders', 'messaging.message.id': 'seven' }
    const operation = (name: string) => ({ 'messaging.operation.name': name, 'messaging.operation.type': name })
    expect(chain.slice(1, 3).map(({ kind, attributes }) => [kind, attributes])).toEqual([
      [SpanKind.PRODUCER, { ...shared, ...operation('send') }],
      [SpanKind.CONSUMER, { ...shared, ...operation('process'), 'messaging.millrace.attempt': 1 }],
    ])
  })

  it('has the server of its backend in both spans, as a run has', async () => {
    const { spans } = startSdk()
    const options = traced()
    Object.assign(options.backend, { server: { address: 'cache', port: 6380 } })
    const orders = new Queue('orders', options)
    await orders.enqueue(1)
    await drain(orders, () => {})
    await new Workflow('trip', options).start(1)
    for (const name of ['send orders', 'process orders', 'send @workflow/trip'])
      expect((await spans(name))[0].attributes).toMatchObject({ 'server.address': 'cache', 'server.port': 6380 })
  })

  it('links to its send span with parent: false, and keeps its baggage', async () => {
    const { spans } = startSdk()
    const orders = new Queue('orders', traced({ middleware: [openTelemetry({ parent: false })] }))
    const baggage = propagation.createBaggage({ tenant: { value: 'ada' } })
    await context.with(propagation.setBaggage(context.active(), baggage), () => orders.enqueue(1))
    const tenants: unknown[] = []
    await drain(orders, () => tenants.push(propagation.getActiveBaggage()?.getEntry('tenant')?.value))
    const [[send], [process]] = [await spans('send orders'), await spans('process orders')]
    expect([parentOf(process), linksOf(process), tenants]).toEqual([undefined, [idOf(send)], ['ada']])
  })

  it.each([[{}], [{ traceparent: '00-nonsense' }]])(
    'with the headers %j begins a trace, and is no child of the message before or of the worker',
    async (headers) => {
      const { spans } = startSdk()
      const options = traced()
      const orders = new Queue('orders', options)
      await orders.enqueue(1)
      await new Queue('orders', { backend: options.backend }).enqueue(2, { headers })
      await inSpan('worker', () => drain(orders, () => {}))
      const [[, second], [worker]] = [await spans('process orders', 2), await spans('worker')]
      expect([parentOf(second), linksOf(second)]).toEqual([undefined, [idOf(worker)]])
    },
  )

  it('gets no baggage from the start of its worker', async () => {
    startSdk()
    const orders = new Queue('orders', traced())
    await orders.enqueue(1)
    const start = propagation.setBaggage(context.active(), propagation.createBaggage({ tenant: { value: 'ada' } }))
    const seen: unknown[] = []
    await context.with(start, () => drain(orders, () => seen.push(propagation.getActiveBaggage())))
    expect(seen).toEqual([undefined])
  })

  it('is stored without its context if its headers have no room', async () => {
    startSdk()
    const orders = new Queue('orders', traced())
    await orders.enqueue(1, { headers: { big: 'x'.repeat(65_530) } })
    expect((await all(orders.peek())).map(({ headers }) => Object.keys(headers))).toEqual([['big']])
  })

  it('is stored and handled as it is without an SDK', async () => {
    const orders = new Queue('orders', traced())
    await orders.enqueue(1)
    const seen: unknown[] = []
    await drain(orders, (delivery) => seen.push(delivery.headers, contextOf(delivery)))
    expect(seen).toEqual([{}, expect.anything()])
  })

  it('shows the error of the store in its send span', async () => {
    const { spans } = startSdk()
    const orders = new Queue('orders', traced({ limits: { maxLength: 1 } }))
    await Promise.allSettled([orders.enqueue(1), orders.enqueue(2)])
    const types = (await spans('send orders', 2)).map(({ attributes }) => attributes['error.type'])
    expect(types.toSorted()).toEqual(['QueueFullError', undefined])
  })
})

it('a batch has links, and counts its messages', async () => {
  const { spans } = startSdk()
  const orders = new Queue('orders', traced())
  await orders.enqueueAll([{ payload: 1 }, { payload: 2 }])
  await orders.enqueue(3)
  await run(
    pipe(
      orders.source({ until: 'empty' }),
      batch({ size: 3, withinMs: 1_000 }),
      concatMap(() => {}),
    ),
  )
  const [[both, last], [process]] = [await spans('send orders', 2), await spans('process orders')]
  expect([parentOf(process), linksOf(process)]).toEqual([undefined, [both, both, last].map(idOf)])
  expect([both, last, process].map(({ attributes }) => attributes['messaging.batch.message_count'])).toEqual([
    2,
    undefined,
    3,
  ])
})

describe('a trace crosses', () => {
  it('retries, a dead letter and its requeue', async () => {
    const { spans } = startSdk()
    const orders = new Queue('orders', traced({ maxDeliveries: 2 }))
    await orders.enqueue(1)
    await drain(orders, () => Promise.reject(new CardRefused('no funds')))
    await orders.deadLetters.requeueAll()
    await drain(orders, () => {})
    const [[send], runs] = [await spans('send orders'), await spans('process orders', 3)]
    expect(runs.map(parentOf)).toEqual([send, send, send].map(idOf))
    expect(runs.map(({ attributes }) => [attributes['messaging.millrace.attempt'], attributes['error.type']])).toEqual([
      [1, 'CardRefused'],
      [2, 'CardRefused'],
      [1, undefined],
    ])
    expect(runs[0].status).toEqual({ code: SpanStatusCode.ERROR, message: 'Error: no funds' })
  })

  const MOVES: Record<string, (from: Queue, to: Queue) => Promise<unknown>> = {
    'a forward in a handler': (from, to) => drain(from, (delivery) => delivery.forward(to, 2)),
    'a forward after receive': async (from, to) => (await from.receive())?.forward(to, 2),
    'a move to a queue of dead letters': (from, to) =>
      drain(from, () => Promise.reject(new CardRefused()), {
        deadLetter: { to: to as Queue<never>, when: () => true },
      }),
  }

  it.each(Object.entries(MOVES))('%s', async (_, move) => {
    const { spans } = startSdk()
    const options = traced()
    const [from, to] = [new Queue('from', options), new Queue('to', options)]
    await from.enqueue(1)
    await inSpan('worker', () => move(from, to))
    await drain(to, () => {})
    const names = ['send from', 'process from', 'send to', 'process to']
    const chain = await Promise.all(names.map(async (name) => (await spans(name))[0]))
    expect(chain.slice(1).map(parentOf)).toEqual(chain.slice(0, -1).map(idOf))
  })

  it('a topic, into each group', async () => {
    const { spans } = startSdk()
    const topic = new Topic('news/today', traced())
    const groups = [await topic.group('mail'), await topic.group('audit')]
    await topic.publish(1)
    for (const group of groups) await drain(group, () => {})
    const [[send], runs] = [await spans('send news/today'), await spans('process news/today', 2)]
    expect(runs.map((span) => [parentOf(span), span.attributes['messaging.consumer.group.name']])).toEqual([
      [idOf(send), 'mail'],
      [idOf(send), 'audit'],
    ])
  })

  it('an outbox', async () => {
    const { spans } = startSdk()
    const file = join(mkdtempSync(join(tmpdir(), 'outbox-')), 'jobs.db')
    const orders = new Queue('orders', traced({ backend: backendOfTest(sqliteBackend(file)) }))
    await orders.stats()
    const db = new Database(file)
    db.transaction(() => orders.enqueueIn(db, 1))()
    db.close()
    await drain(orders, () => {})
    expect((await spans('process orders')).map(parentOf)).toEqual((await spans('send orders')).map(idOf))
  })

  it('each attempt of a closure, quick or slow, as a child of the start of its run', async () => {
    const { spans } = startSdk()
    const order = new Workflow('order', traced())
    const charge = async ({ attempt }: { attempt: number }) => {
      if (attempt === 1) throw new RangeError('declined')
      await pass(200)
      await inSpan('request', async () => {})
    }
    const losing = ({ signal }: { signal: AbortSignal }) => aborted(signal)
    inBackground(
      order.work((run) => Promise.race([run.do('charge', charge), run.do('lose', losing)]), { onFailure() {} }),
    )
    await order.outcome((await order.start(0)).id)
    const [start] = await spans('send @workflow/order', 1)
    const attempts = [...(await spans('step charge', 2)), ...(await spans('step lose', 1))]
    expect(
      attempts.map((span) => [
        parentOf(span),
        span.attributes['messaging.millrace.attempt'],
        span.attributes['error.type'],
      ]),
    ).toEqual([
      [idOf(start), 1, 'RangeError'],
      [idOf(start), 2, undefined],
      [idOf(start), 1, undefined],
    ])
    expect((await spans('request', 1)).map(parentOf)).toEqual([idOf(attempts[1])])
  })

  it('the steps, the sleeps and the child runs of a workflow, and keeps two runs apart', async () => {
    const { spans, all: ended } = startSdk()
    const options = traced()
    const charge = new Task<number>('charge', options)
    const [order, ship] = [new Workflow('order', options), new Workflow('ship', options)]
    inBackground(charge.work(() => {}))
    inBackground(ship.work((run) => run.map('parcels', charge, [1, 2])))
    inBackground(
      order.work(async (run) => {
        await run.step('charge', charge, 1)
        await run.sleep('nap', 1)
        await run.step('ship', ship, 1)
      }),
    )
    await Promise.all(['a', 'b'].map((id) => order.start(0, { id }).then(() => order.outcome(id))))
    const starts = await spans('send @workflow/order', 2)
    await spans('send charge', 4)
    for (const start of starts) {
      const own = ended().filter((span) => tracesOf([span, start]).size === 1)
      const count = (name: string) => own.filter((span) => span.name === name).length
      const names = [
        'process @workflow/order',
        'send @workflow/ship',
        'process @workflow/ship',
        'send charge',
        'process charge',
      ]
      expect(names.map(count)).toEqual([4, 1, 2, 2, 3])
    }
    expect(tracesOf(ended()).size).toBe(2)
  })

  it('no two slots of a schedule', async () => {
    const { spans } = startSdk()
    const options = traced()
    const [schedules, reports] = [new Schedules('shop', options), new Queue('reports', options)]
    await schedules.set('report', reports, 1, { everyMs: 5 })
    inBackground(inSpan('start', () => schedules.work()))
    inBackground(consume(reports.source(), () => {}))
    const runs = (await spans('process reports', 2)).slice(0, 2)
    expect(runs.map(parentOf)).toEqual((await spans('send reports', 2)).slice(0, 2).map(idOf))
    expect(tracesOf(runs).size).toBe(2)
  })
})

describe('a delivery without a handler', () => {
  it('has a span from its delivery to its settlement, whose context contextOf gives', async () => {
    const { spans, all: ended } = startSdk()
    const orders = new Queue('orders', traced())
    await orders.enqueue(1)
    for await (const delivery of orders.source({ until: 'empty' })) {
      await context.with(contextOf(delivery), () => inSpan('ship', tick))
      expect(ended().map(({ name }) => name)).not.toContain('process orders')
      await delivery.ack()
    }
    const [[send], [process, ...more], [ship]] = [
      await spans('send orders'),
      await spans('process orders'),
      await spans('ship'),
    ]
    expect([parentOf(ship), parentOf(process), more]).toEqual([idOf(process), idOf(send), []])
    expect(process.attributes['messaging.millrace.outcome']).toBe('acked')
  })

  it('is dated back to its delivery, and shows the error of fail()', async () => {
    const { spans } = startSdk()
    const orders = new Queue('orders', traced())
    await orders.enqueue(1)
    const delivery = await orders.receive()
    await pass(5)
    await delivery?.fail(new CardRefused())
    const [{ duration, attributes }] = await spans('process orders')
    expect(duration[0] * 1e3 + duration[1] / 1e6).toBe(5)
    expect(attributes).toMatchObject({ 'error.type': 'CardRefused', 'messaging.millrace.outcome': 'requeued' })
  })
})

describe('the status of a process span', () => {
  it.each<[string, Parameters<typeof consume>[1], string | undefined]>([
    ['a RetryAfter', () => Promise.reject(new RetryAfter(60_000)), undefined],
    ['release()', (delivery) => delivery.release(), undefined],
    ['a handler that a stop aborts', ({ signal }) => aborted(signal), undefined],
    ['a handler that hangs through a stop', () => new Promise(() => {}), undefined],
    ['fail()', (delivery) => delivery.fail(new TypeError()), 'TypeError'],
    ['a thrown text', () => Promise.reject('order 7 is bad'), '_OTHER'],
  ])('after %s', async (_, handler, type) => {
    const { spans } = startSdk()
    const orders = new Queue('orders', traced())
    await orders.enqueue(1)
    const stop = new AbortController()
    const once: typeof handler = (...given) => {
      if (type) setImmediate(() => stop.abort())
      else queueMicrotask(() => stop.abort())
      return handler(...given)
    }
    await consume(orders.source(), once, { signal: stop.signal, graceMs: 20, onFailure: () => {} })
    const [{ status, attributes }] = await spans('process orders')
    expect([status.code, attributes['error.type']]).toEqual([type ? SpanStatusCode.ERROR : SpanStatusCode.UNSET, type])
  })

  it('after a lease that a hung handler has lost', async () => {
    const { spans } = startSdk()
    const orders = new Queue('orders', traced())
    await orders.enqueue(1)
    const end = gate()
    inBackground(consume(orders.source({ leaseMs: 50, maxLeaseMs: 50 }), () => end.promise))
    expect((await spans('process orders'))[0].attributes['error.type']).toBe('LeaseLostError')
    end.open()
  })
})

it('refuses bad arguments', () => {
  expect(() => openTelemetry({ parent: 'no' } as never)).toThrow('openTelemetry.parent')
  expect(() => contextOf(undefined as never)).toThrow('contextOf.delivery')
})
