import type { Delivery } from 'millrace'
import { StepError, Workflow } from 'millrace/workflow'
import { expect } from 'vitest'
import { aborted, all, type Case, range, until, wait } from '../../support/workflow/world.ts'

export const steps: Record<string, Case> = {
  async 'results pass through a diamond'({ task, twice, play }) {
    const [length, double] = [task<string, number>(({ payload }) => payload.length), twice()]
    const end = await play(async (run) => {
      const n = await run.step('a', length, 'four')
      const [b, c] = await Promise.all([run.step('b', double, n), run.step('c', double, n + 1)])
      return b + c
    })
    expect(end).toStrictEqual({ state: 'done', result: 18 })
  },

  async 'a large input and a large result come back in each replay'({ task, flow, forgetRuns }) {
    const echo = task<string, string>(({ payload }) => payload)
    const long = flow<string, number>(async (run, text) => {
      const first = await run.step('a', echo, text)
      await run.sleep('pause', 1)
      return first.length + text.length
    })
    await long.start('x'.repeat(1_000_000), { id: 'r' })
    expect(await long.outcome('r')).toEqual({ state: 'done', result: 2_000_000 })
    await forgetRuns(long)
  },

  async 'a function that changes its input and its results sees the same in each replay'({ task, flow }) {
    const echo = task<number[], number[]>(({ payload }) => payload)
    const changing = flow<number[], number[][]>(async (run, list) => {
      list.push(1)
      const first = run.step('a', echo, list)
      list.push(2)
      const result = await first
      result.push(3)
      await run.sleep('pause', 1)
      return [list, result]
    })
    await changing.start([0], { id: 'r' })
    expect(JSON.stringify(await changing.outcome('r'))).toContain('[[0,1,2],[0,1,3]]')
  },

  async 'the options of a step reach its message'({ task, play }) {
    const show = task<null, unknown>(({ priority, key, headers }) => ({ priority, key, headers }))
    const options = { priority: 7, key: 'k', headers: { trace: 't' } }
    const { result } = await play((run) => run.step('a', show, null, { ...options, delayMs: 5, ttlMs: 60_000 }))
    expect(result).toEqual({ ...options, headers: { trace: 't', 'millrace-run': 'r' } })
  },

  async 'a map keeps the order, also of none and of 2,500'({ twice, play }) {
    const double = twice()
    const { result } = await play(async (run) => [
      await run.map('none', double, []),
      await run.map('many', double, range(2_500)),
    ])
    expect(result).toEqual([[], range(2_500).map((n) => 2 * n)])
  },

  async 'the last attempt of a step throws a StepError, and leaves no dead letter'({ failing, play }) {
    const bad = failing()
    const { result } = await play((run) =>
      run.step('a', bad, 'no paper').catch((error) => error instanceof StepError && { ...error }),
    )
    expect(result).toMatchObject({ step: 'a', index: 0, state: 'failed', reason: 'Error: no paper' })
    expect(await bad.stats()).toMatchObject({ dead: 0, forwardedTotal: 1 })
  },

  async 'mapSettled goes on after a failure, and map cancels the others'({ task, play }) {
    const odd = task<number, number>(async ({ payload, signal }) => {
      if (payload === 1) throw new Error('one')
      return payload > 2 ? aborted(signal) : payload
    })
    const { result } = await play(async (run) => [
      await run.mapSettled('all', odd, [0, 1, 2]),
      await run.map('first', odd, [3, 1, 4]).catch(({ index, reason }) => [index, reason]),
    ])
    const [done, failed] = [(n: number) => ({ state: 'done', result: n }), { state: 'failed', reason: 'Error: one' }]
    expect(result).toEqual([
      [done(0), failed, done(2)],
      [1, 'Error: one'],
    ])
    expect(await odd.stats()).toMatchObject({ cancelledTotal: 2, ready: 0, claimed: 0 })
  },

  async 'an input or a result that is no JSON, or too large, fails the step'({ task, play }) {
    const roomy = { limits: { maxPayloadBytes: 3_000_000 } }
    const odd = task<unknown, unknown>(({ payload }) => (payload === 'date' ? new Date() : 'x'.repeat(1 << 20)), roomy)
    const inputs = [{ at: new Map() }, 'x'.repeat(1 << 20), 'date', 'large']
    const { result } = await play((run) =>
      Promise.all(inputs.map((input, n) => run.step(`s${n}`, odd, input).catch((error) => error.reason))),
    )
    expect(result).toEqual([
      expect.stringContaining('payload.at is an instance of Map'),
      expect.stringContaining('maxPayloadBytes is 1048576'),
      expect.stringContaining('result is an instance of Date'),
      'its result has more than 1 MiB',
    ])
  },

  async 'a result of the function that is no JSON fails the run, but undoes nothing'({ noting, play, log }) {
    const note = noting()
    const end = await play(async (run) => {
      run.undo('u', note, 'undo')
      return new Date()
    })
    expect([end, log]).toEqual([
      { state: 'failed', reason: expect.stringContaining('instance of Date'), hasTakenEffect: true },
      [],
    ])
  },

  async 'a map and many single steps wait for room in a bounded queue'({ task, play }) {
    const small = task<number, number>(({ payload }) => wait(1).then(() => payload), { limits: { maxLength: 10 } })
    const { result } = await play(async (run) => [
      await run.map('m', small, range(50)),
      await Promise.all(range(25).map((n) => run.step(`s${n}`, small, n))),
    ])
    expect(result).toEqual([range(50), range(25)])
  },

  async 'a map waits for room in a bounded key'({ task, play }) {
    const small = task<number, number>(({ payload }) => payload, { perKey: { maxLength: 4 } })
    const { result } = await play((run) => run.map('m', small, range(10), { key: 'anna' }))
    expect(result).toEqual(range(10))
  },

  async 'a bounded map has the key of its run, keeps its bound, and stops at a cancel'({ task, flow }) {
    const idle = task<string, null>()
    // Each input fills a batch of its own.
    const order = flow((run) => run.mapSettled('m', idle, Array(300).fill('x'.repeat(5_000)), { concurrency: 3 }))
    await order.start(null, { id: 'r', key: 'anna' })
    for (const _ of range(5)) await (await idle.receive())?.ack()
    await until(async () => (await order.status('r'))?.steps[0]?.sent === 8)
    expect(await Array.fromAsync(idle.peek(), ({ key }) => key)).toEqual(['anna', 'anna', 'anna'])
    await order.cancel('r')
    expect((await order.outcome('r')).state).toBe('cancelled')
    expect(await idle.stats()).toMatchObject({ enqueuedTotal: 8, ready: 0 })
  },

  async 'a race keeps its winner in each replay'({ hanging, noting, play }) {
    const [hang, note] = [hanging(), noting()]
    const { result } = await play(
      async (run) => {
        const first = await Promise.race([run.step('slow', hang, 'x'), run.sleep('limit', 20).then(() => 'late')])
        const loser = run.waitFor('loser')
        const second = await Promise.race([loser, run.step('quick', note, 'quick')])
        await run.waitFor('loser is over')
        return [first, second, await loser]
      },
      async (flow) => {
        await until(async () => (await flow.status('r'))?.steps.length === 5)
        await flow.send('r', 'loser', 'too late')
        await flow.send('r', 'loser is over')
      },
    )
    expect(result).toEqual(['late', 'quick', 'too late'])
  },

  async 'child runs are steps'({ twice, flow, play, forgetRuns }) {
    const double = twice()
    const child = flow<number, number>(async (run, n) => {
      if (n === 0) throw new Error('zero')
      return run.step('a', double, n)
    })
    const { result } = await play((run) => run.mapSettled('children', child, [0, 4]))
    expect(result).toEqual([
      { state: 'failed', reason: 'Error: zero' },
      { state: 'done', result: 8 },
    ])
    await forgetRuns(child)
  },

  async 'an id starts once while its run is kept, and anew afterwards'({ task, flow, log }) {
    const note = task<string, void>(({ payload }) => void log.push(payload), { retention: { maxOutcomes: 100 } })
    const once = flow<{ a: string; b?: 1 }, void>(
      async (run, { a }) => {
        await run.step('a', note, a)
        await run.waitFor('end')
      },
      { keepMs: 300 },
    )
    const id = 'a/b%'
    const start = async (input: { a: string; b?: 1 }) => (await once.start(input, { id })).status
    const first = [await start({ a: '1', b: 1 }), await start({ b: 1, a: '1' }), await start({ a: '2' })]
    expect(first).toEqual(['enqueued', 'duplicate', 'conflict'])
    await once.send(id, 'end')
    await until(async () => !(await once.status(id)))
    expect([await start({ a: '3' }), await once.send(id, 'end')]).toEqual(['enqueued', 'sent'])
    await until(async () => !(await once.status(id)))
    expect(log).toEqual(['1', '3'])
  },

  async 'only the first end of a step counts'({ task, play, backend }) {
    const manual = task<number, string>()
    const ackTwice = async () => {
      const driver = backend.open(manual.name, { close: async () => {} })
      const first = (await manual.receive()) as Delivery<number>
      await first.ack('first')
      const again = { id: first.id, headers: first.headers, bytes: Buffer.from('0'), priority: 0, delayMs: 0 }
      await driver.enqueue([again], { session: 'again', seq: 1, floor: 1 })
      await driver.close()
      await (await manual.receive())?.ack('second')
      await (await manual.receive())?.ack('other')
    }
    const { result } = await play((run) => run.map('m', manual, [0, 1], { priority: 1 }), ackTwice)
    expect(result).toEqual(['first', 'other'])
  },

  async 'a queue with a codec of its own does a step, and has another cancelled'({ task, play }) {
    const codec = { name: 'text', encode: (text: string) => Buffer.from(text), decode: String }
    const text = task<string, string>(({ payload, signal }) => (payload === 'hang' ? aborted(signal) : payload), {
      codec,
    })
    const { result } = await play((run) => Promise.race([run.step('a', text, 'hang'), run.step('b', text, 'quick')]))
    expect(result).toBe('quick')
  },

  async 'runs are listed by state, and reads create no workflow'({ flow, backend }) {
    const runs = flow<string, unknown>((run, input) => (input === 'done' ? Promise.resolve() : run.waitFor('never')))
    const unknown = flow()
    await Promise.all(['running', 'done'].map((id) => runs.start(id, { id })))
    await Promise.all([
      runs.outcome('done'),
      until(async () => (await runs.status('running'))?.startedAt !== undefined),
    ])
    for (const state of ['running', 'done'] as const)
      expect(await all(runs.list({ state }))).toMatchObject([{ id: state }])
    const answers = [unknown.status('r'), all(unknown.list()), unknown.outcome('r'), unknown.cancel('r')]
    expect(await Promise.all(answers)).toEqual([undefined, [], { state: 'unknown' }, 'unknown'])
    expect((await Workflow.names(backend)).filter((name) => [runs.name, unknown.name].includes(name))).toEqual([
      runs.name,
    ])
  },
}
