/** Every kind of call gets past a member that is frozen, and over a line that is slow. */
import { connect, createServer, type Socket } from 'node:net'
import { bytes, mergeMap, pipe, run } from 'millrace'
import { upgrade } from 'millrace/upgrade'
import { describe, expect, it, onTestFinished } from 'vitest'
import { type Clock, REAL_CLOCK } from '../../../src/contract/runtime/clock.ts'
import { EtcdBackend } from '../../../src/sources/etcd/backend.ts'
import { clientFactory } from '../../../src/sources/etcd/target.ts'
import { startEtcdCluster } from '../../support/servers/etcd-cluster.ts'
import { ROOT, turnAuthOn } from '../../support/servers/etcd-server.ts'
import { startTcpProxy } from '../../support/servers/tcp-proxy.ts'
import { Rig, startRig, urlOf } from '../../support/sources/etcd/rig.ts'
import { until } from '../../support/wait.ts'

const auth = { username: ROOT.name, password: ROOT.password }
const { server, rig } = await startRig()

/** Opens a backend whose first call goes to the first host. */
function beginningAtFirst(hosts: string[], options = {}, clock: Partial<Clock> = {}): EtcdBackend {
  const backend = new EtcdBackend(clientFactory({ hosts, ...options }), { ...REAL_CLOCK, random: () => 0, ...clock })
  onTestFinished(() => backend.close())
  return backend
}

describe('a cluster with passwords whose first host is frozen', () => {
  it('takes messages, lists its queues, and can be upgraded', async () => {
    // An election could drop a change of the users, and the gateway repeats no request.
    const cluster = await rig.use(startEtcdCluster(5_000))
    const frozen = await cluster.follower()
    await turnAuthOn((await cluster.leader()).gateway)
    frozen.freeze()
    const backend = () =>
      beginningAtFirst([frozen.url, ...cluster.hosts.filter((host) => host !== frozen.url)], { auth })
    const queue = rig.queue(backend())
    await queue.enqueue('a')
    expect(await queue.take()).toBe('a')
    await queue.close()
    expect(await backend().queues()).toEqual([queue.name])
    expect(await upgrade(backend())).toBe(undefined)
  })
})

describe('when the member in use falls silent,', () => {
  async function silenced(clock?: Partial<Clock>) {
    const line = await rig.use(startTcpProxy(server.port))
    // A call tries each host once. A stall may end the second try too.
    return { line, client: beginningAtFirst([urlOf(line), server.url, server.url], {}, clock).openClient() }
  }

  it('another one grants, renews and revokes a lease', async () => {
    const clients = [await silenced(), await silenced(), await silenced()] as const
    for (const { client, line } of clients) await client.txn([], [], []).then(() => line.hold())
    const { id } = await clients[0].client.grant(60)
    expect(await clients[1].client.renew(id)).toMatchObject({ id })
    await clients[2].client.revoke(id)
    expect(await server.gateway.leases()).not.toContain(id)
  })

  it.each(['before', 'after'])('a watch moves to another one, %s its start', async (when) => {
    // A watch whose start timed out would begin on the other member, and never move. Calls keep their deadlines without timers.
    const withoutTimers = { after: () => ({ stop: () => {} }) }
    const { line, client } = await silenced(when === 'after' ? withoutTimers : {})
    const seen: string[] = []
    const listener = {
      onStart: () => seen.push('start'),
      onChange: () => seen.push('change'),
      onEnd: () => seen.push('end'),
    }
    if (when === 'before') line.hold()
    onTestFinished(client.watch('watched/', 'watched0', listener))
    await until('it runs', () => seen.length > 0)
    line.hold()
    await client.txn([], [], [])
    await until('it runs on the other member', () => seen.length >= (when === 'before' ? 1 : 2))
    await server.gateway.put('watched/a', '1')
    await until('it reports', () => seen.at(-1) === 'change')
    expect(seen).not.toContain('end')
  })
})

/** Opens a port that passes so many bytes a millisecond, in each direction. */
async function slowLine(rig: Rig, bytesPerMs: number): Promise<string> {
  const pass = (from: Socket, to: Socket) => {
    from.on('data', (chunk) => {
      from.pause()
      setTimeout(() => to.write(chunk, () => from.resume()), chunk.length / bytesPerMs)
    })
    from.on('error', () => {}).on('close', () => to.destroy())
  }
  const listener = createServer((client) => {
    const upstream = connect(server.port, '127.0.0.1')
    pass(client, upstream)
    pass(upstream, client)
  })
  await new Promise<void>((resolve) => listener.listen(0, '127.0.0.1', resolve))
  await rig.use(Promise.resolve({ stop: async () => void listener.close() }))
  return urlOf(listener.address() as { port: number })
}

describe.concurrent('over a slow line to three hosts', () => {
  it.for([
    [8, 900],
    [2, 600],
  ] as const)('of %d Mbit/s, a message of %d kB is stored and delivered', async ([rate, size], context) => {
    const rig = new Rig(context.onTestFinished)
    const hosts = await Promise.all([1, 2, 3].map(() => slowLine(rig, 125 * rate)))
    const queue = rig.queue<Uint8Array>(rig.backend(hosts), { codec: bytes() })
    await queue.enqueue(new Uint8Array(size * 1_000))
    expect(await queue.take()).toHaveLength(size * 1_000)
  })

  it('a reply gets through that is far larger than expected', async ({ onTestFinished }) => {
    const rig = new Rig(onTestFinished)
    const near = rig.queue(rig.backend(server.url), {}, 'many')
    await near.enqueueAll(new Array(60).fill({ payload: 'x'.repeat(16_000) }))
    const far = rig.queue(rig.backend(await Promise.all([1, 2, 3].map(() => slowLine(rig, 1_000)))), {}, 'many')
    // A worker repeats its claim until the deadlines are long enough. One call of the driver gives up after three tries.
    const handled = await run(
      pipe(
        far.source({ until: 'idle' }),
        mergeMap(() => {}, 60),
      ),
    )
    expect(handled).toMatchObject({ acked: 60 })
  })
})
