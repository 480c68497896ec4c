/** A limit of a run hides no failure, no deadline and no cause. */
import { Queue } from 'millrace'
import { type Run, Schedules, Workflow } from 'millrace/workflow'
import { describe, expect, it } from 'vitest'
import { aborted, DAY, inVirtualTime, range, untilStep, viewOf, type World } from '../support/workflow/world.ts'

const MIB = 1024 * 1024

describe('the status of a mapSettled', () => {
  const failsIf = ({ task }: World, fails: (n: number) => boolean) =>
    task<number, number>(({ payload }) => (fails(payload) ? Promise.reject(new Error(`no ${payload}`)) : payload))

  it.each([3, 101, 1_100])('has the reason of a failed input among %i', (total) =>
    inVirtualTime(async (world) => {
      const check = failsIf(world, (n) => n === total - 1)
      const order = world.flow(async (run) => void (await run.mapSettled('check', check, range(total))))
      await order.start(null, { id: 'r' }).then(() => order.outcome('r'))
      const { errors, endedAt } = await untilStep(order, 'check')
      expect(errors).toEqual([{ index: total - 1, attempt: 2, reason: `Error: no ${total - 1}`, at: endedAt }])
    }),
  )

  it('has the reason of a failure that an earlier release has counted', () =>
    inVirtualTime(async (world) => {
      const check = failsIf(world, (n) => n === 100)
      const order = world.flow(async (run) => void (await run.mapSettled('check', check, range(101))))
      await order.start(null, { id: 'r' }).then(() => order.outcome('r'))
      const withoutField = (bytes?: Uint8Array) =>
        bytes && Buffer.from(Buffer.from(bytes).toString().replaceAll('"failedInputs"', '"unknown"'))
      const backend = viewOf(world.backend, async (verb, call) =>
        verb === 'read' ? ((await call()) as Uint8Array[]).map(withoutField) : call(),
      )
      const { errors } = await untilStep(new Workflow(order.name, { backend }), 'check')
      expect(errors).toMatchObject([{ index: 100, reason: 'Error: no 100' }])
    }))

  it('has ten reasons of many, also while the step is open', () =>
    inVirtualTime(async ({ task, flow }) => {
      const check = task<number, number>()
      const order = flow((run) => run.mapSettled('check', check, range(20)))
      await order.start(null, { id: 'r' })
      for (const n of range(12)) await (await check.receive())?.deadLetter(`no ${n}`)
      const { errors, isOver } = await untilStep(order, 'check', ({ failures }) => failures === 12)
      expect([isOver, errors]).toMatchObject([false, range(10).map((index) => ({ index, reason: `no ${index}` }))])
    }))
})

describe('a race with more than 1,000 open steps', () => {
  const crowds: Record<string, (run: Run, name: string) => Promise<unknown>> = {
    closures: (run, name) => run.do(name, ({ signal }) => aborted(signal)),
    sleeps: (run, name) => run.sleep(name, DAY),
    waits: (run, name) => run.waitFor(name),
  }

  describe.each(Object.entries(crowds))('that are %s', (_, step) => {
    const race = (rival: (run: Run) => Promise<unknown>, value?: string) =>
      inVirtualTime(async (world) => {
        const work = async (run: Run) => {
          const start = run.now()
          await Promise.race([Promise.all(range(1_001).map((n) => step(run, `s${n}`))), rival(run)])
          return run.now() - start
        }
        const order = world.flow(work, { checkMs: DAY, onWarning: () => {} })
        await order.start(null, { id: 'r' })
        if (value) await order.outcome('r', { timeoutMs: 5_000 }).then(() => order.send('r', value))
        expect(await order.outcome('r', { timeoutMs: 60_000 })).toEqual({ state: 'done', result: 5_000 })
      })

    it('ends at a sleep', () => race((run) => run.sleep('deadline', 5_000)))
    it('ends at the timeout of a wait', () => race((run) => run.receive('stop', { timeoutMs: 5_000 })))
    it('ends at a value', () => race((run) => run.waitFor('stop'), 'stop'))
  })
})

it('a closure begins beside 1,000 waits', () =>
  inVirtualTime(async ({ flow, note, log }) => {
    const order = flow((run) =>
      Promise.all([...range(1_000).map((n) => run.waitFor(`${n}`)), run.do('ask', note('ask'))]),
    )
    await order.start(null, { id: 'r' })
    await order.outcome('r', { timeoutMs: 1_000 })
    expect(log).toEqual(['ask'])
  }))

describe('the error for a value that is too large says that no option helps', () => {
  const NO_OPTION = /has \d+ bytes.*No option raises/
  const large = 'x'.repeat(MIB)

  it('for the input of a run, and for a sent value', () =>
    inVirtualTime(async ({ flow }) => {
      for (const call of [() => flow().start(large), () => flow().send('r', 'go', large)]) {
        const error = await call().catch((error) => error)
        expect(error).toMatchObject({ name: 'LimitError', limit: 'maxPayloadBytes', maximum: MIB, value: MIB + 2 })
        expect(error.message).toMatch(NO_OPTION)
        expect(error.message).not.toContain('maxPayloadBytes')
      }
    }))

  it('for the input of a step, whatever its queue allows', () =>
    inVirtualTime(async ({ play, task, flow }) => {
      const targets = [task(), task(undefined, { limits: { maxPayloadBytes: 2 * MIB } }), flow()]
      const { result } = await play((run) =>
        Promise.all(targets.map((to) => run.step('large', to, large).catch((error) => error.reason))),
      )
      expect(result).toEqual(Array(3).fill(expect.stringMatching(NO_OPTION)))
    }))

  it('for the payload of a schedule', () =>
    inVirtualTime(async ({ backend }) => {
      const roomy = new Queue('roomy', { backend, limits: { maxPayloadBytes: 8 * MIB } })
      const setting = new Schedules('main', { backend }).set('report', roomy, large.repeat(4), { everyMs: DAY })
      await expect(setting).rejects.toThrow(NO_OPTION)
    }))
})

it('a warning that names five skipped steps counts the others', () =>
  inVirtualTime(async ({ flow }) => {
    const warnings: string[] = []
    const work = async (run: Run) => void range(7).map((n) => run.sleep(`s${n}`, 1))
    const order = flow(work, { onWarning: ({ message }) => warnings.push(message) })
    await order.start(null, { id: 'r' }).then(() => order.outcome('r'))
    expect(warnings).toEqual([expect.stringContaining('"s4" and 2 more.')])
  }))
