/** Three workers handle keys in order while etcd is in trouble. Each message is the next number of its key. */
import { BackendUnavailableError, type Queue } from 'millrace'
import { expect, it, onTestFinished } from 'vitest'
import { upTo } from '../../support/pipelines.ts'
import { expectStats } from '../../support/queues.ts'
import { scaled } from '../../support/scale.ts'
import { startEtcdCluster } from '../../support/servers/etcd-cluster.ts'
import { startEtcdProxy } from '../../support/servers/etcd-proxy.ts'
import { type EtcdServer, startEtcd } from '../../support/servers/etcd-server.ts'
import { isWrite, Rig } from '../../support/sources/etcd/rig.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import { until } from '../../support/wait.ts'

ignoreStalls()

const KEYS = upTo(12).map((n) => `key ${n}`)
const OPTIONS = { perKey: { concurrency: 1 }, leaseMs: 60_000, onWarning() {} }

class Load {
  readonly rig: Rig
  readonly hosts: string[]
  readonly producer: Queue<number>
  readonly #handled = new Map<string, number[]>(KEYS.map((key) => [key, []]))
  readonly #stop = new AbortController()
  #workers: Promise<unknown>[] = []
  #rounds = 0

  constructor(rig: Rig, hosts: string[]) {
    this.rig = rig
    this.hosts = hosts
    this.producer = this.#open()
  }

  /** Adds a message to each key. */
  async add(): Promise<void> {
    const entries = KEYS.map((key) => ({ payload: this.#rounds, key, id: `${key}/${this.#rounds}` }))
    const again = (error: Error) => (error instanceof BackendUnavailableError ? false : Promise.reject(error))
    await until('etcd has confirmed the batch', () => this.producer.enqueueAll(entries).then(Boolean, again))
    this.#rounds += 1
  }

  /** Each fifth message fails once, so its key must wait for the retry. */
  startWorkers(): void {
    const handle = async (delivery) => {
      const { key, payload, attempt } = delivery
      if (payload % 5 === 0 && attempt === 1) return void (await delivery.requeue({ delayMs: 20 }))
      this.#handled.get(key).push(payload)
    }
    this.#workers = upTo(3).map(() => this.#open().work(handle, { concurrency: 3, signal: this.#stop.signal }))
  }

  /** Keeps a backlog while `trouble` runs. */
  async during(trouble: () => Promise<void>): Promise<void> {
    let isOver = false
    const produce = async () => {
      while (!isOver) {
        await this.add()
        await until('the backlog is short', () => isOver || this.#count >= (this.#rounds - 3) * KEYS.length)
      }
    }
    await Promise.all([produce(), trouble().finally(() => (isOver = true))])
  }

  goesOn(count = this.#count + 2 * KEYS.length): Promise<void> {
    return until('the workers go on', () => this.#count >= count)
  }

  /** A message may repeat after an ack without an answer, but never after the next message of its key. */
  async expectAllInOrder({ gateway }: EtcdServer): Promise<void> {
    const ackedTotal = this.#rounds * KEYS.length
    await until('all are acked', async () => (await this.producer.stats()).ackedTotal >= ackedTotal)
    this.#stop.abort()
    await Promise.all(this.#workers)
    for (const numbers of this.#handled.values())
      expect(numbers.filter((number, index) => number !== numbers[index - 1])).toEqual(upTo(this.#rounds))
    await expectStats(this.producer, { ackedTotal, ready: 0, delayed: 0, claimed: 0, dead: 0, limited: 0 })
    expect((await gateway.keys('millrace/q/')).filter((key) => !/^millrace\/q\/[emsw]\//.test(key))).toEqual([])
  }

  get #count(): number {
    return [...this.#handled.values()].flat().length
  }

  #open(): Queue<number> {
    return this.rig.queue(this.rig.backend(this.hosts), OPTIONS, 'q')
  }
}

it('on three members, killed leaders and lost replies cost no message and no order', async () => {
  const rig = new Rig(onTestFinished)
  const cluster = await rig.use(startEtcdCluster())
  const proxies = await Promise.all(cluster.servers.map(({ port }) => rig.use(startEtcdProxy(port))))
  const load = new Load(
    rig,
    proxies.map(({ url }) => url),
  )
  async function loseReplies(): Promise<void> {
    for (const loss of ['cut', 'refusal', 'cut', 'refusal'] as const) {
      const drops = proxies.map((proxy) => proxy.dropReply({ match: isWrite, loss }))
      await Promise.race(drops.map(({ dropped }) => dropped))
      for (const drop of drops) drop.cancel()
    }
    await load.goesOn()
  }
  load.startWorkers()
  await load.during(async () => {
    for (const _ of upTo(scaled(2))) {
      await loseReplies()
      const leader = await cluster.leader()
      await leader.kill()
      await loseReplies()
      await leader.restart()
      await cluster.ready()
    }
  })
  await load.expectAllInOrder(await cluster.leader())
})

it('compactions under load cost no message and no order', async () => {
  const rig = new Rig(onTestFinished)
  const server = await rig.use(startEtcd())
  const load = new Load(rig, [server.url])
  load.startWorkers()
  await load.during(async () => {
    for (const _ of upTo(scaled(8))) {
      await load.goesOn()
      await server.gateway.compact()
    }
  })
  await load.expectAllInOrder(server)
})

it('a store that old revisions have filled refuses new messages, and goes on in order after a compaction', async () => {
  const rig = new Rig(onTestFinished)
  const server = await rig.use(startEtcd({ quotaBytes: 2 ** 20, args: ['--backend-batch-interval', '1ms'] }))
  const { gateway } = server
  const load = new Load(rig, [server.url])
  load.startWorkers()
  const alarms = async () => (await gateway.call('maintenance/alarm', { action: 'GET' })).alarms ?? []
  // The producer or a worker may meet the quota first.
  await Promise.allSettled([load.during(() => until('etcd is full', async () => (await alarms()).length > 0))])
  await expect(load.add()).rejects.toMatchObject({ name: 'BackendError', message: expect.stringContaining('space') })

  await gateway.compact()
  await gateway.call('maintenance/defragment')
  for (const { memberID } of await alarms())
    await gateway.call('maintenance/alarm', { action: 'DEACTIVATE', memberID, alarm: 'NOSPACE' })
  await load.add()
  await load.expectAllInOrder(server)
})
