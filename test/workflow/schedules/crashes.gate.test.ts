import type { Backend } from 'millrace'
import { faultyBackend } from 'millrace/testing'
import { expect, it } from 'vitest'
import { inVirtualTime, range, START, World, wait } from './world.ts'

const EACH_SECOND = { everyMs: 1_000, missed: 'all' } as const
const LEASE = { leaseMs: 300 }

/** A process that dies at its n-th call. The store runs that call or not, and gets no later one. */
function doomed(backend: Backend, nth: number, when: 'before' | 'after') {
  const faulty = faultyBackend(backend, [
    { verb: '*', kind: when === 'before' ? 'drop-request' : 'drop-reply', nth },
    { verb: '*', kind: 'drop-request', nth: nth + 1, times: Number.POSITIVE_INFINITY },
  ])
  return { world: new World(faulty, LEASE), hasDied: () => faulty.calls.length >= nth }
}

/** Plays a test once for each call of its doomed process. The test returns whether that has died. */
async function sweep(test: (backend: Backend, nth: number) => Promise<boolean>): Promise<number> {
  for (let nth = 1; ; nth += 1) {
    let hasDied = false
    await inVirtualTime(async ({ backend }) => {
      hasDied = await test(backend, nth)
    })
    if (!hasDied) return nth - 1
  }
}

const secondsOf = (messages: readonly { slotAt: number }[]) => messages.map(({ slotAt }) => (slotAt - START) / 1_000)

it.each(['before', 'after'] as const)(
  'sends each slot once when a process dies %s any call to the store',
  async (when) => {
    const crashes = await sweep(async (backend, nth) => {
      const survivor = new World(backend, LEASE)
      await survivor.schedules.set('report', survivor.queue, 'first', EACH_SECOND)
      const { world, hasDied } = doomed(backend, nth, when)
      const killSignal = new AbortController()
      await wait(2_500)
      world.schedules.work({ killSignal: killSignal.signal, onFailure: () => {} }).catch(() => {})
      world.schedules.set('report', world.queue, 'second', EACH_SECOND).catch(() => {})
      await wait(1_000)
      const died = hasDied()
      killSignal.abort()
      const messages = await survivor.take()
      await survivor.schedules.set('report', survivor.queue, 'third', EACH_SECOND)
      survivor.work()
      await wait(1_000)
      expect(secondsOf([...messages, ...(await survivor.take())])).toEqual(range(4))
      return died
    })
    expect(crashes).toBeGreaterThan(12)
  },
)

it.each(['before', 'after'] as const)(
  'keeps or removes a schedule whole when remove dies %s any call',
  async (when) => {
    const crashes = await sweep(async (backend, nth) => {
      const survivor = new World(backend, LEASE)
      await survivor.schedules.set('report', survivor.queue, null, EACH_SECOND)
      survivor.work()
      await wait(1_500)
      const { world, hasDied } = doomed(backend, nth, when)
      world.schedules.remove('report').catch(() => {})
      await wait(1_000)
      const died = hasDied()
      const isKept = (await survivor.schedules.list()).length === 1
      await survivor.schedules.set('report', survivor.queue, null, EACH_SECOND)
      await wait(1_000)
      expect(secondsOf(await survivor.take())).toEqual(isKept ? [1, 2, 3] : [1, 3])
      return died
    })
    expect(crashes).toBeGreaterThan(3)
  },
)
