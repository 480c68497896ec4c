import { RetryAfter } from 'millrace'
import { type DoContext, NonRetryableError, type Run } from 'millrace/workflow'
import { expect } from 'vitest'
import { aborted, type Case, DAY, range, until, untilStep, wait } from '../../support/workflow/world.ts'

export const closures: Record<string, Case> = {
  async 'each closure runs once in a chain with a message, a sleep and a large result'({ play, twice, note, log }) {
    const double = twice()
    const { result } = await play(async (run) => {
      const large = await run.do('large', () => note('a')().repeat(500_000))
      const length = await run.step('message', double, large.length)
      await run.do('slow', () => wait(70).then(note('b')))
      await run.sleep('pause', 5)
      return [length, await run.do('slow', note('c')), typeof (await run.do('empty', () => {}))]
    })
    expect([result, log.join('')]).toEqual([[1_000_000, 'c', 'undefined'], 'abc'])
  },

  async 'a closure that throws runs again under the same id, and the status keeps its errors'({ flow, failures }) {
    const ids = new Set<string>()
    const flaky = ({ id, attempt }: DoContext) => {
      ids.add(id)
      if (attempt < 3) throw new Error(`try ${attempt}`)
      return 'paid'
    }
    const order = flow((run) => run.do('pay', flaky, { retry: { baseMs: 5, factor: 3, jitter: 0 } }))
    await order.start({ cents: 1 }, { id: 'r' })
    await order.outcome('r')
    const errors = [{ reason: 'Error: try 1' }, { reason: 'Error: try 2' }]
    const steps = [{ kind: 'do', attempts: 3, errors, end: { result: 'paid' } }]
    expect([await order.status('r'), ids.size]).toMatchObject([{ input: { cents: 1 }, steps }, 1])
    expect(failures).toMatchObject([5, 15].map((delayMs) => ({ id: 'r', step: 'pay', next: 'retry', delayMs })))
  },

  async 'a RetryAfter costs no attempt, and a NonRetryableError ends the attempts'({ play }) {
    const attempts: number[] = []
    const errors = [new RetryAfter(5), new Error('once'), new NonRetryableError('declined')]
    const pay = ({ attempt }: DoContext) => Promise.reject(errors[attempts.push(attempt) - 1])
    const { reason } = await play((run) => run.do('pay', pay, { retry: () => 1 }))
    expect([attempts, reason]).toEqual([[1, 1, 2], expect.stringContaining('declined')])
  },

  async 'timeoutMs aborts an attempt, and the attempt counts'({ play, failures }) {
    const options = { timeoutMs: 10, maxDeliveries: 2, retry: { baseMs: 1 } }
    const { reason } = await play((run) => run.do('hang', ({ signal }) => aborted(signal), options))
    expect([reason, failures.length]).toEqual([expect.stringContaining('HandlerTimeoutError'), 2])
  },

  async 'a result that comes after the cancel counts, so its undo runs'({ play, note, log }) {
    const pay = async ({ signal }: DoContext) => {
      log.push('began')
      return aborted(signal).catch(() => 'pay-1')
    }
    const work = async (run: Run) => {
      run.undo('refund', note(`refund ${await run.do('pay', pay)}`))
      await run.do('ship', note('ship'))
    }
    const end = await play(work, (flow) => until(() => log.length).then(() => flow.cancel('r')))
    expect([end.state, log]).toEqual(['cancelled', ['began', 'refund pay-1']])
  },

  async 'a value wins a race against a closure, and the end of the function aborts the closure'({ play, note, log }) {
    const think = ({ signal }: DoContext) => {
      log.push('began')
      return aborted(signal).finally(note('aborted'))
    }
    const { result } = await play(
      (run) => Promise.race([run.do('think', think), run.waitFor('stop')]),
      (flow) => until(() => log.length).then(() => flow.send('r', 'stop', 'enough')),
    )
    expect([result, log]).toEqual(['enough', ['began', 'aborted']])
  },

  async 'another worker sees parallel closures end in the same order'({ flow, deploy, note, log }) {
    const order = flow()
    const work = async (run: Run) => {
      const ended: number[] = []
      const lastFirst = (n: number) => until(() => log.length === 2 - n).then(note(String(n)))
      await Promise.all(range(3).map((n) => run.do('tool', () => lastFirst(n)).then(() => ended.push(n))))
      return run.waitFor('go').then(() => ended)
    }
    const stop = deploy(order, work)
    await order.start(null, { id: 'r' })
    await untilStep(order, 'go').then(stop)
    deploy(order, work)
    await order.send('r', 'go')
    expect([await order.outcome('r'), log.length]).toMatchObject([{ result: [2, 1, 0] }, 3])
  },

  async 'neither eight large results nor a full queue repeat a closure'({ play, task, note, log }) {
    const full = task<number, null>(undefined, { limits: { maxLength: 1 } })
    await full.enqueue(0)
    const { result } = await play(
      async (run) => {
        const texts = await Promise.all(range(8).map(() => run.do('large', () => note('x')().repeat(900_000))))
        await run.step('message', full, 1)
        return texts.join('').length
      },
      async (flow) => {
        await untilStep(flow, 'message')
        for (const _ of range(2)) await (await full.receive())?.ack()
      },
    )
    expect([result, log.length]).toEqual([7_200_000, 8])
  },

  async 'a run is cancelled at its timeoutMs'({ flow }) {
    const order = flow((run) => run.sleep('long', DAY))
    await order.start(null, { id: 'r', timeoutMs: 50 })
    expect(await order.outcome('r')).toEqual({ state: 'cancelled', reason: 'the run has timed out after 50 ms' })
  },
}
