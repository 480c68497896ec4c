/** The async context of a closure, its return after an abort, and the delay of its retry. */

import type { DoContext, Run } from 'millrace/workflow'
import { describe, expect, it } from 'vitest'
import { asyncContext } from '../../support/async-context.ts'
import { aborted, inVirtualTime, untilStep, wait } from '../../support/workflow/world.ts'

it('a closure runs in the context of its call, in each attempt and after a replay, and passes none on', () =>
  inVirtualTime(async ({ flow, deploy, log }) => {
    const [order, tenant] = [flow(), asyncContext()]
    const query = ({ attempt }: DoContext) => {
      log.push(tenant.getStore() ?? 'none')
      tenant.enterWith('leaked')
      if (attempt < 3) throw new Error('again')
    }
    const work = async (run: Run) => {
      tenant.run('undo', () => run.undo('undo', query))
      await Promise.all([tenant.run('Ada', () => run.do('query', query)), run.do('beside', query)])
      throw new Error('undo it')
    }
    const stop = deploy(order, work)
    await order.start(null, { id: 'r' })
    await untilStep(order, 'beside', ({ errors }) => errors.length === 2).then(stop)
    deploy(order, work)
    await order.outcome('r')
    expect(log.join(' ')).toBe('Ada none Ada none Ada none undo undo undo')
  }))

describe('a closure that returns after its abort', () => {
  const answer = ({ signal }: DoContext) =>
    Promise.race([aborted(signal).catch(() => 'half'), wait(1_000).then(() => 'whole')])
  const deaf = () => wait(1_000).then(() => 'whole')
  const [discard, keep] = [{ afterAbort: 'discard' }, { afterAbort: 'keep' }] as const

  it.each([
    [discard, {}, 'whole', answer],
    [{}, discard, 'whole', answer],
    [keep, discard, 'half', answer],
    [{}, {}, 'whole', answer],
    [{}, {}, 'whole', deaf],
  ])('with %j, in a worker with %j, stores the %s answer', (ofStep, ofWorker, result, closure) =>
    inVirtualTime(async ({ flow, deploy, log }) => {
      const order = flow(undefined, { onWarning: ({ code }) => log.push(code) })
      const work = (run: Run) => run.do('model', closure, { ...ofStep, maxDeliveries: 1 })
      const stop = deploy(order, work, ofWorker)
      await order.start(null, { id: 'r' })
      await wait(500).then(stop)
      deploy(order, work, ofWorker)
      expect([await order.outcome('r'), log]).toEqual([{ state: 'done', result }, []])
    }),
  )

  it('fails its attempt at timeoutMs if its return is discarded', () =>
    inVirtualTime(async ({ play }) => {
      const { reason } = await play((run) => run.do('model', answer, { ...discard, timeoutMs: 10, maxDeliveries: 1 }))
      expect(reason).toContain('HandlerTimeoutError')
    }))
})

it('a closure runs again at once if its function for retry returns 0', () =>
  inVirtualTime(async ({ play, failures }) => {
    const flaky = ({ attempt }: DoContext) => (attempt === 1 ? Promise.reject(new Error('once')) : 'paid')
    const { result } = await play((run) => run.do('pay', flaky, { retry: () => 0 }))
    expect([result, failures]).toMatchObject(['paid', [{ step: 'pay', next: 'retry', delayMs: 0 }]])
  }))
