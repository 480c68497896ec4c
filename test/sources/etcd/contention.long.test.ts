/** Many consumers of one queue, each with a client of its own, like separate processes. */
import { mergeMap, pipe, type Queue, run } from 'millrace'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { expectStats } from '../../support/queues.ts'
import { Effects } from '../../support/rig.ts'
import { scaled } from '../../support/scale.ts'
import { type EtcdProxy, startEtcdProxy } from '../../support/servers/etcd-proxy.ts'
import { type EtcdServer, startEtcd } from '../../support/servers/etcd-server.ts'
import { startTcpProxy } from '../../support/servers/tcp-proxy.ts'
import { lostIn, Rig } from '../../support/sources/etcd/rig.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import { idsOf } from '../../support/traffic.ts'
import { until } from '../../support/wait.ts'

ignoreStalls()

const CONSUMERS = 8

let server: EtcdServer

beforeAll(async () => {
  server = await startEtcd()
})

afterAll(() => server.stop())

interface Rivals {
  readonly proxy: EtcdProxy
  readonly producer: Queue<string>
  readonly queues: readonly Queue<string>[]
}

async function rivals(): Promise<Rivals> {
  const rig = new Rig(onTestFinished)
  const proxy = await rig.use(startEtcdProxy(server.port))
  const producer = rig.queue(rig.backend(server.url))
  const queues = Array.from({ length: CONSUMERS }, () => rig.queue(rig.backend(proxy.url), {}, producer.name))
  return { proxy, producer, queues }
}

/** Consumes with all queues until each message is handled. */
async function share(
  queues: readonly Queue<string>[],
  count: number,
  lanes: number,
  work = async () => {},
): Promise<Effects> {
  const effects = new Effects()
  const cancel = new AbortController()
  const shares = queues.map(() => 0)
  const runs = queues.map((queue, index) =>
    run(
      pipe(
        queue.source(),
        mergeMap(async ({ id }) => {
          effects.note(id)
          shares[index] = (shares[index] ?? 0) + 1
          await work()
        }, lanes),
      ),
      { signal: cancel.signal },
    ),
  )
  for (let handled = 0; handled < count; handled = effects.size)
    await until('another one is handled', () => effects.size > handled)
  cancel.abort()
  await Promise.all(runs)
  // With small claims, each consumer gets a part of the messages.
  if (lanes * queues.length < count / 10) expect(shares.filter((share) => share > 0).length).toBe(queues.length)
  return effects
}

async function fill(producer: Queue<string>, ids: readonly string[]): Promise<void> {
  for (let from = 0; from < ids.length; from += 100) {
    await producer.enqueueAll(ids.slice(from, from + 100).map((id) => ({ payload: id, id })))
  }
}

describe('eight consumers of one queue', () => {
  it.each([1, 10, 100])('with %i handlers each handle each message once', async (lanes) => {
    const { producer, queues } = await rivals()
    const count = scaled({ 1: 200, 10: 400, 100: 600 }[lanes] ?? 0)
    await fill(producer, idsOf(count))
    const effects = await share(queues, count, lanes)
    expect(effects.doubled).toEqual([])
    await expectStats(producer, { ackedTotal: count, enqueuedTotal: count, ready: 0, claimed: 0, dead: 0 })
  })

  it('that wait all wake, and get each message once', async () => {
    const { producer, queues } = await rivals()
    const ids = idsOf(scaled(120))
    // One quick consumer could keep up with the producer. So each stays busy until all others have woken.
    let started = 0
    const sharing = share(queues, ids.length, 1, async () => {
      started += 1
      if (started < CONSUMERS) await until('each consumer has a message', () => started >= CONSUMERS)
    })
    for (const id of ids) await producer.enqueue(id, { id })
    const effects = await sharing
    expect(effects.doubled).toEqual([])
    await expectStats(producer, { ackedTotal: ids.length, ready: 0, claimed: 0 })
  })
})

describe('eight producers of one queue', () => {
  it('store each message once, each in its own order, and none gives up', async () => {
    const { producer, queues, proxy } = await rivals()
    await Promise.all(
      queues.map(async (queue, index) => {
        for (let count = 0; count < 25; count += 1)
          await queue.enqueue(`${index}-${count}`, { id: `${index}-${count}` })
      }),
    )
    const seen: string[] = []
    for await (const { id } of producer.peek({ state: 'ready' })) seen.push(id)
    for (let index = 0; index < CONSUMERS; index += 1) {
      const own = seen.filter((id) => id.startsWith(`${index}-`))
      expect(own).toEqual(Array.from({ length: 25 }, (_, count) => `${index}-${count}`))
    }
    // If all tried again at once after each conflict, a message would lose 3.5 times on average.
    expect(lostIn(proxy) / 200).toBeLessThan(2)
  })
})

describe('a process far from etcd, beside two near ones that write without a pause', () => {
  /** Too large for a row, so a reader needs a second call. By then another message is the first. */
  const LARGE = 'x'.repeat(2_000)

  async function besideNearOnes(
    work: (far: Queue<string>, farPlace: string) => Promise<void>,
    options = {},
  ): Promise<void> {
    const rig = new Rig(onTestFinished)
    const network = await rig.use(startTcpProxy(server.port))
    network.delay(100)
    const far = rig.queue(rig.backend(`http://127.0.0.1:${network.port}`), options)
    await far.enqueueAll(idsOf(10).map(() => ({ payload: LARGE })))
    // So far only the far process has a record. Its place in the wait list has the same name.
    const [record = ''] = await server.gateway.keys(`millrace/${far.name}/s/`)
    const cancel = new AbortController()
    let replaced = 0
    const replaceMessages = () => {
      const near = rig.queue(rig.backend(server.url), {}, far.name)
      const replace = async () => {
        await near.enqueue(LARGE, { key: `key ${replaced % 7}` })
        replaced += 1
      }
      return run(pipe(near.source(), mergeMap(replace, 1)), { signal: cancel.signal })
    }
    const running = Promise.all([replaceMessages(), replaceMessages()])
    try {
      await until('the near ones write', () => replaced > 10)
      await work(far, record.replace('/s/', '/w/line/'))
    } finally {
      cancel.abort()
      await running
    }
  }

  it('gets its turn to enqueue', () =>
    besideNearOnes(async (far) => {
      for (const id of idsOf(3)) expect(await far.enqueue('far', { id })).toMatchObject({ id })
    }))

  it('gets its turn to read', () =>
    besideNearOnes(async (far) => {
      expect((await far.stats()).ready).toBeGreaterThan(0)
    }))

  it('gives up its place in the wait list when it has read', () =>
    besideNearOnes(async (far, farPlace) => {
      const isInWaitList = async () => (await server.gateway.keys(farPlace)).length > 0
      let isLooking = true
      const looking = until('it stands in the line', isInWaitList).finally(() => {
        isLooking = false
      })
      // A lucky read needs no turn.
      const read = async () => {
        while (isLooking) await far.stats()
      }
      await Promise.all([looking, read()])
      expect(await isInWaitList()).toBe(false)
    }))

  it.each([{}, { perKey: {} }])('gets its turn to claim and to ack, with %j', (options) =>
    besideNearOnes(async (far) => {
      const delivery = await far.receive()
      await delivery?.ack()
      expect(await far.outcome(delivery?.id ?? '')).toMatchObject({ state: 'done' })
    }, options),
  )
})
