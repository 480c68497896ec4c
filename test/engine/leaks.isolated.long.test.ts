/** Repeats each ordinary round, and compares what stays reachable after 1,000 and after 10,000 rounds. No round waits for a timer. */
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import * as m from 'millrace'
import { messageEvents } from 'millrace/http'
import { memoryBackend } from 'millrace/memory'
import { Workflow } from 'millrace/workflow'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { gate, tick } from '../support/wait.ts'

setFlagsFromString('--expose-gc')
// Otherwise the forced collections drop megabytes of compiled code, which comes back in later rounds.
setFlagsFromString('--no-flush-bytecode')
const collectGarbage = runInNewContext('gc')

const [FEW, MANY] = [1_000, 10_000]
const MAX_BYTES = 100
const NO_OUTCOMES = { retention: { outcomesMs: 0 } }
const EMPTY = { until: 'empty' } as const

/** Finalizers run in a later turn, and free more. */
async function reachableBytes(): Promise<number> {
  for (let pass = 0; pass < 3; pass += 1) {
    await tick()
    collectGarbage()
  }
  return process.memoryUsage().heapUsed
}

async function bytesPerRound(round: () => Promise<unknown>): Promise<number> {
  for (let count = 0; count < FEW; count += 1) await round()
  let bytes = Number.POSITIVE_INFINITY
  // The compiler's output grows by up to 2.5 MB while the code gets hot. A leak shows in the next rounds too.
  for (let tries = 0; tries < 4 && bytes >= MAX_BYTES; tries += 1) {
    const before = await reachableBytes()
    for (let count = FEW; count < MANY; count += 1) await round()
    bytes = ((await reachableBytes()) - before) / (MANY - FEW)
  }
  return bytes
}

describe('a worker that subscribes again for each message keeps nothing', () => {
  const polled = (queue, polls) => polls.pipe(rx.exhaustMap(() => queue.source(EMPTY)))

  it.each([
    [
      'repeat',
      (queue, work, polls) => m.pipe(queue.source(EMPTY), m.mergeMap(work, 1), rx.repeat({ delay: () => polls })),
    ],
    [
      'retry',
      (queue, work) =>
        m.pipe(
          queue.source(),
          m.mergeMap(work, 1),
          rx.map(() => JSON.parse('{')),
          rx.retry(),
        ),
    ],
    ['switchMap', (queue, work, polls) => polls.pipe(rx.switchMap(() => m.pipe(queue.source(), m.mergeMap(work, 1))))],
    [
      'exhaustMap',
      (queue, work, polls) => polls.pipe(rx.exhaustMap(() => m.pipe(queue.source(EMPTY), m.mergeMap(work, 1)))),
    ],
    ['take and repeat', (queue, work) => m.pipe(queue.source(), rx.take(1), rx.repeat(), m.mergeMap(work, 1))],
    ['handle', (queue, work, polls) => polled(queue, polls).pipe(rx.mergeMap(m.handle(work)))],
    [
      'steps that outlive each round',
      (queue, work, polls) =>
        m.pipe(
          m.merge([m.pipe(polled(queue, polls))]),
          m.circuitBreaker({ failures: 5, windowMs: 1_000, halfOpenAfterMs: 1_000 }),
          m.oneAtATime(),
          m.mapPayload(String, { concurrency: 10 }),
          m.flatMapPayload((each) => [each]),
          m.mergeMap(work, 1),
        ),
    ],
    [
      'a limit and batches that outlive each round',
      (queue, work, polls) =>
        m.pipe(
          polled(queue, polls),
          m.rateLimit({ limit: 1e6, perMs: 1 }),
          m.batch({ size: 1, withinMs: 1 }),
          m.mergeMap(work, 1),
        ),
    ],
  ])('with %s', async (_, flowOf) => {
    await using queue = new m.Queue('jobs', { backend: memoryBackend(), perKey: {}, onWarning() {}, ...NO_OUTCOMES })
    const [polls, stop] = [new rx.Subject(), new AbortController()]
    let handled = gate()
    // Not `runWorker`, which keeps the figures of each round until its next report.
    const running = m.run(
      flowOf(queue, () => handled.open(), polls),
      { signal: stop.signal, isolateKeys: true, outlastOutages: true, graceMs: 0 },
    )
    const bytes = await bytesPerRound(async () => {
      handled = gate()
      await queue.enqueue('job', { key: 'tenant' })
      let isHandled = false
      void handled.promise.then(() => (isHandled = true))
      // A poll is lost if the last round has not ended yet.
      while (!isHandled) {
        polls.next(0)
        await tick()
      }
    })
    stop.abort()

    expect((await running).acked).toBeGreaterThanOrEqual(MANY)
    expect(bytes).toBeLessThan(MAX_BYTES)
  })
})

describe('a process keeps nothing', () => {
  const { signal } = new AbortController()
  const withMessage = (use) => async (context) => context.queue.enqueue('job').then(() => use(context))
  const nothing = () => {}

  it.each([
    [
      'a Queue that is closed',
      async ({ backend }) => {
        await using queue = new m.Queue('jobs', { backend })
        await queue.stats()
      },
    ],
    ['a Queue that is dropped', ({ backend }) => new m.Queue('jobs', { backend }).stats()],
    ['a Topic that is dropped', ({ backend }) => new m.Topic('news', { backend }).publish('hello')],
    ['a Workflow that is dropped', ({ backend }) => new Workflow('orders', { backend }).status('waits')],
    ['a watcher', ({ queue }) => rx.firstValueFrom(queue.watch('waits', { signal }))],
    ["a run's watcher", ({ workflow }) => rx.lastValueFrom(workflow.watch('typo', { signal }), { defaultValue: 0 })],
    [
      'an event stream',
      async ({ queue }) => (await messageEvents(queue, 'waits', new Request('http://localhost/'))).body.cancel(),
    ],
    ['a receive', withMessage(async ({ queue }) => (await queue.receive({ signal })).ack())],
    [
      'a loop',
      withMessage(async ({ queue }) => {
        for await (const { ack } of queue.source({ ...EMPTY, signal })) await ack()
      }),
    ],
    [
      'a subscription',
      withMessage(({ queue }) => rx.lastValueFrom(m.pipe(queue.source(EMPTY), m.mergeMap(nothing, 1)))),
    ],
    [
      'a worker',
      withMessage(({ queue }) =>
        m.runWorker(m.pipe(queue.source(EMPTY), m.mergeMap(nothing, 1)), { signal, publishReports: false }),
      ),
    ],
  ])('of %s', async (_, round) => {
    const backend = memoryBackend()
    await using queue = new m.Queue('jobs', { backend, ...NO_OUTCOMES })
    await using workflow = new Workflow('orders', { backend })
    await queue.enqueue('later', { id: 'waits', delayMs: 3_600_000 })

    expect(await bytesPerRound(() => round({ backend, queue, workflow }))).toBeLessThan(MAX_BYTES)
  })
})

it('a dropped Queue finishes its call, and its worker goes on', async () => {
  const backend = memoryBackend()
  const handled = gate()
  const stop = new AbortController()
  const working = new m.Queue('jobs', { backend }).work(({ payload }) => handled.open(payload), { signal: stop.signal })
  await reachableBytes()
  const enqueueing = new m.Queue('jobs', { backend }).enqueue('job')
  collectGarbage()

  await enqueueing
  expect(await handled.promise).toBe('job')
  stop.abort()
  await working
})
