/** Values that are still queued when a second start replaces their run, or when their run restarts. */
import type { Run } from 'millrace/workflow'
import { describe, expect, it } from 'vitest'
import { inVirtualTime, until, untilStep, type World, wait } from '../support/workflow/world.ts'

const AGAIN = { id: 'r', ifExists: 'again' } as const
const HOUR = 3_600_000

type Work = (run: Run) => Promise<unknown>

/** Runs `old` until it has begun `step`, and stops the worker. A run with the input `'new'` returns that input and its value. */
async function waitingRun({ flow, deploy }: World, old: Work, step = 'go', timeoutMs = 100 * HOUR) {
  const warnings: string[] = []
  const order = flow<string, unknown>(undefined, { onWarning: ({ code }) => void warnings.push(code) })
  const work = async (run: Run, input: string) =>
    input === 'old' ? old(run) : input !== 'idle' && [input, await run.waitFor('go')]
  await order.start('old', { id: 'r', timeoutMs })
  if (step === 'go#2') await order.send('r', 'go', 'first')
  await untilStep(order, step).finally(deploy(order, work))
  const finish = (waitMs = 10_000) => {
    deploy(order, work)
    return order.outcome('r', { timeoutMs: waitMs })
  }
  return { order, finish, warnings }
}

const once: Work = (run) => run.waitFor('go')
const twice: Work = (run) => once(run).then(() => once(run))
const timed =
  (options = {}): Work =>
  (run) =>
    run.waitFor('go', { timeoutMs: HOUR, ...options }).catch(() => {})
const refusing = timed({ whenLate: 'refuse' })
const DELIVERED = { state: 'done', result: ['new', 'yes'] }

describe.each(['again', 'keepOpen'] as const)('after a cancel and a start with %s', (ifExists) => {
  it.each([
    ['go', once],
    ['go#2', twice],
  ])('the new run gets a value although the cancelled run was waiting in step %s', (step, old) =>
    inVirtualTime(async (world) => {
      const { order, finish, warnings } = await waitingRun(world, old, step)
      await order.cancel('r')
      await order.start('new', { id: 'r', ifExists })
      expect([await order.send('r', 'go', 'yes'), await order.send('r', 'go', 'no')]).toEqual(['sent', 'duplicate'])
      expect([await finish(), warnings]).toEqual([DELIVERED, []])
      await world.forgetRuns(order)
    }),
  )

  it('a value with expect for the cancelled run is refused, and does not reach the new run', () =>
    inVirtualTime(async (world) => {
      const { order, finish } = await waitingRun(world, once)
      const seen = { instance: String((await order.status('r'))?.instance), step: 'go' }
      await order.cancel('r')
      await order.start('new', { id: 'r', ifExists })
      expect(await order.send('r', 'go', 'no', { expect: seen })).toBe('finished')
      expect(await order.send('r', 'go', 'yes')).toBe('sent')
      expect(await finish()).toEqual(DELIVERED)
    }))

  it('a cancelled run that cannot stop yet takes no value of the new run', () =>
    inVirtualTime(async ({ flow, deploy }) => {
      const order = flow<string, unknown>(undefined, { onWarning: () => {} })
      const work = async (run: Run, input: string) => {
        run.changed('notes')
        run.undo('release', () => {})
        return [input, ...(await Promise.all([run.waitFor('go'), run.receive('note')]))]
      }
      await order.start('old', { id: 'r' })
      await untilStep(order, 'note').finally(deploy(order, work))
      await order.cancel('r')
      await order.start('new', { id: 'r', ifExists })
      expect([await order.send('r', 'go', 'yes'), await order.post('r', 'note', 'tea')]).toEqual(['sent', 'sent'])
      // Code that lacks the change must leave the run to other workers, even after a cancel.
      const stopOldCode = deploy(order, once)
      await wait(1_000)
      expect(await order.status('r')).toMatchObject({ input: 'old', state: 'stopping' })
      await stopOldCode()
      deploy(order, work)
      expect(await order.outcome('r', { timeoutMs: HOUR })).toEqual({ state: 'done', result: ['new', 'yes', 'tea'] })
    }))
})

describe('after a start behind an open run, without a cancel', () => {
  it.each<[string, Work, string?, number?]>([
    ['its wait has timed out', timed()],
    ['its second wait has timed out', (run) => once(run).then(() => timed()(run)), 'go#2'],
    ['its wait has timed out, and refuses late values', refusing],
    [
      'its wait has refused late values, and it goes on',
      (run) => refusing(run).then(() => run.sleep('rest', 2 * HOUR)),
    ],
    ['its wait has lost a race', (run) => Promise.race([once(run), run.sleep('rest', HOUR)])],
    ['the whole run has timed out', once, 'go', HOUR],
    ['it restarts without the wait', (run) => timed()(run).then(() => run.restart('idle'))],
  ])('the new run gets a value that the old run cannot take, because %s', (...[, old, step, timeoutMs]) =>
    inVirtualTime(async (world) => {
      const { order, finish } = await waitingRun(world, old, step, timeoutMs)
      await wait(2 * HOUR)
      await order.start('new', AGAIN)
      expect(await order.send('r', 'go', 'yes')).toBe('sent')
      expect(await finish(3 * HOUR)).toEqual(DELIVERED)
      await world.forgetRuns(order)
    }),
  )

  it.each([false, true])('the open run takes the value that it waits for (with expect: %s)', (hasExpect) =>
    inVirtualTime(async (world) => {
      const taken: unknown[] = []
      const old: Work = (run) => once(run).then((value) => run.do('note', () => void taken.push(value)))
      const { order, finish } = await waitingRun(world, old)
      const seen = { instance: String((await order.status('r'))?.instance), step: 'go' }
      await order.start('new', AGAIN)
      expect(await order.send('r', 'go', 'for old', { expect: hasExpect ? seen : undefined })).toBe('sent')
      const outcome = finish()
      await until(async () => (await order.status('r'))?.input === 'new')
      await untilStep(order, 'go')
      expect(await order.send('r', 'go', 'yes')).toBe('sent')
      expect([await outcome, taken]).toEqual([DELIVERED, ['for old']])
    }),
  )

  it('the new run gets no value that was sent before its start', () =>
    inVirtualTime(async (world) => {
      const { order, finish } = await waitingRun(world, timed())
      await wait(2 * HOUR)
      await order.send('r', 'go', 'too early')
      await order.start('new', AGAIN)
      expect(await order.send('r', 'go', 'yes')).toBe('sent')
      expect(await finish()).toEqual(DELIVERED)
    }))
})

it.each<[string, Work, unknown, string[]]>([
  [
    'keeps a value whose wait has lost a race',
    (run) => Promise.race([once(run), run.sleep('rest', HOUR)]),
    DELIVERED,
    [],
  ],
  ['keeps a late value', timed({ whenLate: 'keep' }), DELIVERED, []],
  ['warns about a late value that its wait refuses', refusing, { state: 'pending' }, ['MILLRACE_VALUE_UNUSED']],
])('a restart that overtakes a value %s', (_, old, outcome, codes) =>
  inVirtualTime(async (world) => {
    const { order, finish, warnings } = await waitingRun(world, (run) => old(run).then(() => run.restart('new')))
    await wait(2 * HOUR)
    expect(await order.send('r', 'go', 'yes')).toBe('sent')
    expect([await finish(), warnings]).toEqual([outcome, codes])
  }),
)
