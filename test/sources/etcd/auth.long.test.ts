/** A server with authentication, whose tokens expire and whose users change. */
import { generateKeyPairSync } from 'node:crypto'
import { cp, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { inspect } from 'node:util'
import { type Delivery, mergeMap, runWorker } from 'millrace'
import { describe, expect, it } from 'vitest'
import { readPipelines } from '../../../src/diagnosis/pipelines.ts'
import { eventsOf } from '../../support/events.ts'
import { expectStats } from '../../support/queues.ts'
import { pause } from '../../support/real-time.ts'
import type { Finished } from '../../support/rig.ts'
import { ofMethod, startEtcdProxy } from '../../support/servers/etcd-proxy.ts'
import { type EtcdServer, ROOT, startEtcd, turnAuthOn } from '../../support/servers/etcd-server.ts'
import { Rig, unpolled } from '../../support/sources/etcd/rig.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import { followed } from '../../support/traffic.ts'
import { until } from '../../support/wait.ts'

ignoreStalls()

const auth = { username: ROOT.name, password: ROOT.password }
/** etcd looks for expired tokens once a second. */
const TOKEN_GONE_MS = 3_500

async function ground(finished: Finished, tokenTtlS: number) {
  const rig = new Rig(finished)
  const server = await rig.use(startEtcd({ auth: { tokenTtlS } }))
  return { rig, server }
}

describe.concurrent('a token that expires two seconds after its last use', () => {
  it('is renewed, so that a consumer that has waited for longer still gets messages', async ({ onTestFinished }) => {
    const { rig, server } = await ground(onTestFinished, 2)
    const queue = rig.queue(unpolled(rig.backend(server.url, { auth })))
    const producer = rig.queue(rig.backend(server.url, { auth }), {}, queue.name)
    const source = queue.source()
    const events = eventsOf(source)
    const seen: string[] = []
    source.subscribe((delivery) => {
      seen.push(delivery.id)
      void delivery.ack()
    })
    await producer.enqueue('a', { id: 'a' })
    await until('it has come', () => seen.length === 1)
    await pause(TOKEN_GONE_MS)
    await producer.enqueue('b', { id: 'b' })
    await until('both are acked', async () => (await producer.stats()).ackedTotal === 2)
    expect(seen).toEqual(['a', 'b'])
    expect(events.filter(({ type }) => type === 'error')).toEqual([])
    await source.stop()
    await expectStats(producer, { ackedTotal: 2, ready: 0, claimed: 0 })
  })

  it('is renewed while a handler runs, so that the claim gets a new term and stays live', async ({
    onTestFinished,
  }) => {
    const { rig, server } = await ground(onTestFinished, 2)
    const queue = rig.queue(rig.backend(server.url, { auth }), { leaseMs: 300_000 })
    const other = rig.queue(rig.backend(server.url, { auth }), {}, queue.name)
    await queue.enqueue('a', { id: 'a' })
    const delivery = (await queue.receive()) as Delivery<string>
    const { leaseExpiresAt } = delivery
    await pause(TOKEN_GONE_MS)
    // A heartbeat with progress makes the renewal due.
    delivery.progress('half')
    await until('the lease is renewed', () => delivery.leaseExpiresAt > leaseExpiresAt)
    expect(await other.tryReceive()).toBe(undefined)
    expect([delivery.signal.aborted, await delivery.ack()]).toEqual([false, 'settled'])
  })
})

describe('a token that is still valid', () => {
  it('is replaced after a restart of the server, which does not know it any more', async ({ onTestFinished }) => {
    const { rig, server } = await ground(onTestFinished, 60)
    const queue = rig.queue(rig.backend(server.url, { auth }))
    await queue.enqueue('a', { id: 'a' })
    const waiting = queue.source()
    const seen: string[] = []
    waiting.subscribe({ next: ({ id }) => void seen.push(id), error: () => {} })
    await until('it has come', () => seen.length === 1)
    await server.restart()
    expect(await queue.enqueue('b', { id: 'b' })).toEqual({ id: 'b', status: 'enqueued' })
    const other = rig.queue(rig.backend(server.url, { auth }), {}, queue.name)
    expect(await other.receive()).toMatchObject({ id: 'b' })
    await queue.close({ graceMs: 0 })
  })
})

/** The arguments of a server that issues JSON Web Tokens. */
async function jwtArgs(finished: Finished, ttl: string): Promise<string[]> {
  const folder = await mkdtemp(join(tmpdir(), 'millrace-jwt-'))
  finished(() => rm(folder, { recursive: true }))
  const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
  await writeFile(join(folder, 'key'), privateKey.export({ type: 'sec1', format: 'pem' }))
  return ['--auth-token', `jwt,priv-key=${join(folder, 'key')},sign-method=ES256,ttl=${ttl}`]
}

it.concurrent.for(['simple token', 'JSON Web Token'])(
  'an expired %s costs one refused request',
  async (kind, { onTestFinished }) => {
    const rig = new Rig(onTestFinished)
    const args = kind === 'simple token' ? [] : await jwtArgs(onTestFinished, '3s')
    const server = await rig.use(startEtcd({ auth: { tokenTtlS: 2 }, args }))
    const proxy = await rig.use(startEtcdProxy(server.port))
    const queue = rig.queue(rig.backend(proxy.url, { auth }))
    await queue.enqueue('a')
    // A stalled server may end the token late.
    await until('an enqueue has needed a new token', async () => {
      await pause(TOKEN_GONE_MS)
      proxy.forget()
      await queue.enqueue('b')
      return proxy.count(ofMethod('Auth/Authenticate')) > 0
    })
    expect(proxy.calls.slice(0, 2).map(({ method }) => method)).toEqual(['KV/Txn', 'Auth/Authenticate'])
  },
)

describe.concurrent('a running worker goes on', () => {
  /** Lets a worker handle one message before the change, and one after it. */
  async function expectToGoOn(rig: Rig, server: EtcdServer, change: () => Promise<unknown>): Promise<void> {
    const queue = rig.queue(rig.backend(server.url, { auth }))
    const worker = followed(queue)
    await queue.enqueue('a', { id: 'a' })
    await until('the first is acked', async () => (await queue.stats()).ackedTotal === 1)
    await change()
    await queue.enqueue('b', { id: 'b' })
    await until('the second has come', () => worker.seen.includes('b 1'))
    await worker.stop()
    expect(await worker.ended).toBe('complete')
  }

  it('when a new user outdates its JSON Web Token', async ({ onTestFinished }) => {
    const rig = new Rig(onTestFinished)
    const server = await rig.use(startEtcd({ auth: {}, args: await jwtArgs(onTestFinished, '1h') }))
    await expectToGoOn(rig, server, () => server.gateway.call('auth/user/add', { name: 'new', password: 'x' }))
  })

  it('when its JSON Web Token expires', async ({ onTestFinished }) => {
    const rig = new Rig(onTestFinished)
    const server = await rig.use(startEtcd({ auth: {}, args: await jwtArgs(onTestFinished, '2s') }))
    await expectToGoOn(rig, server, async () => {
      await server.gateway.authenticate(ROOT.name, ROOT.password)
      await until('a later token has expired', () => server.gateway.count().then(() => false, Boolean))
    })
  })

  it('when authentication is turned on', async ({ onTestFinished }) => {
    const rig = new Rig(onTestFinished)
    const server = await rig.use(startEtcd({ args: ['--bcrypt-cost', '4'] }))
    await expectToGoOn(rig, server, () => turnAuthOn(server.gateway))
  })

  it('when authentication is turned off', async ({ onTestFinished }) => {
    const { rig, server } = await ground(onTestFinished, 60)
    await expectToGoOn(rig, server, () => server.gateway.call('auth/disable'))
  })

  it('when the server is restored from a backup that is older than its token', async ({ onTestFinished }) => {
    const { rig, server } = await ground(onTestFinished, 60)
    const backup = `${server.dir}-backup`
    onTestFinished(() => rm(backup, { recursive: true }))
    await server.kill()
    await cp(server.dir, backup, { recursive: true })
    await server.restart()
    // Each login moves the log on.
    for (let count = 0; count < 30; count += 1) await server.gateway.authenticate(ROOT.name, ROOT.password)
    await expectToGoOn(rig, server, async () => {
      await server.kill()
      await rm(server.dir, { recursive: true })
      await cp(backup, server.dir, { recursive: true })
      server.gateway.logOut()
      await server.restart()
    })
  })
})

describe.concurrent('a wrong or missing password', () => {
  it.for([
    ['wrong', { username: 'root', password: 'an old one' }],
    ['missing', undefined],
  ] as const)(
    'makes a call reject soon, with an error that does not show the password: %s',
    async ([, wrong], { onTestFinished }) => {
      const { rig, server } = await ground(onTestFinished, 60)
      const queue = rig.queue(rig.backend(server.url, wrong === undefined ? {} : { auth: wrong }))
      const errors = [await queue.enqueue('a').catch((error) => error), await queue.receive().catch((error) => error)]
      for (const error of errors) {
        // A call that is repeated until its time is up rejects with a `BackendUnavailableError`.
        expect(error).toMatchObject({ name: 'BackendError' })
        expect(inspect(error, { depth: 9, showHidden: true })).not.toContain('an old one')
      }
      expect(String(errors[0])).toMatch(/authentication failed|user name is empty|permission/)
    },
  )
})

describe('a user with the keys of one queue', () => {
  it('can use that queue, and needs more keys to list queues and to publish reports', async ({ onTestFinished }) => {
    const { rig, server } = await ground(onTestFinished, 60)
    const grant = (permType: string, from: string, to: string) =>
      server.gateway.call('auth/role/grant', { name: 'app', perm: { permType, key: btoa(from), range_end: btoa(to) } })
    await server.gateway.call('auth/user/add', { name: 'app', password: 'x' })
    await server.gateway.call('auth/role/add', { name: 'app' })
    await server.gateway.call('auth/user/grant', { user: 'app', role: 'app' })
    await grant('READWRITE', 'millrace/q/', 'millrace/q0')
    const backend = rig.backend(server.url, { auth: { username: 'app', password: 'x' } })
    const queue = rig.queue(backend, {}, 'q')
    await queue.enqueue('a')
    await expect(backend.queues()).rejects.toThrow(/permission denied.*"millrace\/"/)
    await grant('READ', 'millrace/', 'millrace0')
    expect(await backend.queues()).toEqual(['q'])

    await grant('READWRITE', 'millrace/%40flow-reports%2Fq/', 'millrace/%40flow-reports%2Fq0')
    const stop = new AbortController()
    const options = { signal: stop.signal, handleSignals: false, reportEveryMs: 50 }
    const working = runWorker(queue.source().pipe(mergeMap(() => {}, 1)), options)
    await until('the report is stored', async () => (await readPipelines(backend, 'q')).length === 1)
    stop.abort()
    await working
  })
})
