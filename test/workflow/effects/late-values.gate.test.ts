/** A wait says what happens to a value that comes after its timeout. */
import type { Run, WaitForOptions } from 'millrace/workflow'
import { describe, expect, it } from 'vitest'
import { messageForRun, sentIds } from '../../../src/workflow/stored/record.ts'
import { inVirtualTime, untilStep, type World, wait } from '../../support/workflow/world.ts'

type Rule = WaitForOptions['whenLate']

async function pays(run: Run, whenLate: Rule): Promise<boolean> {
  const isApproved = await run.waitFor<boolean>('approval', { timeoutMs: 1_000, whenLate }).catch(() => false)
  await run.sleep('book', 5_000)
  return isApproved
}

/** Both functions return the invoices that they have paid. */
const LOOPS = {
  'a loop': (whenLate: Rule) => async (run: Run) => {
    const paid: number[] = []
    for (const euros of [10, 9_000]) if (await pays(run, whenLate)) paid.push(euros)
    return paid
  },
  'a restart': (whenLate: Rule) => async (run: Run, before: unknown) => {
    const isPaid = await pays(run, whenLate)
    return before ? [...(before as number[]), ...(isPaid ? [9_000] : [])] : run.restart(isPaid ? [10] : [])
  },
}

async function billing({ flow, deploy, forgetRuns }: World, work: (run: Run, input: unknown) => Promise<unknown>) {
  const warnings: string[] = []
  const bills = flow(undefined, { onWarning: ({ code }) => warnings.push(code) })
  const stop = deploy(bills, work)
  await bills.start(null, { id: 'r' })
  await untilStep(bills, 'approval')
  async function end() {
    const { result: paid } = (await bills.outcome('r')) as { result?: unknown }
    await forgetRuns(bills)
    return { paid, warnings }
  }
  return { bills, stop, end, approve: () => bills.send('r', 'approval', true) }
}

/** Stores the approval of the first wait, as a `send` does that has read the run before that wait's timeout. */
async function storeApproval({ backend }: World, workflow: string, more = {}): Promise<void> {
  const driver = backend.open(`@workflow/${workflow}`, { close: async () => {} })
  const value = { name: 'approval', state: 'done', result: true, ...more } as const
  await driver.enqueue([messageForRun('r', sentIds('r', 'approval')[1], value)], { session: 'old', seq: 1, floor: 1 })
  await driver.close()
}

it.each([
  ['keep', [9_000]],
  ['refuse', []],
] as const)('a late approval blocks a run whose next wait is open already, until a deploy says %s', (rule, paid) =>
  inVirtualTime(async (world) => {
    const twice = (whenLate: Rule) => async (run: Run) => {
      await run.waitFor('approval', { timeoutMs: 1_000 }).catch(() => {})
      return (await run.waitFor('approval', { timeoutMs: 60_000, whenLate }).catch(() => false)) ? [9_000] : []
    }
    const { bills, stop, end } = await billing(world, twice(undefined))
    await untilStep(bills, 'approval#2')
    await storeApproval(world, bills.name, { needsRule: true })
    await wait(1_000).then(stop)
    expect(await bills.status('r')).toMatchObject({ blocked: { error: expect.stringContaining('whenLate') } })
    world.deploy(bills, twice(rule))
    expect((await end()).paid).toEqual(paid)
  }),
)

describe.each(Object.entries(LOOPS))('a late approval in %s', (_, loop) => {
  it.each([
    ['refuse', 'finished', [], []],
    ['keep', 'sent', [9_000], []],
  ] as const)('under the rule %s gets the answer %s', (rule, answer, paid, warnings) =>
    inVirtualTime(async (world) => {
      const { bills, approve, end } = await billing(world, loop(rule))
      await untilStep(bills, 'book')
      expect(await approve()).toBe(answer)
      expect(await end()).toEqual({ paid, warnings })
    }),
  )

  it('blocks a run without the rule, until a deploy has chosen one', () =>
    inVirtualTime(async (world) => {
      const { bills, stop, approve, end } = await billing(world, loop(undefined))
      await untilStep(bills, 'book').then(approve)
      await wait(6_000).then(stop)
      expect(await bills.status('r')).toMatchObject({
        state: 'running',
        blocked: { error: expect.stringContaining('whenLate') },
      })
      world.deploy(bills, loop('keep'))
      expect((await end()).paid).toEqual([9_000])
    }))

  it('goes to the next wait if 0.15.0 has sent it', () =>
    inVirtualTime(async (world) => {
      const { bills, end } = await billing(world, loop(undefined))
      await untilStep(bills, 'book')
      await storeApproval(world, bills.name)
      expect(await end()).toEqual({ paid: [9_000], warnings: [] })
    }))

  it('is refused and reported if no worker has seen the timeout yet', () =>
    inVirtualTime(async (world) => {
      const { bills, stop, approve, end } = await billing(world, loop('refuse'))
      await stop().then(() => wait(2_000))
      expect(await approve()).toBe('sent')
      world.deploy(bills, loop('refuse'))
      await untilStep(bills, 'book')
      expect([await approve(), (await bills.status('r'))?.unusedValues]).toEqual(['finished', ['approval']])
      expect(await end()).toEqual({ paid: [], warnings: ['MILLRACE_VALUE_UNUSED'] })
    }))

  it('is refused by the next wait if the first wait is older than the rule', () =>
    inVirtualTime(async (world) => {
      const { bills, stop, approve, end } = await billing(world, loop(undefined))
      await untilStep(bills, 'book').then(approve)
      await wait(10).then(stop)
      world.deploy(bills, loop('refuse'))
      expect(await end()).toEqual({ paid: [], warnings: ['MILLRACE_VALUE_UNUSED'] })
    }))

  it('does not keep the next wait from its own approval', () =>
    inVirtualTime(async (world) => {
      const { bills, stop, approve, end } = await billing(world, loop('refuse'))
      await stop().then(() => wait(2_000).then(approve))
      world.deploy(bills, loop('refuse'))
      await wait(5_500)
      expect([await approve(), (await end()).paid]).toEqual(['sent', [9_000]])
    }))
})

describe("a wait with whenLate: 'refuse'", () => {
  it('takes a value that came early', () =>
    inVirtualTime(async ({ play }) => {
      const end = await play(
        (run) => run.sleep('first', 100).then(() => pays(run, 'refuse')),
        (flow) => flow.send('r', 'approval', true),
      )
      expect(end).toEqual({ state: 'done', result: true })
    }))

  it.each([0, 10])('takes a value that is sent %i ms after a retry of its run', (ms) =>
    inVirtualTime(async ({ flow, deploy }) => {
      const work = (run: Run) => run.waitFor('approval', { timeoutMs: 1_000, whenLate: 'refuse' })
      const bills = flow()
      const stop = deploy(bills, work)
      await bills.start(null, { id: 'r' })
      await bills.outcome('r').then(stop)
      await bills.retry('r')
      if (ms > 0) await Promise.all([deploy(bills, work), wait(ms)])
      expect(await bills.send('r', 'approval', 'yes')).toBe('sent')
      deploy(bills, work)
      expect(await bills.outcome('r')).toEqual({ state: 'done', result: 'yes' })
    }),
  )
})

it('a wait that has lost its race leaves the value to the newer wait', () =>
  inVirtualTime(async ({ play }) => {
    const end = await play(
      async (run) => {
        await Promise.race([run.waitFor('approval'), run.sleep('remind', 100)])
        return run.waitFor('approval', { timeoutMs: 5_000 })
      },
      (flow) => wait(1_000).then(() => flow.send('r', 'approval', 'yes')),
    )
    expect(end).toEqual({ state: 'done', result: 'yes' })
  }))
