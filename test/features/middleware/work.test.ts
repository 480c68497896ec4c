import {
  batch,
  collect,
  concatMap,
  consume,
  type Delivery,
  type Failure,
  forEach,
  HandlerTimeoutError,
  handle,
  type Middleware,
  merge,
  mergeMap,
  mergeMapSettled,
  pipe,
  Queue,
  type QueueSource,
  retryInPlace,
  run,
  Topic,
} from 'millrace'
import { Task } from 'millrace/workflow'
import * as rx from 'rxjs'
import { aroundEach, describe, expect, it } from 'vitest'
import { asyncContext } from '../../support/async-context.ts'
import { onFakeClock } from '../../support/fake-clock.ts'
import { backendOfTest } from '../../support/middleware/kit.ts'
import { expectStats } from '../../support/queues.ts'
import { gate, tick } from '../../support/wait.ts'
import { aborted, all } from '../../support/workflow/world.ts'

type Work = NonNullable<Middleware['work']>

async function filled(work: Work, ids = 'a', name = 'orders', backend = backendOfTest()) {
  const queue = new Queue<string>(name, { backend, middleware: [{ work }] })
  await queue.enqueueAll([...ids].map((id) => ({ id, payload: id })))
  return { queue, source: queue.source({ until: 'empty' }) }
}

/** Fulfils with the errors of the failed attempts. */
async function errorsOf(source: QueueSource<string>, handler: (delivery: Delivery<string>) => unknown, more = {}) {
  const failures: Failure[] = []
  await consume(source, handler, { onFailure: (failure) => failures.push(failure), ...more })
  return failures.map(({ error }) => error as Error)
}

const fails = () => Promise.reject(new Error('no'))

aroundEach(onFakeClock)

describe('work wraps each kind of handler, which runs in the context of next', () => {
  type Step = () => Promise<void>
  const KINDS: Record<string, (source: QueueSource<string>, step: Step) => Promise<unknown>> = {
    consume: (source, step) => consume(source, step),
    mergeMap: (source, step) => run(pipe(source, mergeMap(step, 1))),
    mergeMapSettled: (source, step) => run(pipe(source, mergeMapSettled(step, 1))),
    concatMap: (source, step) => run(pipe(source, concatMap(step))),
    handle: (source, step) => run(source.pipe(rx.concatMap(handle(step)))),
    forEach: (source, step) => forEach(source, (delivery) => step().then(() => delivery.ack())),
    'a batch': (source, step) => run(pipe(source, batch({ size: 1, withinMs: 1 }), concatMap(step))),
    'an Observable': (source, step) => consume(source, () => rx.defer(step)),
    'an async generator': (source, step) =>
      consume(source, async function* () {
        yield 1
        yield await step()
      }),
  }

  it.each(Object.entries(KINDS))('%s', async (_, start) => {
    const storage = asyncContext()
    const log: string[] = []
    const { queue, source } = await filled(async ({ queue, deliveries }, next) => {
      log.push(`${queue} begins in ${storage.getStore()}`)
      // The way to enter a context that leaks most easily.
      storage.enterWith(`${deliveries[0]?.id}`)
      await next()
      log.push('ends')
    }, 'ab')
    await start(source, () => tick().then(() => void log.push(`handles in ${storage.getStore()}`)))
    expect(log).toEqual(['a', 'b'].flatMap((id) => ['orders begins in undefined', `handles in ${id}`, 'ends']))
    await expectStats(queue, { ackedTotal: 2 })
  })

  it('each run of retryInPlace, and of a batch that has failed', async () => {
    const runs: string[] = []
    const { source } = await filled(({ deliveries }, next) => {
      runs.push(deliveries.map(({ id }) => id).join(''))
      return next()
    }, 'ab')
    await run(pipe(source, retryInPlace({ times: 1 }), batch({ size: 2, withinMs: 100 }), concatMap(fails)))
    expect(runs).toEqual(['ab', 'ab', 'a', 'b'])
  })

  it('the groups of a topic and a task, the first middleware outermost', async () => {
    const log: string[] = []
    const naming = (name: string): Middleware => ({
      work: ({ queue }, next) => (log.push(`${name} ${queue}`) && next()) as never,
    })
    const options = { backend: backendOfTest(), middleware: [naming('outer'), naming('inner')] }
    const topic = new Topic('news', options)
    const source = topic.source({ group: 'mail', until: 'empty' })
    await topic.publish(1)
    await consume(source, () => {})
    const task = new Task<number, number>('double', options)
    task.work(({ payload }) => 2 * payload).catch(() => {})
    expect(await task.request(2)).toBe(4)
    expect(log).toEqual(['outer @topic/news/mail', 'inner @topic/news/mail', 'outer double', 'inner double'])
  })
})

describe('the end of work', () => {
  it.each<[string, Work, unknown[]]>([
    ['returns nothing, the result of the handler stays', async (_, next) => void (await next()), ['a']],
    ['returns a value, that is the result', (_, next) => next().then((result) => `${result}!`), ['a!']],
    ['returns a value without next, that is the result', async () => 'cached', ['cached']],
    ['returns nothing without next, no value is emitted', async () => {}, []],
  ])('when it %s', async (_, work, results) => {
    const { queue, source } = await filled(work)
    expect(
      await collect(
        pipe(
          source,
          concatMap(({ id }) => id),
        ),
      ),
    ).toEqual(results)
    await expectStats(queue, { ackedTotal: 1 })
  })

  it('acks a message of forEach that it has handled by itself', async () => {
    const { queue, source } = await filled(async () => {})
    await forEach(source, fails)
    await expectStats(queue, { ackedTotal: 1 })
  })

  it('acks a message whose error it has caught', async () => {
    const { queue, source } = await filled((_, next) => next().catch(() => {}))
    expect(await errorsOf(source, fails)).toEqual([])
    await expectStats(queue, { ackedTotal: 1 })
  })

  it.each<[string, Work, string]>([
    ['a synchronous throw', () => JSON.parse(''), 'JSON'],
    ['a forgotten await', async (_, next) => void next(), 'no'],
    ['a forgotten await before a long wait', (_, next) => void next() ?? tick().then(tick), 'no'],
    ['a catch that is not awaited', async (_, next) => void next().catch(() => {}), 'no'],
    ['a second call of next', (_, next) => next().catch(next), 'middleware[0].work called next() twice'],
    ['a return of next itself', (_, next) => next as never, 'middleware[0].work returned a function'],
    ['a promise of a function', async (_, next) => () => next(), 'middleware[0].work returned a function'],
  ])('fails the attempt after %s', async (_, work, text) => {
    const { queue, source } = await filled(work)
    let runs = 0
    const errors = await errorsOf(source, () => tick().then(() => ++runs && fails()))
    expect(errors.map(({ message }) => message)).toEqual([expect.stringContaining(text)])
    expect(runs).toBeLessThan(2)
    await expectStats(queue, { delayed: 1 })
  })

  it('names the first error in the dead letter after a second call of next', async () => {
    const { queue, source } = await filled((_, next) => next().catch(next))
    await queue.configure({ maxDeliveries: 1 })
    const error = new Error('out of stock')
    const [failure] = await errorsOf(source, () => Promise.reject(error))
    expect(failure?.cause).toBe(error)
    expect(await queue.explain('a')).toMatchObject({
      state: 'dead',
      reason: expect.stringMatching(/twice.*retryInPlace.*out of stock/),
    })
  })

  it('lets no handler begin later, and warns of the try', async () => {
    const warned = gate<{ message: string }>()
    const work: Work = async (_, next) => void setImmediate(next)
    const queue = new Queue<string>('late', {
      backend: backendOfTest(),
      middleware: [{ work }],
      onWarning: warned.open,
    })
    await queue.enqueue('a')
    let runs = 0
    await consume(queue.source({ until: 'empty' }), () => runs++)
    expect((await warned.promise).message).toContain('middleware[0].work called next() after it had ended')
    expect(runs).toBe(0)
  })

  it('aborts a handler that it has left behind with an error', async () => {
    const { queue, source } = await filled((_, next) => Promise.race([next(), fails()]))
    const left = gate<unknown>()
    await errorsOf(source, ({ signal }) => aborted(signal).catch(left.open))
    expect(await left.promise).toMatchObject({ name: 'AbortError' })
    await expectStats(queue, { delayed: 1 })
  })

  it('counts towards timeoutMs, and sees the timeout of its handler', async () => {
    const seen: unknown[] = []
    const hang = () => new Promise<never>(() => {})
    const { source } = await filled(
      ({ deliveries }, next) =>
        deliveries[0]?.id === 'a' ? hang() : next().catch((error) => seen.push(error) && Promise.reject(error)),
      'ab',
    )
    const errors = await errorsOf(source, ({ signal }) => aborted(signal).catch(fails), { timeoutMs: 5, graceMs: 5 })
    expect(errors).toEqual([expect.any(HandlerTimeoutError), seen[0]])
    expect(errors[1]?.cause).toMatchObject({ message: 'no' })
  })
})

describe('a batch of two queues', () => {
  async function merged(work: Work, handler: (ids: string) => unknown) {
    const backend = backendOfTest()
    const own = await filled(work, 'a', 'own', backend)
    const other = await filled((_, next) => next(), 'b', 'other', backend)
    const onBatch = (members: Delivery<string>[]) => handler(members.map(({ id }) => id).join(''))
    await run(
      pipe(
        merge([
          [own.source, {}],
          [other.source, {}],
        ]),
        batch({ size: 2, withinMs: 1_000 }),
        concatMap(onBatch),
      ),
    )
    return { own: own.queue, other: other.queue }
  }

  it('shows a middleware only its own messages, and runs the handler on those that it has not handled', async () => {
    const log: unknown[] = []
    const { own, other } = await merged(
      async ({ queue, deliveries }) => void log.push([queue, deliveries.length]),
      (ids) => log.push(ids),
    )
    expect(log).toEqual([['own', 1], 'b'])
    for (const queue of [own, other]) await expectStats(queue, { ackedTotal: 1 })
  })

  it('lets a middleware catch errors only for its own messages', async () => {
    const { own, other } = await merged((_, next) => next().catch(() => {}), fails)
    await expectStats(own, { ackedTotal: 1 })
    await expectStats(other, { delayed: 1 })
  })
})

describe('a cancel', () => {
  it.each<[string, (delivery: Delivery<string>) => unknown]>([
    ['an async function', ({ signal }) => aborted(signal)],
    ['a stream', () => rx.NEVER],
  ])('releases the message of %s, although a middleware catches every error', async (_, handler) => {
    const begun = gate()
    const { queue, source } = await filled((_, next) => Promise.allSettled([next(), begun.open()]))
    const consuming = consume(source, handler)
    await begun.promise
    await source.stop()
    expect(await consuming).toMatchObject({ released: 1, acked: 0 })
    expect(await all(queue.peek())).toMatchObject([{ state: 'ready', attempt: 1 }])
  })

  it('releases the message of a hung middleware after the grace, and its handler never begins', async () => {
    const [begun, goOn, refused] = [gate(), gate(), gate<unknown>()]
    const { queue, source } = await filled(async (_, next) => {
      begun.open()
      await goOn.promise
      await next().then(refused.fail, refused.open)
    })
    const consuming = consume(source, () => {}, { graceMs: 1 })
    await begun.promise
    await source.stop()
    await consuming
    goOn.open()
    expect(await refused.promise).toMatchObject({ name: 'AbortError' })
    await expectStats(queue, { ready: 1 })
  })

  it('of a message that waits in a middleware does not end forEach', async () => {
    const { queue, source } = await filled(async ({ deliveries: [first] }, next) => {
      if (first?.id === 'a') await Promise.allSettled([queue.cancel('a'), aborted(first.signal)])
      return next()
    }, 'ab')
    await forEach(source, (delivery) => delivery.ack())
    await expectStats(queue, { cancelledTotal: 1, ackedTotal: 1 })
  })
})
