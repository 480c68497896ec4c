/** Which failures of a step cost no attempt, and for how long. */
import { RetryAfter } from 'millrace'
import { type DoOptions, NonRetryableError, type Run, type WorkflowWorkerOptions } from 'millrace/workflow'
import { describe, expect, it } from 'vitest'
import { aborted, all, DAY, inVirtualTime, range, wait } from '../../../support/workflow/world.ts'
import { HOUR, MINUTE, now, refused, Service, serve, serverError } from './shop.ts'

describe('under runWorker', () => {
  it.each([
    ['a refused connection', refused],
    ['a 500', serverError],
    ['a 429 without a header', () => new RetryAfter(null)],
  ])('a step waits out %s through a deploy, with few calls and in its first attempt', (_, error) =>
    inVirtualTime(async (world) => {
      const service = new Service(error)
      const { flow, redeploy, warnings, failures } = serve(world, (run) => run.do('save', service.call))
      await flow.start(null, { id: 'r', key: 'acme' })
      await wait(15 * MINUTE).then(redeploy)
      await wait(15 * MINUTE)
      const outage = { step: 'save', since: 0, error: expect.stringContaining(error().message) }
      expect(await flow.status('r')).toMatchObject({ outage, steps: [{ attempts: 0, postponed: { by: 'outage' } }] })
      for (const filter of [{}, { state: 'running' }, { outage: true }] as const)
        expect(await all(flow.list(filter))).toMatchObject([{ id: 'r', outage }])
      expect(failures.at(-1)).toMatchObject({ id: 'r', key: 'acme', step: 'save', attempt: 1, outage: { since: 0 } })
      expect(warnings[0]?.message).toMatch(/"save" of run "r" of key "acme" waits out an outage.*perKey.concurrency/)
      service.isDown = false
      expect(await flow.outcome('r', { timeoutMs: 6 * MINUTE })).toEqual({ state: 'done', result: 1 })
      expect(service.calls).toBeLessThan(40)
      expect(await all(flow.list({ outage: true }))).toEqual([])
      expect((await flow.status('r'))?.steps[0]).not.toHaveProperty('postponed')
    }),
  )

  it('closures that hang, messages, maps and child runs all wait', () =>
    inVirtualTime(async (world) => {
      const service = new Service()
      const task = world.task<null, number>(undefined, { onWarning() {} })
      void task.runWorker(service.call, { ...world.quiet, handleSignals: false })
      const child = serve(world, (run) => run.do('save', service.call)).flow
      const { flow } = serve(world, (run) =>
        Promise.all([
          run.do('hang', ({ signal, attempt }) => (service.isDown ? aborted(signal) : attempt), { timeoutMs: 5_000 }),
          run.step('one', task, null),
          run.map('many', task, [null, null]),
          run.map('children', child, [null, null]),
        ]),
      )
      await flow.start(null, { id: 'r' })
      await wait(10 * MINUTE)
      service.isDown = false
      expect(await flow.outcome('r')).toEqual({ state: 'done', result: [1, 1, [1, 1], [1, 1]] })
    }))

  it.each(['cancel', 'timeout'])('a %s ends the wait of a step on time, and the undo then waits', (how) =>
    inVirtualTime(async (world) => {
      const [database, bank] = [new Service(), new Service()]
      const { flow } = serve(world, async (run) => {
        run.undo('refund', bank.call)
        await run.do('save', database.call)
      })
      await flow.start(null, { id: 'r', ...(how === 'timeout' && { timeoutMs: 2 * MINUTE }) })
      await wait(2 * MINUTE)
      if (how === 'cancel') await flow.cancel('r')
      await wait(2 * MINUTE)
      const status = await flow.status('r')
      expect(status).toMatchObject({ state: 'undoing', outage: { step: 'refund', since: 2 * MINUTE } })
      expect(status?.steps[0]).not.toHaveProperty('postponed')
      bank.isDown = false
      await flow.outcome('r')
      expect(await flow.status('r')).toMatchObject({ state: 'cancelled', isUndone: true })
    }),
  )

  it('a sleep wins its race against a waiting step on time', () =>
    inVirtualTime(async (world) => {
      const { flow } = serve(world, (run) =>
        Promise.race([run.do('save', new Service().call), run.sleep('limit', MINUTE)]),
      )
      await flow.start(null, { id: 'r' })
      expect([await flow.outcome('r'), now()]).toEqual([{ state: 'done' }, MINUTE])
    }))

  const own = () => new Error('closed')
  const when = (error: unknown) => (error as Error).message === 'closed'
  it.each<[string, () => unknown, DoOptions, WorkflowWorkerOptions, waitsMs: number, attempts: number]>([
    ['an ordinary error', own, {}, {}, 0, 5],
    ['an error that only quotes the input', () => new Error('bad note: socket hang up'), {}, {}, 0, 5],
    ['a NonRetryableError', () => new NonRetryableError('no', { cause: refused() }), {}, {}, 0, 1],
    ['one attempt', refused, { maxDeliveries: 1 }, {}, 0, 1],
    ['one attempt and its own option', refused, { maxDeliveries: 1, outlastOutages: { maxMs: MINUTE } }, {}, MINUTE, 1],
    ['a step that opts out', refused, { outlastOutages: false }, {}, 0, 5],
    ['a worker that opts out', refused, {}, { outlastOutages: false }, 0, 5],
    [
      "the step's maxMs and the worker's when",
      own,
      { outlastOutages: { maxMs: MINUTE } },
      { outlastOutages: { when, maxMs: HOUR } },
      MINUTE,
      5,
    ],
    ['a when that throws', own, { outlastOutages: { when: () => JSON.parse('{') } }, {}, 0, 5],
    ['an outage without an end', refused, {}, {}, DAY, 5],
  ])('the attempts run out with %s', (_, error, ofStep, ofWorker, waitsMs, attempts) =>
    inVirtualTime(async (world) => {
      const service = new Service(error)
      const { flow, failures } = serve(world, (run) => run.do('save', service.call, ofStep), ofWorker)
      await flow.start({ note: 'socket hang up' }, { id: 'r' })
      expect(await flow.outcome('r', { timeoutMs: waitsMs + 20_000 })).toMatchObject({ state: 'failed' })
      expect(now()).toBeGreaterThanOrEqual(waitsMs)
      expect(failures.filter(({ outage }) => !outage)).toHaveLength(attempts)
      expect(service.calls).toBeLessThanOrEqual(waitsMs ? 80 : attempts)
    }),
  )

  it.each([
    ['on a calm day', 0],
    ['after an outage for all', 2 * MINUTE],
  ])('an order that alone gets a 500 is undone within minutes, %s', (_, downMs) =>
    inVirtualTime(async (world) => {
      const refunded: number[] = []
      const { flow } = serve(world, async (run, order: number) => {
        run.undo('refund', () => refunded.push(order))
        await run.do('save', () => (order === 10 || now() < downMs ? Promise.reject(serverError()) : null))
      })
      for (const order of range((downMs + 4 * MINUTE) / 2_000)) await flow.start(order).then(() => wait(2_000))
      expect(refunded).toEqual([10])
      expect(await all(flow.list({ state: 'running' }))).toEqual([])
    }),
  )

  it('a service that finishes its open calls before it goes down gets no order refunded', () =>
    inVirtualTime(async (world) => {
      const refunded: number[] = []
      const isDown = () => now() >= 750 && now() < 2 * MINUTE
      const { flow } = serve(world, async (run, order: number) => {
        run.undo('refund', () => refunded.push(order))
        await run.do('save', () => (isDown() ? Promise.reject(serverError()) : wait(1_000).then(() => null)))
      })
      for (const order of range(12)) await flow.start(order).then(() => wait(100))
      await wait(3 * MINUTE)
      expect(refunded).toEqual([])
      expect(await all(flow.list({ state: 'done' }))).toHaveLength(12)
    }))

  it('a service that goes down amid orders that start together fails no run', () =>
    inVirtualTime(async (world) => {
      let calls = 0
      const save = () => (++calls > 5 && now() < MINUTE ? Promise.reject(serverError()) : wait(100).then(() => null))
      const { flow } = serve(world, (run) => run.do('save', save))
      for (const order of range(8)) await flow.start(order)
      await wait(2 * MINUTE)
      expect(await all(flow.list({ state: 'done' }))).toHaveLength(8)
    }))

  it('a bad order among orders that start together is undone', () =>
    inVirtualTime(async (world) => {
      const { flow } = serve(world, (run, order: number) =>
        run.do('save', () => (order === 0 ? Promise.reject(serverError()) : wait(100).then(() => null))),
      )
      for (const order of range(8)) await flow.start(order, { id: `order ${order}` })
      expect(await flow.outcome('order 0', { timeoutMs: MINUTE })).toMatchObject({ state: 'failed' })
    }))

  it('a RetryAfter between the failures does not renew maxMs', () =>
    inVirtualTime(async (world) => {
      const service: Service = new Service(() => (service.calls % 3 ? serverError() : new RetryAfter(5_000)))
      const { flow } = serve(world, (run) =>
        run.do('rates', service.call, { outlastOutages: { maxMs: MINUTE } }).catch(() => 'fallback'),
      )
      await flow.start(null, { id: 'r' })
      await wait(5_000)
      expect((await flow.status('r'))?.steps).toMatchObject([{ postponed: { by: 'retryAfter' } }])
      expect(await all(flow.list({ outage: true }))).toEqual([])
      expect(await flow.outcome('r', { timeoutMs: 2 * MINUTE })).toEqual({ state: 'done', result: 'fallback' })
    }))

  it('the retry of a run that has failed after maxMs waits anew', () =>
    inVirtualTime(async (world) => {
      const service = new Service()
      const { flow } = serve(world, (run) => run.do('save', service.call), { outlastOutages: { maxMs: MINUTE } })
      await flow.start(null, { id: 'r' })
      await flow.outcome('r').then(() => flow.retry('r'))
      await wait(40_000)
      service.isDown = false
      expect(await flow.outcome('r')).toEqual({ state: 'done', result: 1 })
    }))

  it('a tenant that answers 500 keeps its runs, and holds up no other tenant', () =>
    inVirtualTime(async (world) => {
      const service = new Service(serverError)
      const work = (run: Run, key: string) => run.do('call', key === 'down' ? service.call : () => 1)
      const { flow } = serve(world, work, {}, { perKey: { concurrency: 2 }, limits: { maxRunning: 3 } })
      for (const id of 'abcd') await flow.start('down', { id, key: 'down' })
      for (const _ of range(60)) await flow.start('up', { key: 'up' }).then(() => wait(5_000))
      expect(await all(flow.list({ state: 'done' }))).toHaveLength(60)
      service.isDown = false
      for (const id of 'abcd') expect(await flow.outcome(id)).toEqual({ state: 'done', result: 1 })
    }))

  it.each([
    [{ outlastOutages: 'yes' }, 'runWorker.outlastOutages'],
    [{ outlastOutages: null }, 'runWorker.outlastOutages'],
    [{ outlastOutages: { maxMs: 0 } }, 'runWorker.outlastOutages.maxMs'],
    [{ outlastOutages: { when: async () => true } }, 'runWorker.outlastOutages.when'],
    [{ handleSignals: 1 }, 'runWorker.handleSignals'],
  ])('%o is refused', (options, field) =>
    inVirtualTime(({ flow }) =>
      expect(flow().runWorker(() => null, options as never)).rejects.toMatchObject({
        name: 'InvalidOptionError',
        field,
      }),
    ),
  )
})

describe('under work', () => {
  it('an outage uses up the attempts', () =>
    inVirtualTime(async ({ play }) => {
      const service = new Service()
      expect([(await play((run) => run.do('save', service.call))).state, service.calls]).toEqual(['failed', 5])
    }))

  it('the warning of a failed step names no source, because a workflow has none', () =>
    inVirtualTime(async (world) => {
      const warnings: string[] = []
      const flow = world.flow(undefined, { onWarning: ({ message }) => warnings.push(message) })
      const stopping = new AbortController()
      const working = flow.work((run) => run.do('save', new Service().call), { signal: stopping.signal })
      await flow.start(null).then(({ id }) => flow.outcome(id))
      stopping.abort()
      await working
      expect(warnings[0]).toContain('pass onFailure to the worker.')
    }))

  it('a lasting 429 without a header shows in the status, and causes a warning', () =>
    inVirtualTime(async (world) => {
      const [service, warnings] = [new Service(() => new RetryAfter(null)), [] as string[]]
      const flow = world.flow((run) => run.do('ask', service.call), {
        onWarning: ({ message }) => warnings.push(message),
      })
      await flow.start(null, { id: 'r' })
      await wait(10.5 * MINUTE)
      const postponed = { by: 'retryAfter', since: 0, error: expect.stringContaining('RetryAfter') }
      expect((await flow.status('r'))?.steps).toMatchObject([{ postponed, errors: [] }])
      expect(warnings).toEqual([
        expect.stringMatching(/"ask" of run "r" has been throwing RetryAfter for 10 min.*runWorker/),
      ])
    }))
})
