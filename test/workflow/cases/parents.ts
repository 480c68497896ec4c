/** A limit holds for a run that waits for a child run. */
import type { RunLimits, Workflow } from 'millrace/workflow'
import { expect } from 'vitest'
import { type Case, range } from '../../support/workflow/world.ts'

const perKey = { concurrency: 1 }

/** Each transfer reads Anna's balance, waits for its children, and writes the balance. A child has `depth` levels below it. */
function transfers(limits: RunLimits, key: string, depth = 0): Case {
  return async ({ flow, ticketsOf }) => {
    let balance = 100
    const account: Workflow<number | null, unknown> = flow<number | null, unknown>(async (run, below) => {
      if (below !== null) return below === 0 ? run.do('deposit', () => 1) : run.step('child', account, below - 1)
      const read = await run.do('read', () => balance)
      await run.map('children', account, [depth, depth], { key })
      return run.do('write', () => (balance = read - 10))
    }, limits)
    for (const n of range(3)) await account.start(null, { id: `r${n}`, key: 'anna' })
    for (const n of range(3)) await account.outcome(`r${n}`)
    expect([balance, await ticketsOf(account)]).toEqual([70, { queued: 0, placed: 0 }])
  }
}

export const parents: Record<string, Case> = {
  'a parent keeps its place while it waits for children of another key': transfers({ perKey }, 'ben'),
  'the place of a parent goes to its descendants, and to no other run of its key': transfers({ perKey }, 'anna', 1),
  'under maxRunning the place of a parent goes to its children, and comes back': transfers(
    { limits: { maxRunning: 1 } },
    'ben',
  ),
  'a parent that gives way under maxRunning still keeps the other runs of its key out': transfers(
    { perKey, limits: { maxRunning: 2 } },
    'ben',
    1,
  ),
}
