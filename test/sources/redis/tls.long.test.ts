import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { BackendUnavailableError } from 'millrace'
import { afterAll, describe, expect, it } from 'vitest'
import { writeCertificate } from '../../support/servers/certificate.ts'
import { reservePort } from '../../support/servers/free-ports.ts'
import { startRedis } from '../../support/servers/redis-server.ts'
import { backendOn, Client, failureOf, queueOn } from '../../support/sources/redis/harness.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'

ignoreStalls()

const folder = mkdtempSync(join(tmpdir(), 'millrace-tls-'))
const { key: keyFile, cert: certFile } = writeCertificate(folder)
const { port, release } = await reservePort()
const files = ['--tls-cert-file', certFile, '--tls-key-file', keyFile, '--tls-ca-cert-file', certFile]
const server = await startRedis({ args: ['--tls-port', String(port), '--tls-auth-clients', 'no', ...files] })
await server.command('ACL', 'SETUSER', 'worker', 'on', '>p:w@d/1', '~millrace:*', '&millrace:*', '+@all')
const ca = readFileSync(certFile)

afterAll(async () => {
  await server.stop()
  await release()
  rmSync(folder, { recursive: true, force: true })
})

describe('a server with TLS', () => {
  it('is reached with options and the certificate of the caller, for commands and hints', async () => {
    const target = { host: 'localhost', family: 4, port, tls: { ca } }
    const queue = queueOn(backendOn(target), {}, 'by-options')
    const waiting = queue.receive()
    await expect.poll(() => server.command('PUBSUB', 'CHANNELS', '*:hints')).toEqual(['millrace:{by-options}:hints'])
    await queue.enqueue('x')
    expect((await waiting)?.payload).toBe('x')
  })

  it('is reached with options that have a user and a password', async () => {
    const user = { username: 'worker', password: 'p:w@d/1' }
    const client = new Client(backendOn({ host: 'localhost', family: 4, port, tls: { ca }, ...user }))
    await client.enqueue('a')
    expect(await client.drain()).toEqual(['a'])
    expect(String(await server.command('CLIENT', 'LIST'))).toContain('user=worker')
  })

  it('is reached with a rediss URL that has an escaped user and password, and refused if its certificate is unknown', async () => {
    const url = `rediss://worker:${encodeURIComponent('p:w@d/1')}@localhost:${port}/0?family=4`
    const error = await failureOf(() => new Client(backendOn(url)).stats())
    expect(error).toBeInstanceOf(BackendUnavailableError)
    expect(error.message).toMatch(/self-signed certificate/)
  })

  it('is not reached without TLS', async () => {
    const error = await failureOf(() => new Client(backendOn(`redis://localhost:${port}?family=4`)).stats())
    expect(error).toBeInstanceOf(BackendUnavailableError)
  })
})

describe('a user of the server', () => {
  it('may be in a URL, with any password that is escaped', async () => {
    const url = `redis://worker:${encodeURIComponent('p:w@d/1')}@127.0.0.1:${server.port}`
    const client = new Client(backendOn(url))
    await client.enqueue('a')
    expect(await client.drain()).toEqual(['a'])
  })
})
