/** A thousand letters go out and come back, while a worker handles those that have returned. */
import { memoryBackend } from 'millrace/memory'
import { redisBackend } from 'millrace/redis'
import { afterAll, expect, it, onTestFinished } from 'vitest'
import { bundled } from '../../support/bundled.ts'
import { Child, STEADY } from '../../support/child.ts'
import { upTo } from '../../support/pipelines.ts'
import { failAll } from '../../support/queue/letters/routing.ts'
import { expectStats, queueOn } from '../../support/queues.ts'
import { startStores } from '../../support/releases/stores/stores.ts'
import { startCluster } from '../../support/servers/redis-cluster.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import { until } from '../../support/wait.ts'

ignoreStalls()

const [{ empty }, cluster, sender] = await Promise.all([
  startStores({ withPostgres: true }),
  startCluster(),
  bundled(new URL('children/sender.ts', import.meta.url)),
])
afterAll(() => cluster.stop())

const LETTERS = upTo(1_000)

function storeOf(kind) {
  if (kind === 'memory') {
    const backend = memoryBackend()
    return { backend: () => backend }
  }
  if (kind !== 'cluster') return empty(kind)
  const url = `redis+cluster://${cluster.nodes.map(({ host, port }) => `${host}:${port}`)}`
  const backend = () => {
    const opened = redisBackend(url)
    onTestFinished(() => opened.close())
    return opened
  }
  return { url, backend }
}

it.each(['memory', 'sqlite', 'redis', 'postgres', 'etcd', 'cluster', 'postgres and redis', 'etcd and sqlite'])(
  'on %s each letter is handled once, although a sender is killed and two others run at once',
  async (kinds) => {
    const [first, second = first] = kinds.split(' and ').map(storeOf)
    // An atomic move must not depend on outcomes.
    const options = first === second && kinds !== 'cluster' ? { retention: { maxOutcomes: 0 } } : {}
    const connect = () => {
      const backend = first.backend()
      const other = second === first ? backend : second.backend()
      return { home: queueOn(backend, options, 'orders'), from: queueOn(other, {}, 'refused') }
    }
    const { home, from } = connect()
    for (const half of [LETTERS.slice(0, 500), LETTERS.slice(500)])
      await home.enqueueAll(half.map((n) => ({ id: `m${n}`, payload: n, priority: n % 3 })))
    await failAll(home, from, { lanes: 50 })
    await expectStats(from, { ready: 1_000 })

    const handled: number[] = []
    const stop = new AbortController()
    const working = home.work(({ payload }) => void handled.push(payload), { concurrency: 50, signal: stop.signal })
    // A store in memory would die with its sender.
    const sentBeforeKill = first.url ? 500 : 0
    if (first.url) {
      const child = new Child(sender, [first.url, second.url, home.name, from.name], [process.execPath, STEADY])
      await expect(child.end()).rejects.toThrow('SIGKILL')
      await until('the first half is handled', () => handled.length === sentBeforeKill)
    }
    const [a, b] = await Promise.all(
      [connect(), connect()].map((each) => each.home.deadLetters.requeueAll({ from: each.from })),
    )
    await until('all letters are handled', () => handled.length >= 1_000)
    stop.abort()
    await working

    expect([sentBeforeKill + a.requeued + b.requeued, a.left, b.left]).toEqual([1_000, [], []])
    expect(handled.sort((x, y) => x - y)).toEqual(LETTERS)
    await expectStats(home, { ready: 0, claimed: 0, enqueuedTotal: 2_000 })
    await expectStats(from, { ready: 0, claimed: 0 })
  },
)

it.each(['sqlite', 'redis', 'postgres', 'etcd'])('on %s a full key leaves only its own large letters', async (kind) => {
  const backend = empty(kind).backend()
  const home = queueOn(backend, { perKey: { maxLength: 1 }, limits: { whenFull: 'dropOldest' } })
  const from = queueOn(backend, { perKey: { concurrency: 1 } })
  const large = 'x'.repeat(600_000)
  for (const key of ['a', 'b', 'c', 'd']) await home.enqueue(large, { id: key, key })
  await failAll(home, from)
  await home.enqueue('newer', { key: 'a' })
  expect(await home.deadLetters.requeueAll({ from })).toMatchObject({ requeued: 3, left: [{ why: 'full', id: 'a' }] })
  await expectStats(home, { ready: 4, droppedTotal: 0 })
  expect([(await home.get('d')).payload, await from.tryTake(), await from.size()]).toEqual([large, large, 0])
})

it('Redis keeps the names of moves no longer than their outcomes', async () => {
  const store = empty('redis')
  const backend = store.backend()
  const [home, from] = [queueOn(backend, { retention: { maxOutcomes: 1 } }), queueOn(backend)]
  const moves = async () => (await store.dump()).split('\n').filter((line) => line.includes(':moves'))
  for (const id of ['first', 'second']) {
    await home.enqueue(1, { id, delayMs: 2 })
    await until('it is ready', async () => (await home.size()) === 1)
    await failAll(home, from)
  }
  expect((await moves()).map((line) => line.match(/first|second/g))).toEqual([['second']])
  await home.remove()
  expect(await moves()).toEqual([])
})
