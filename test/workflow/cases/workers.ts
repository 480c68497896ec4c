/** The lanes of a worker, its stop, and its loss. */
import { LeaseLostError } from 'millrace'
import { type DoContext, type Run, Workflow } from 'millrace/workflow'
import { expect } from 'vitest'
import { gate } from '../../support/wait.ts'
import { aborted, type Case, DAY, range, until, untilStep, viewOf, wait } from '../../support/workflow/world.ts'

export const workers: Record<string, Case> = {
  async 'with one lane, another run ends during a backoff'({ flow, deploy }) {
    const order = flow<boolean, unknown>()
    const work = (run: Run, fails: boolean) =>
      run.do('a', () => fails && Promise.reject(new Error('down')), { retry: () => DAY })
    deploy(order, work, { concurrency: 1 })
    await order.start(true, { id: 'r' })
    await untilStep(order, 'a', ({ errors }) => errors.length)
    expect((await order.outcome((await order.start(false)).id)).state).toBe('done')
    await order.cancel('r')
    expect((await order.outcome('r')).state).toBe('cancelled')
  },

  async 'slow closures keep within the lanes, and hold up no cancel'({ flow, deploy }) {
    const [order, end] = [flow(), gate()]
    let [busy, most] = [0, 0]
    const slow = async () => {
      most = Math.max(most, ++busy)
      await end.promise.then(() => wait(1))
      busy -= 1
    }
    deploy(order, (run) => run.do('slow', slow), { concurrency: 2 })
    const started = await Promise.all(range(5).map(() => order.start(null)))
    await until(() => busy === 2)
    await order.start(null, { id: 'r' })
    await untilStep(order, 'slow').then(() => order.cancel('r'))
    expect((await order.outcome('r')).state).toBe('cancelled')
    end.open()
    for (const { id } of started) expect((await order.outcome(id)).state).toBe('done')
    expect(most).toBe(2)
  },

  async 'a stop costs no attempt, keeps a result of the grace, and begins no closure'({
    flow,
    deploy,
    note,
    log,
    failures,
  }) {
    const order = flow()
    const hang = ({ signal }: DoContext) => {
      log.push('began')
      return aborted(signal)
    }
    const version = (closure: (context: DoContext) => Promise<unknown>) => (run: Run) =>
      Promise.all([
        run.do('gives up', closure, { maxDeliveries: 1 }),
        run
          .do('ends', (context) => closure(context).catch(() => 'old'), { afterAbort: 'keep' })
          .then((text) => run.do('next', note(`${text}`))),
      ])
    const stop = deploy(order, version(hang))
    await order.start(null, { id: 'r' })
    await until(() => log.length === 2).then(stop)
    expect(log).toEqual(['began', 'began'])
    deploy(
      order,
      version(async ({ attempt }) => attempt),
    )
    expect([await order.outcome('r'), failures]).toEqual([{ state: 'done', result: [1, 'old'] }, []])
  },

  async 'a closure goes on undisturbed for drainMs'({ flow, deploy, log }) {
    const [order, end] = [flow(), gate()]
    const slow = ({ signal }: DoContext) => {
      log.push('began')
      return end.promise.then(() => signal.aborted)
    }
    const stop = deploy(order, (run) => run.do('slow', slow), { drainMs: 600_000 })
    await order.start(null, { id: 'r' })
    await until(() => log.length)
    await Promise.all([stop(), wait(100).then(() => end.open())])
    deploy(order, (run) => run.do('slow', slow))
    expect([await order.outcome('r'), log]).toEqual([{ state: 'done', result: false }, ['began']])
  },

  async 'close aborts a closure, and gives up on it after graceMs'({ flow, deploy, backend }) {
    const [order, began] = [flow(), gate<AbortSignal>()]
    const closing = new Workflow(order.name, { backend })
    closing.work((run) => run.do('deaf', ({ signal }) => new Promise(() => began.open(signal)))).catch(() => {})
    await order.start(null, { id: 'r' })
    const signal = await began.promise
    await closing.close({ graceMs: 10 })
    deploy(order, (run) => run.do('deaf', ({ attempt }) => attempt))
    expect([signal.aborted, await order.outcome('r')]).toEqual([true, { state: 'done', result: 1 }])
  },

  async 'a worker whose checkpoint arrives after its lease begins no closure, and leaves nothing'(world) {
    const { flow, deploy, forgetRuns, backend: store, note, log } = world
    const [order, thawed, arrived] = [flow(), gate(), gate()]
    const backend = viewOf(store, async (verb, call) => {
      if (log.length === 0) return call()
      await thawed.promise
      return Promise.resolve(call()).finally(() => verb !== 'claim' && arrived.open())
    })
    const version = (worker: string) => async (run: Run) => [
      await run.do('a', note(`a of ${worker}`), { retry: { baseMs: 1 }, maxDeliveries: 100 }),
      await run.do('b', note(`b of ${worker}`)),
    ]
    const stop = deploy(new Workflow(order.name, { backend, leaseMs: 1_000 }), version('frozen'))
    await order.start(null, { id: 'r' })
    await until(() => log.length)
    deploy(order, version('other'))
    expect(await order.outcome('r')).toMatchObject({ result: ['a of other', 'b of other'] })
    await forgetRuns(order)
    thawed.open()
    await arrived.promise
    await forgetRuns(order).then(stop)
    expect(log).toEqual(['a of frozen', 'a of other', 'b of other'])
  },

  async 'a closure outlives three leases while its run takes a value, and its undo follows its end'(world) {
    const { flow, forgetRuns, note, log } = world
    const leaseMs = 1_000
    let atWork = 0
    const long = async ({ signal }: DoContext) => {
      await Promise.race([wait(3 * leaseMs), aborted(signal)]).then(note('outlived'))
      atWork += 1
      await aborted(signal).catch(() => {})
      // A slow machine can cost the attempt its lease, and no undo waits for a lost attempt.
      if (!(signal.reason instanceof LeaseLostError)) await wait(20)
      atWork -= 1
      throw signal.reason
    }
    const work = (run: Run) => {
      run.undo('undo', () => note(atWork ? 'early undo' : 'undo')())
      return Promise.all([run.do('long', long), run.waitFor('value')])
    }
    const order = flow(work, { leaseMs })
    await order.start(null, { id: 'r' })
    await untilStep(order, 'long', ({ attempts }) => attempts).then(() => order.send('r', 'value'))
    await untilStep(order, 'value', ({ isOver }) => isOver)
    await until(() => log.length).then(() => order.cancel('r'))
    expect([(await order.outcome('r')).state, ...new Set(log)]).toEqual(['cancelled', 'outlived', 'undo'])
    await forgetRuns(order)
  },
}
