/** Pipelines of today and of the last release share a queue. */
import * as millrace from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { postgresBackend } from 'millrace/postgres'
import { redisBackend } from 'millrace/redis'
import * as rx from 'rxjs'
import { afterAll, describe, expect, it, onTestFinished } from 'vitest'
import { range } from '../../../../conformance/wait.ts'
import { NEWEST } from '../../../support/releases/versions.ts'
import { startPostgres } from '../../../support/servers/postgres/server.ts'
import { startRedis } from '../../../support/servers/redis-server.ts'
import { ignoreStalls } from '../../../support/steady-clock.ts'
import { gate, until } from '../../../support/wait.ts'
import { importFrom } from './process.ts'

ignoreStalls()

const [redis, postgres] = await Promise.all([startRedis(), startPostgres()])
afterAll(() => Promise.all([redis.stop(), postgres.stop()]))
const release = await importFrom(NEWEST, ['index', 'sources/postgres/index', 'sources/redis/index'])
const ascending = (numbers: number[]) => numbers.toSorted((a, b) => a - b)

describe.each([
  ['Redis', redis.url, redisBackend, release.redisBackend],
  ['PostgreSQL', postgres.url, postgresBackend, release.postgresBackend],
])('on %s', (_, url, ...makers) => {
  function share(name: string, options = {}) {
    const backends = makers.map((make) => make(url))
    onTestFinished(() => Promise.all(backends.map((backend) => backend.close())))
    const [today, old] = [millrace.Queue, release.Queue].map(
      (Class, at) => new Class(name, { backend: backends[at], leaseMs: 600_000, ...options }),
    )
    return { today, old }
  }

  it.each(['today', 'old'])(
    'a forward that %s has begun is stored once if the other release repeats it',
    async (first) => {
      const queues = share(`forwards-${first}`)
      const [begins, repeats] = first === 'today' ? [queues.today, queues.old] : [queues.old, queues.today]
      await using target = new millrace.Queue('target', { backend: memoryBackend() })
      for (const number of range(20)) {
        await begins.enqueue(number, { id: 'x', ifExists: 'again' })
        const delivery = await begins.receive()
        // The copy is stored, but its message is not acked, as after a crash.
        const losesReply = {
          name: 'target',
          source: target.source,
          enqueue: (...args) => target.enqueue(...args).then(() => Promise.reject(new Error('no reply'))),
        }
        await expect(delivery.forward(losesReply, number)).rejects.toThrow('no reply')
        await delivery.release()
        const keepsReply = { name: 'target', source: target.source, enqueue: (...args) => target.enqueue(...args) }
        await (await repeats.receive()).forward(keepsReply, number)
      }
      expect((await Array.fromAsync(target.peek())).map(({ payload }) => payload)).toEqual(range(20))
    },
  )

  it("the last release takes the backlog while today's handler pauses for a concatMap", async () => {
    const { today, old } = share('paused')
    await today.enqueueAll(range(200).map((payload) => ({ payload })))
    const [saved, taken] = [[], []]
    const [began, mayFinish] = [gate(), gate()]
    const save = async (row: number) => {
      began.open()
      await mayFinish.promise
      saved.push(row)
    }
    const stop = new AbortController()
    const handler = millrace.mergeMap(({ payload }) => payload, 8)
    const running = millrace.run(today.source().pipe(handler, rx.concatMap(save)), { signal: stop.signal })
    await began.promise
    await release.consume(old.source({ until: 'idle' }), ({ payload }) => void taken.push(payload))
    stop.abort()
    mayFinish.open()
    await running
    expect(saved.length).toBeLessThanOrEqual(10)
    expect(ascending([...saved, ...taken])).toEqual(range(200))
  })

  it('both releases send each row once, in batches under a rate limit for each key', async () => {
    const { today, old } = share('batches', { perKey: {} })
    const sent: number[] = []
    const stop = new AbortController()
    const send = (members) => void sent.push(...members.map(({ payload }) => payload))
    const work = ({ batch, mergeMap, rateLimit, run }, queue) => {
      const batches = batch({ size: 20, withinMs: 5, by: ({ key }) => key })
      const limit = rateLimit({ limit: 1, perMs: 25, by: ([{ key }]) => key })
      return run(queue.source().pipe(batches, limit, mergeMap(send, 4)), { signal: stop.signal })
    }
    const workers = Promise.all([work(millrace, today), work(release, old)])
    for (const number of range(200)) await today.enqueue(number, { key: `account-${number % 3}` })
    await until('all rows are sent', () => sent.length >= 200)
    stop.abort()
    await workers
    expect(ascending(sent)).toEqual(range(200))
    expect(await today.stats()).toMatchObject({ claimed: 0, ackedTotal: 200 })
  })
})
