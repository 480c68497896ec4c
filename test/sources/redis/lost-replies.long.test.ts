/** The server runs a call, but its reply is lost. The tests lose the reply to each call of a queue in turn. */
import { Redis } from 'ioredis'
import { drain, mergeMap, pipe } from 'millrace'
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest'
import { expectSameWithAnyLost, type Life, lived, SEQUENCES } from '../../support/lost-replies.ts'
import { inGroups } from '../../support/rig.ts'
import { type RedisProxy, startProxy } from '../../support/servers/proxy.ts'
import { type RedisServer, startRedis } from '../../support/servers/redis-server.ts'
import { isScript, Rig } from '../../support/sources/redis/rig.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'

ignoreStalls()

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

async function freshLife(): Promise<Life & { readonly proxy: RedisProxy }> {
  lives += 1
  const hashTag = `life-${lives}`
  const proxy = await startProxy(server.port)
  const backend = rig.backend(proxy.url, { hashTag })
  return {
    proxy,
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
    expectSameWithAnyLost(freshLife, SEQUENCES.entering))

  it('claims and settlements are done once, and get the same answers', () =>
    expectSameWithAnyLost(freshLife, SEQUENCES.settling))

  it('dead letters are requeued and purged once', () => expectSameWithAnyLost(freshLife, SEQUENCES.deadLettering))

  it('a pipeline handles each message once, and ends', () => expectSameWithAnyLost(freshLife, SEQUENCES.flowing))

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

  it('a stop releases all claims', () => expectSameWithAnyLost(freshLife, SEQUENCES.stopping))
})

describe('after the reply to any call and to the next two is lost,', () => {
  it.each(Object.entries(SEQUENCES))('%s has the same results', (_, sequence) =>
    expectSameWithAnyLost(freshLife, sequence, 3),
  )
})

describe('on a server that forgets its scripts all the time,', () => {
  const { stopping: _, ...sequences } = SEQUENCES

  it.each(Object.entries(sequences))('%s has the same results, also with lost replies', async (_, sequence) => {
    const { answers, stats } = await lived(freshLife, sequence)
    let isOver = false
    const forgetting = (async () => {
      const client = new Redis(server.url)
      while (!isOver) await client.script('FLUSH')
      client.disconnect()
    })()
    try {
      await inGroups([undefined, 1, 4, 7, 10, 13], 3, async (k) => {
        const forgotten = await lived(freshLife, sequence, k, 2)
        expect({ k, answers: forgotten.answers, stats: forgotten.stats }).toEqual({ k, answers, stats })
      })
    } finally {
      isOver = true
      await forgetting
    }
  })
})
