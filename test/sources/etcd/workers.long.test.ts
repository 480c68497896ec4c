/** Workers in separate processes, some of which die. */

import type { Queue } from 'millrace'
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest'
import { bundled } from '../../support/bundled.ts'
import { Child } from '../../support/child.ts'
import { expectStats } from '../../support/queues.ts'
import { pause } from '../../support/real-time.ts'
import { type EtcdServer, startEtcd } from '../../support/servers/etcd-server.ts'
import { Rig } from '../../support/sources/etcd/rig.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import { until } from '../../support/wait.ts'
import type { WorkerMessage } from '../../support/worker.ts'
import type { Blocked } from './children/block.ts'

ignoreStalls()

/** No stall outlasts this lease. */
const LEASE_MS = 300_000
/** The shortest lease of etcd. */
const SHORT_LEASE_MS = 2_000

const program = await bundled(new URL('children/worker.ts', import.meta.url))
let server: EtcdServer
let queue: Queue<string>
let names = 0

beforeAll(async () => {
  server = await startEtcd()
})

afterAll(async () => {
  await server.stop()
})

beforeEach(() => {
  names += 1
  const rig = new Rig(onTestFinished)
  queue = rig.queue(rig.backend(server.url), { leaseMs: LEASE_MS }, `shared-${names}`)
})

async function worker(leaseMs = LEASE_MS): Promise<Child<WorkerMessage>> {
  const args = [server.url, queue.name, 'handle', String(leaseMs)]
  const child = new Child<WorkerMessage>(program, args)
  await child.hear(({ ready }) => ready === true)
  return child
}

async function enqueue(count: number, first = 0): Promise<string[]> {
  const ids = Array.from({ length: count }, (_, index) => `m${first + index}`)
  await queue.enqueueAll(ids.map((id) => ({ payload: 'x', id })))
  return ids
}

const begun = (children: readonly Child<WorkerMessage>[]) =>
  children.flatMap(({ said }) => said.flatMap(({ id }) => id ?? []))

describe('workers in separate processes', () => {
  it('handle each message once while SIGTERM replaces three of them, and leave nothing behind at the end', async () => {
    const all: Child<WorkerMessage>[] = []
    const fresh = async () => {
      const child = await worker()
      all.push(child)
      return child
    }
    const stopped = async (child: Child<WorkerMessage>, stop: () => void) => {
      stop()
      expect((await child.hear(({ released }) => released !== undefined)).released).toMatchObject({ abandoned: 0 })
      await child.end()
    }
    const [first, second, third] = (await Promise.all([fresh(), fresh(), fresh()])) as [
      Child<WorkerMessage>,
      Child<WorkerMessage>,
      Child<WorkerMessage>,
    ]
    const ids = await enqueue(100)
    let replaced = false
    const producing = (async () => {
      for (; !replaced; ids.push(`m${ids.length}`)) {
        await queue.enqueue('x', { id: `m${ids.length}` })
        await pause(20)
      }
    })()
    const current = [third]
    for (const old of [first, second]) {
      current.push(await fresh())
      await stopped(old, () => old.process.kill('SIGTERM'))
    }
    replaced = true
    await producing
    await until('all are handled', async () => (await queue.stats()).ackedTotal === ids.length)
    for (const child of current) await stopped(child, () => child.tell('stop'))
    expect(begun(all).sort()).toEqual(ids.sort())
    await expectStats(queue, { ackedTotal: ids.length, claimed: 0, ready: 0, dead: 0 })
    expect(await server.gateway.leases()).toEqual([])
  })

  it('that were blocked for two leases learn at once that their claim is lost, and their ack changes nothing', async () => {
    await queue.enqueue('a', { id: 'a' })
    const child = new Child<Blocked>(program, [server.url, queue.name, 'block', String(SHORT_LEASE_MS)])
    // A stall may end the short lease of the first claim before its delivery.
    const { attempt = 0 } = await child.hear(({ held }) => held === 'a')
    const again = await queue.receive()
    expect(again).toMatchObject({ id: 'a', attempt: attempt + 1 })
    expect(await child.hear(({ aborted }) => aborted !== undefined)).toEqual({ aborted: true, why: 'expired' })
    expect(await child.hear(({ settlement }) => settlement !== undefined)).toEqual({ settlement: 'stale' })
    expect(await again?.ack()).toBe('settled')
    await child.end()
    await expectStats(queue, { ackedTotal: 1, ready: 0, claimed: 0 })
  })

  it('are killed again and again under load: no message is lost, and few are handled twice', async () => {
    // The length of its lease marks a worker that dies.
    const doomedMs = 2 * LEASE_MS
    const all = await Promise.all([worker(), worker(doomedMs), worker(doomedMs)])
    const killed = all.slice(1)
    const ids: string[] = []
    // The load lasts until the last kill, however long that takes.
    const isWorking = () => killed.some(({ process }) => process.signalCode === null)
    const enqueuing = (async () => {
      while (isWorking()) ids.push(...(await enqueue(100, ids.length)))
    })()
    for (const child of killed) {
      await child.hear(({ id }) => id !== undefined)
      await child.kill()
    }
    await enqueuing
    for (const lease of await server.gateway.leases())
      if ((await server.gateway.lease(lease)).grantedS === doomedMs / 1_000) await server.gateway.revoke(lease)
    await until('all are handled', async () => {
      const { ackedTotal, dead } = await queue.stats()
      return ackedTotal + dead === ids.length
    })
    expect(new Set(begun(all))).toEqual(new Set(ids))
    // Each killed worker may have begun five messages, which others handled again.
    expect(begun(all).length - ids.length).toBeLessThanOrEqual(5 * killed.length)
    await expectStats(queue, { ackedTotal: ids.length, claimed: 0, ready: 0, dead: 0, enqueuedTotal: ids.length })
  })
})
