/** What a log shows of the objects that users get. `pino.long.test.ts` has a real logger. */
import { inspect } from 'node:util'
import {
  batch,
  drain,
  flatMapPayload,
  mergeMap,
  PayloadError,
  pipe,
  Queue,
  rateLimit,
  runWorker,
  Topic,
} from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { Schedules, Task, Workflow } from 'millrace/workflow'
import { map } from 'rxjs'
import { describe, expect, it, onTestFinished } from 'vitest'
import { filled, memoryQueue } from '../support/queues.ts'

const asJson = (value: unknown) => JSON.parse(JSON.stringify(value))

/** Loggers that merge an object into their line read its own fields, as a spread does. */
function expectNoInternals(value: object): void {
  for (const each of [value, { ...value }])
    for (const text of [JSON.stringify(each), inspect(each, { depth: null })]) {
      expect(text).not.toMatch(/token|bytes|driver|session/)
      expect(text.length, text).toBeLessThan(1_500)
    }
}

describe('a delivery', () => {
  it('shows its message', async () => {
    const { queue } = memoryQueue()
    const message = { id: 'a', key: 'anna', headers: { trace: '7' } }
    await queue.enqueue('mail', message)
    const delivery = await queue.receive()
    const { enqueuedAt } = delivery
    const counts = { attempt: 1, deliveryCount: 1, priority: 0 }
    expect(asJson(delivery)).toEqual({ ...message, ...counts, queue: queue.name, enqueuedAt, payload: 'mail' })
    expect(inspect(delivery)).toMatch(/^Delivery {\n {2}queue: .*payload: 'mail'\n}$/s)
    expect(inspect({ delivery }, { depth: 0 })).toBe('{ delivery: [Delivery] }')
    await delivery.ack()
  })

  it('shows nothing of the steps that it has passed', async () => {
    const { source } = await filled('ab')
    const seen: object[] = []
    const limit = rateLimit({ limit: 9, perMs: 1 })
    const keep = mergeMap((rows) => void seen.push(...rows), { concurrency: 1, timeoutMs: 60_000 })
    const split = flatMapPayload((text) => [...text])
    await runWorker(pipe(source, split, limit, batch({ size: 2, withinMs: 60_000 }), keep), { handleSignals: false })
    expect(asJson(seen)).toMatchObject([...'ab'].map((payload, index) => ({ payload, part: [index] })))
    for (const row of seen) expectNoInternals(row)
  })

  it('can be printed if its payload refers back to it', async () => {
    const delivery = await (await filled({})).queue.receive()
    delivery.payload.delivery = delivery
    expect(inspect(delivery, { depth: null })).toContain('delivery: [Delivery]')
    await delivery.ack()
  })

  it('is still no payload', async () => {
    const { queue } = await filled('a')
    const delivery = await queue.receive()
    await expect(queue.enqueue(delivery)).rejects.toThrow(PayloadError)
    await delivery.ack()
  })
})

it('a source, its flows and its iterator show no internals while they work', async () => {
  const { queue, source } = await filled('a')
  const iterator = source[Symbol.asyncIterator]()
  const { value } = await iterator.next()
  expect(inspect(source)).toBe(`QueueSource { queue: '${queue.name}' }`)
  for (const each of [source, source.events, iterator, map(String)(source), pipe(source, mergeMap(String, 1))])
    expectNoInternals(each)
  await value.ack()
  await iterator.return()
})

it('a backend, and each object that has one, shows its name', () => {
  const backend = memoryBackend()
  onTestFinished(() => backend.close())
  expect(inspect(backend)).toBe("Backend { name: 'memory' }")
  for (const Class of [Queue, Topic, Task, Workflow, Schedules]) {
    const named = new Class('mails', { backend })
    expect(asJson(named)).toMatchObject({ name: 'mails' })
    expectNoInternals(named)
  }
})

it('a run, its step and the arguments of middleware show no internals', async () => {
  const seen: object[] = []
  const middleware = [{ work: (call, next) => seen.push(call, ...call.deliveries) && next() }]
  await using order = new Workflow('order', { backend: memoryBackend(), middleware })
  order.work((run) => run.do('pay', (step) => void seen.push(run, step))).catch(() => {})
  await order.start(1, { id: 'a' })
  await order.outcome('a')
  expect(asJson(seen)).toContainEqual({ id: 'a' })
  for (const each of seen) expectNoInternals(each)
})

describe('as JSON', () => {
  const loop = {}
  loop.self = loop

  it.each([
    [7n, '7n'],
    [loop, 'an instance of Object'],
    [new Date(0), '1970-01-01T00:00:00.000Z'],
  ])('an error has its message, and the value %o of a wrong option', async (value, shown) => {
    const error = await memoryQueue()
      .queue.enqueue(1, { priority: value })
      .catch((thrown) => thrown)
    const { name, code, field, message } = error
    expect(asJson(error)).toEqual({ name, code, field, message, value: shown })
  })

  it('an error has its stack for a program that lists its names', () => {
    const error = new PayloadError('payload', 1, 'is odd', { cause: 'a rule' })
    const logged = JSON.parse(JSON.stringify(error, Object.getOwnPropertyNames(error)))
    expect(logged).toMatchObject({ stack: error.stack, cause: 'a rule' })
  })

  it('a replacer still finds the errors in a failure, with their classes, stacks and causes', async () => {
    class HttpError extends Error {
      readonly #status = 400
      readonly first = new Error('the first try')
      get status() {
        return this.#status
      }
    }
    const error = new HttpError('refused', { cause: new PayloadError('payload', 1, 'is odd') })
    function replacer(_: string, value: unknown) {
      if (value instanceof HttpError) return [value.stack, value.status, value.cause, value.first]
      return value instanceof Error ? value.stack : value
    }
    const lines: string[] = []
    const fail = mergeMap(() => Promise.reject(error), 1)
    await drain(pipe((await filled('a')).source, fail), {
      onFailure: (each) => lines.push(JSON.stringify(each, replacer)),
    })
    expect(JSON.parse(lines[0]).error).toEqual([error.stack, 400, error.cause.stack, error.first.stack])
  })

  it('a failure reaches each observer, also if the first one freezes it', async () => {
    const { source } = await filled('a')
    const events: object[] = []
    source.events.subscribe(Object.freeze)
    source.events.subscribe((event) => event.type === 'failed' && events.push(event))
    const fail = mergeMap(() => Promise.reject(new Error('refused')), 1)
    await drain(pipe(source, fail), { onFailure() {} })
    expect(asJson(events)).toMatchObject([{ error: { message: 'refused' } }])
  })

  it('a failure has the text of its error, also if that error contains itself', async () => {
    const { source } = await filled('a')
    const error = Object.assign(new Error('refused'), { status: 400, socket: loop })
    const failures: object[] = []
    source.events.subscribe((event) => event.type === 'failed' && failures.push(event))
    const fail = mergeMap(() => Promise.reject(error), 1)
    const summary = await drain(pipe(source, fail), { onFailure: (failure) => failures.push(failure) })
    const shown = { id: 'm0', error: { name: 'Error', message: 'refused', status: 400 } }
    expect(asJson(failures)).toMatchObject([shown, shown])
    expect(failures[0].error).toBe(error)
    expect(asJson(summary)).toMatchObject({ requeued: 1 })
  })
})
