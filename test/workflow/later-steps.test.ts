/** A run must keep some state, and forget the rest, when it is retried, restarted or replaced. */
import type { Workflow } from 'millrace/workflow'
import { expect, it } from 'vitest'
import { inVirtualTime, untilStep, wait } from '../support/workflow/world.ts'

const ONCE = { maxDeliveries: 1 }

/** A closure that fails at its first calls. */
function failingFirst(times: number): () => Promise<string> {
  let calls = 0
  return async () => (++calls <= times ? Promise.reject(new Error('down')) : 'up')
}

it('a retry gives a run all of its timeoutMs again, and no more', () =>
  inVirtualTime(async ({ flow }) => {
    const call = failingFirst(1)
    const order = flow<null, unknown>((run) => run.do('call', call, ONCE).then(() => run.waitFor('never')))
    await order.start(null, { id: 'r', timeoutMs: 1_000 })
    expect((await order.outcome('r')).state).toBe('failed')
    await wait(600)
    expect(await order.retry('r')).toBe('retrying')
    expect((await order.outcome('r', { timeoutMs: 900 })).state).toBe('pending')
    expect((await order.outcome('r', { timeoutMs: 200 })).state).toBe('cancelled')
  }))

it('a child that has begun anew after its undos goes on at its next failure, if that has undone nothing', () =>
  inVirtualTime(async ({ flow, note, log }) => {
    const [early, late] = [failingFirst(1), failingFirst(1)]
    const child = flow(async (run) => {
      await run.do('first', note('first'))
      const isUp = await run.do('early', early, ONCE).catch(() => false)
      if (isUp) return run.do('late', late, ONCE)
      run.undo('undo', note('undo'))
      throw new Error('down')
    })
    const parent = flow<null, unknown>((run) => run.step('child', child, null))
    await parent.start(null, { id: 'r' })
    for (const _ of [early, late]) {
      expect((await parent.outcome('r')).state).toBe('failed')
      expect(await parent.retry('r')).toBe('retrying')
    }
    expect(await parent.outcome('r')).toEqual({ state: 'done', result: 'up' })
    expect(log).toEqual(['first', 'undo', 'first'])
  }))

it('a start that comes while a run ends replaces the start that has waited for that end', () =>
  inVirtualTime(async ({ flow, note, log }) => {
    const start = (input: string) => order.start(input, { id: 'r', ifExists: 'again' })
    const order: Workflow<string, unknown> = flow<string, unknown>(async (run, input) => {
      if (input !== 'first') return run.do('work', note(input))
      await run.waitFor('go')
      return run.do('start', () => start('last'))
    })
    await start('first')
    await untilStep(order, 'go')
    await start('replaced')
    await wait(10)
    await order.send('r', 'go')
    await wait(1_000)
    expect([await order.outcome('r'), log]).toEqual([{ state: 'done', result: 'last' }, ['last']])
  }))
