/** A shared limit on a real server. Each process has its own clock, and only the test moves the time. */
import { describe, expect, it, onTestFinished } from 'vitest'
import { REAL_CLOCK } from '../../../src/contract/runtime/clock.ts'
import { EtcdBackend } from '../../../src/sources/etcd/backend.ts'
import { clientFactory } from '../../../src/sources/etcd/target.ts'
import { upTo } from '../../support/pipelines.ts'
import { revokeLeases, startRig } from '../../support/sources/etcd/rig.ts'

const { server, rig } = await startRig()
const RATE = { limit: 10, perMs: 1_000 }
let limits = 0

/** The processes of one limit. `now` is the true time. */
class Fleet {
  now = 0
  readonly prefix = `limit-${++limits}/`
  readonly #origin = REAL_CLOCK.now()
  #permits = 0

  join(aheadMs: number) {
    const clock = { ...REAL_CLOCK, now: () => this.#origin + this.now + aheadMs }
    const backend = new EtcdBackend(clientFactory({ hosts: server.url, prefix: this.prefix }), clock)
    const driver = backend.open('@limit/api', { close: () => driver.close() })
    onTestFinished(() => backend.close())
    const book = (request: object) => driver.book('', request)
    const wish = (more: object) => book({ wish: { ...RATE, cost: 1, withinMs: 0, ...more } })
    return {
      backend,
      book,
      permit: (cost = 1, more = {}) => wish({ kind: 'permit', id: `${++this.#permits}`, validMs: 0, cost, ...more }),
      turn: () => wish({ kind: 'turn', catchUpMs: 50 }),
    }
  }
}

describe.each([5_000, -5_000])('if the second clock is %i ms ahead,', (aheadMs) => {
  it('a newcomer finds the window full, and waits for one window', async () => {
    const fleet = new Fleet()
    const [first, second] = [fleet.join(0), fleet.join(aheadMs)]
    await first.permit(10)
    expect(await second.permit()).toMatchObject({ isGranted: false, waitMs: expect.closeTo(1_000) })
    fleet.now += 1_010
    expect(await second.permit(10)).toMatchObject({ isGranted: true })
  })

  it('bursts after long pauses count for the other process', async () => {
    const fleet = new Fleet()
    const pair = [fleet.join(0), fleet.join(aheadMs)]
    for (const _ of upTo(4)) {
      fleet.now += 20_000
      const [one, other] = pair.reverse()
      expect(await one.permit(10)).toMatchObject({ isGranted: true })
      fleet.now += 990
      expect(await other.permit()).toMatchObject({ isGranted: false })
    }
  })

  it('a cooldown lasts as long for both', async () => {
    const fleet = new Fleet()
    const [first, second] = [fleet.join(0), fleet.join(aheadMs)]
    await first.book({ cooldownMs: 2_000 })
    expect(await second.permit()).toMatchObject({ isGranted: false, cooldownMs: expect.closeTo(2_000) })
    fleet.now += 2_010
    for (const each of [first, second]) expect(await each.permit()).toMatchObject({ isGranted: true })
  })

  it.each(['permits alone', 'turns and permits'])(
    'busy processes reach the limit by %s, and no window exceeds it',
    async (way) => {
      const fleet = new Fleet()
      const all = [fleet.join(0), fleet.join(aheadMs), fleet.join(aheadMs / 2)]
      const calls: number[] = []
      const hasTurn = new Set()
      for (let step = 0; fleet.now < 5_000; step += 1, fleet.now += 30) {
        const next = all[step % 3]
        if (way === 'permits alone' || (!hasTurn.has(next) && (await next.turn()).isGranted)) hasTurn.add(next)
        if (!hasTurn.has(next) || !(await next.permit()).isGranted) continue
        hasTurn.delete(next)
        calls.push(fleet.now)
      }
      expect(calls.filter((at, index) => calls[index + RATE.limit] < at + RATE.perMs)).toEqual([])
      expect(calls.length).toBeGreaterThanOrEqual(45)
    },
  )
})

it('a new process trusts that a long window has passed', async () => {
  const fleet = new Fleet()
  const hourly = { perMs: 3_600_000 }
  await fleet.join(0).permit(10, hourly)
  fleet.now += hourly.perMs + 10_001
  expect(await fleet.join(0).permit(10, hourly)).toMatchObject({ isGranted: true })
})

it('a booking that loses each race gives up', async () => {
  const fleet = new Fleet()
  const [loser, winner] = [fleet.join(0), fleet.join(0)]
  const client = loser.backend.openClient()
  const txn = client.txn.bind(client)
  client.txn = (...args) => winner.turn().then(() => txn(...args))
  await expect(loser.permit()).rejects.toMatchObject({ name: 'BackendUnavailableError' })
  expect(await winner.book({})).toMatchObject({ used: 0 })
})

it('a limit is no queue, leaves with its lease, and comes back with a new one', async () => {
  const fleet = new Fleet()
  const { prefix } = fleet
  const worker = fleet.join(0)
  await worker.permit()
  expect(await rig.backend(server.url, { prefix }).queues()).toEqual([])
  await revokeLeases(server)
  expect(await server.gateway.count(prefix)).toBe(0)
  expect(await worker.permit()).toMatchObject({ isGranted: true, used: 1 })
})
