/** The server runs a call, but its reply is lost. The tests lose the reply to each call of a queue in turn. */
import { Redis } from 'ioredis'
import { drain, mergeMap, pipe } from 'millrace'
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest'
import { conserved } from '../../../src/testing/conserved.js'
import { COURSES, expectSameWithAnyLost, type Life, lived } from '../../support/lost-replies.js'
import { timed } from '../../support/real-time.js'
import { inGroups } from '../../support/rig.js'
import { type RedisProxy, startProxy } from '../../support/servers/proxy.js'
import { type RedisServer, startRedis } from '../../support/servers/redis-server.js'
import { until } from '../../support/wait.js'
import { sampleOf } from '../../support/whole.js'
import { Client } from './harness.js'
import { isScript, Rig } from './rig.js'

let server: RedisServer
let rig: Rig
let lives = 0

beforeAll(async () => {
  server = await startRedis()
})

afterAll(() => server.stop())

beforeEach(() => {
  rig = new Rig(onTestFinished)
})

async function freshLife(): Promise<Life & { readonly proxy: RedisProxy; readonly hashTag: string }> {
  lives += 1
  const hashTag = `life-${lives}`
  const proxy = await startProxy(server.port)
  const backend = rig.backend(proxy.url, { hashTag })
  return {
    proxy,
    hashTag,
    queue: rig.queue(backend, {}, 'q'),
    other: rig.queue(backend, {}, 'other'),
    countsFences: false,
    calls: () => proxy.count(isScript),
    lose: (nth) => proxy.dropReply({ nth, match: isScript }),
    stop: () => proxy.stop(),
  }
}

describe('after the reply to any one call is lost,', () => {
  it('enqueues, cancels and purges are done once, and get the same answers', () =>
    expectSameWithAnyLost(freshLife, COURSES.entering))

  it('claims and settlements are done once, and get the same answers', () =>
    expectSameWithAnyLost(freshLife, COURSES.settling))

  it('dead letters are requeued and purged once', () => expectSameWithAnyLost(freshLife, COURSES.deadLettering))

  it('a pipeline handles each message once, and ends', () => expectSameWithAnyLost(freshLife, COURSES.flowing))

  it('ten lanes with two claims on their way handle each message once', () =>
    inGroups([1, 2, 3, 4, 5, 6, 7, 8], 4, async (nth) => {
      const { queue, lose, proxy } = await freshLife()
      onTestFinished(() => proxy.stop())
      const stored = await queue.enqueueAll(Array.from({ length: 60 }, () => ({ payload: 'x' })))
      const { dropped } = lose(nth)
      const handled: string[] = []

      await drain(
        pipe(
          queue.source(),
          mergeMap(({ id, attempt }) => handled.push(`${id} ${attempt}`), 10),
        ),
      )

      await dropped
      expect(handled.sort()).toEqual(stored.map(({ id }) => `${id} 1`).sort())
      expect(await queue.stats()).toMatchObject({ ackedTotal: 60, claimed: 0 })
    }))

  it('a stop releases all claims in time', () => expectSameWithAnyLost(freshLife, COURSES.stopping))
})

describe('after the reply to any call and to the next two is lost,', () => {
  it.each(Object.entries(COURSES))('%s has the same results', (_, course) =>
    expectSameWithAnyLost(freshLife, course, 3),
  )
})

describe('on a server that forgets its scripts all the time,', () => {
  const { stopping: _, ...courses } = COURSES

  it.each(Object.entries(courses))('%s has the same results, also with lost replies', async (_, course) => {
    const { answers, stats } = await lived(freshLife, course)
    let isOver = false
    const forgetting = (async () => {
      const client = new Redis(server.url)
      while (!isOver) await client.script('FLUSH')
      client.disconnect()
    })()
    try {
      await inGroups(sampleOf([undefined, 1, 4, 7, 10, 13], 2), 3, async (k) => {
        const forgotten = await lived(freshLife, course, k, 2)
        expect({ k, answers: forgotten.answers, stats: forgotten.stats }).toEqual({ k, answers, stats })
      })
    } finally {
      isOver = true
      await forgetting
    }
  })
})

describe('a cancel while no replies come any more', () => {
  it('settles in time and reports the unreleased messages, whose leases then end', async () => {
    const { proxy, hashTag, queue } = await freshLife()
    onTestFinished(() => proxy.stop())
    const direct = rig.queue(rig.backend(server.url, { hashTag }), {}, 'q')
    await queue.stats()
    const before = proxy.count(isScript)
    const cancel = new AbortController()
    const source = queue.source({ leaseMs: 1_500, graceMs: 500, signal: cancel.signal })
    const ended = (async () => {
      for await (const _ of source);
    })().catch((error: Error) => error.name)
    await expect.poll(() => proxy.count(isScript)).toBeGreaterThan(before)
    // The source claims once more when it has subscribed. The reply to `stats` comes after the reply to that claim.
    await until('it has claimed behind its subscription', () => {
      const listens = proxy.commands.findIndex(({ name }) => name === 'subscribe')
      return listens >= 0 && proxy.commands.slice(listens).some(({ args }) => isScript(args))
    })
    await queue.stats()
    // The server runs the claim of the message, but no reply arrives any more.
    proxy.hold('replies')
    await direct.enqueue('a', { id: 'a' })
    await expect.poll(async () => (await direct.stats()).claimed, { timeout: 5_000 }).toBe(1)
    cancel.abort()
    const tookMs = await timed(async () => expect(await ended).toBe('AbortError'))
    expect(tookMs).toBeLessThan(5_500 + 1_000)
    expect(await source.stop()).toMatchObject({ released: 0, abandoned: 1 })
    const again = await direct.receive({ timeoutMs: 5_000 })
    expect(again).toMatchObject({ id: 'a', attempt: 2 })
    await again?.ack()
    expect(conserved(await direct.stats())).toBe(true)
  })
})

describe('a repeated claim', () => {
  const tokenOf = (seq: number) => ({ session: 's', seq, floor: 1 })

  it('gets its own answer, although another answer has bytes that look like its beginning', async () => {
    const queue = new Client(rig.backend(server.url))
    await queue.enqueue('a', 'b')
    // An answer has the time until the lease ends, as a double. `\n2 ` imitates answer 2, and `pB` is the exponent.
    const leaseMs = Buffer.from('\0\0\0\n2 pB').readDoubleLE()
    const claimBoth = () => Promise.all([1, 2].map((seq) => queue.one({ leaseMs, token: tokenOf(seq) })))
    const first = await claimBoth()
    expect(await claimBoth()).toEqual(first)
  })

  it('gets its message also after a renewal', async () => {
    const queue = new Client(rig.backend(server.url))
    await queue.enqueue('a')
    const { id, token } = await queue.one({ token: tokenOf(1) })
    await queue.driver.renew([{ id, token, leaseMs: 60_000 }])
    expect(await queue.one({ token: tokenOf(1) })).toMatchObject({ id, token })
  })
})
