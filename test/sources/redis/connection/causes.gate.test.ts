/** An idle worker learns of an outage when its connection for hints closes. Only the next attempt to connect shows why. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Redis } from 'ioredis'
import { BackendUnavailableError, type MillraceWarning } from 'millrace'
import type { RedisTarget } from 'millrace/redis'
import { firstValueFrom } from 'rxjs'
import { expect, it, onTestFinished } from 'vitest'
import { DriverClient } from '../../../support/driver-client.ts'
import { withoutPoll } from '../../../support/rig.ts'
import { writeCertificate } from '../../../support/servers/certificate.ts'
import { reservePort } from '../../../support/servers/free-ports.ts'
import { startRedis } from '../../../support/servers/redis-server.ts'
import { backendByHand } from '../../../support/sources/redis/harness.ts'
import { Rig } from '../../../support/sources/redis/rig.ts'
import { ignoreStalls } from '../../../support/steady-clock.ts'
import { until } from '../../../support/wait.ts'

ignoreStalls()

async function idleWorker(rig: Rig, target: RedisTarget) {
  const { backend, clock } = backendByHand(target)
  const warnings: MillraceWarning[] = []
  const queue = rig.queue(withoutPoll(backend), { onWarning: (warning) => warnings.push(warning) })
  const stop = new AbortController()
  const working = queue.work(() => {}, { killSignal: stop.signal })
  onTestFinished(async () => {
    stop.abort()
    await working
  })
  await queue.enqueue('a', { id: 'a' })
  await queue.outcome('a')
  // The server confirms subscriptions in their order.
  await firstValueFrom(new DriverClient(backend, 'later').driver.arrivals())
  // The backend leaves its unused channels now. Later, that write could meet the closed connection.
  clock.advance(1_000)
  for (const _ of ['the claim after the ack', 'the claim after the subscription']) await queue.stats()

  /** Ends each pause between two attempts to connect, until there are so many warnings. Returns the last. */
  async function warning(count = 1): Promise<MillraceWarning> {
    const outages = () => warnings.filter(({ code }) => code === 'MILLRACE_UNREACHABLE')
    await until('it warns', () => {
      if (outages().length >= count) return true
      clock.advance(clock.delays.find((ms) => ms <= 2_000) ?? 0)
      return false
    })
    return outages()[count - 1]
  }
  return { clock, warning }
}

it('names a dead server', async () => {
  const rig = new Rig(onTestFinished)
  const server = await rig.use(startRedis())
  const { warning } = await idleWorker(rig, server.url)
  await server.kill()
  expect((await warning()).message).toContain('ECONNREFUSED')
})

it('reports a lost connection although the next attempt succeeds', async () => {
  const rig = new Rig(onTestFinished)
  const server = await rig.use(startRedis())
  const { warning } = await idleWorker(rig, server.url)
  await server.command('CLIENT', 'KILL', 'TYPE', 'pubsub')
  expect((await warning()).message).toContain('the connection for hints was closed')
})

it('names a password that the server has begun to ask for', async () => {
  const rig = new Rig(onTestFinished)
  const server = await rig.use(startRedis())
  const { warning } = await idleWorker(rig, server.url)
  await server.command('ACL', 'SETUSER', 'admin', 'on', '>admin', '+@all')
  const admin = new Redis(`redis://admin:admin@127.0.0.1:${server.port}`)
  onTestFinished(() => admin.disconnect())
  await admin.config('SET', 'requirepass', 'new')
  await admin.client('KILL', 'TYPE', 'pubsub')
  expect((await warning()).message).toContain('NOAUTH')
})

it('names a rotated password, and treats it as an outage', async () => {
  const rig = new Rig(onTestFinished)
  const server = await rig.use(startRedis())
  await server.command('ACL', 'SETUSER', 'worker', 'on', '>old', '~*', '&*', '+@all')
  const { warning } = await idleWorker(rig, `redis://worker:old@127.0.0.1:${server.port}`)
  await server.command('ACL', 'SETUSER', 'worker', 'resetpass', '>new')
  await server.command('CLIENT', 'KILL', 'USER', 'worker')
  const { message, event } = await warning()
  expect(message).toContain('WRONGPASS')
  expect(event).toEqual({ type: 'reconnecting', error: expect.any(BackendUnavailableError) })
})

it('warns again if the server comes back, and refuses the password', async () => {
  const rig = new Rig(onTestFinished)
  const server = await rig.use(startRedis())
  await server.command('ACL', 'SETUSER', 'worker', 'on', '>old', '~*', '&*', '+@all')
  const { clock, warning } = await idleWorker(rig, `redis://worker:old@127.0.0.1:${server.port}`)
  await server.kill()
  await warning()

  // One more attempt finds no server. That is no reason for a second warning.
  const pause = () => clock.delays.find((ms) => ms <= 2_000)
  clock.advance(pause())
  await until('the attempt has failed', () => pause() !== undefined)
  await server.restart()
  expect((await warning(2)).message).toMatch(/WRONGPASS.* restart this process/)
})

it('warns again if the server comes back with an unknown certificate', async () => {
  const rig = new Rig(onTestFinished)
  const folder = mkdtempSync(join(tmpdir(), 'millrace-tls-'))
  const { port, release } = await reservePort()
  onTestFinished(() => release().finally(() => rmSync(folder, { recursive: true })))
  const { key, cert } = writeCertificate(folder)
  const args = ['--tls-port', `${port}`, '--tls-auth-clients', 'no', '--tls-cert-file', cert, '--tls-key-file', key]
  const server = await rig.use(startRedis({ args }))
  const { warning } = await idleWorker(rig, { host: 'localhost', family: 4, port, tls: { ca: readFileSync(cert) } })
  await server.kill()
  await warning()
  writeCertificate(folder)
  await server.restart()
  expect((await warning(2)).message).toContain('self-signed certificate')
})

it('names a server that is silent', async () => {
  const rig = new Rig(onTestFinished)
  const server = await rig.use(startRedis())
  const { clock, warning } = await idleWorker(rig, server.url)
  server.freeze()
  clock.advance(10_000)
  expect((await warning()).message).toContain('no response within 5 s')
  server.thaw()
})
