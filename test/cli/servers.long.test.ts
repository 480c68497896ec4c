/** The command reaches servers as production has them, by a URL in `MILLRACE_URL`. */
import { once } from 'node:events'
import { mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { inspect } from 'node:util'
import { type Backend, Queue } from 'millrace'
import { etcdBackend } from 'millrace/etcd'
import { postgresBackend } from 'millrace/postgres'
import { redisBackend } from 'millrace/redis'
import { describe, expect, it, onTestFinished } from 'vitest'
import { bundleCommand, start } from '../support/cli/running.ts'
import { writeCertificate } from '../support/servers/certificate.ts'
import { ROOT, startEtcd } from '../support/servers/etcd-server.ts'
import { reservePort } from '../support/servers/free-ports.ts'
import { startPostgres } from '../support/servers/postgres/server.ts'
import { startCluster } from '../support/servers/redis-cluster.ts'
import { startSentinel } from '../support/servers/redis-sentinel.ts'
import { startRedis } from '../support/servers/redis-server.ts'
import { ignoreStalls } from '../support/steady-clock.ts'

ignoreStalls()

const { program } = await bundleCommand()
const folder = mkdtempSync(join(tmpdir(), 'millrace-servers-'))
const { key, cert } = writeCertificate(folder, 'DNS:localhost,IP:127.0.0.1')
const FILES = `ca=${cert}&cert=${cert}&key=${key}`

function millrace(url: string, ...args: readonly string[]) {
  return start(process.execPath, [program, ...args], { MILLRACE_URL: url }).ended
}

async function started<S extends { stop(): Promise<void> }>(starting: Promise<S>): Promise<S> {
  const server = await starting
  onTestFinished(() => server.stop())
  return server
}

async function freePort(): Promise<number> {
  const { port, release } = await reservePort()
  onTestFinished(release)
  return port
}

async function expectOneStore(url: string, backendOf: (url: string) => Backend, names = ['a']): Promise<void> {
  const backend = backendOf(url)
  onTestFinished(() => backend.close())
  for (const name of names) await new Queue(name, { backend }).enqueue('x')
  const { out, err } = await millrace(url, 'status', '--json')
  expect(err).toBe('')
  expect(JSON.parse(out)).toMatchObject(names.map((queue) => ({ queue, ready: 1 })))
}

async function expectNoSecret(url: string, backendOf: (url: string) => Backend): Promise<void> {
  const backend = backendOf(url)
  onTestFinished(() => backend.close())
  const [error, { code, err }] = await Promise.all([
    backend.queues().catch((thrown) => thrown),
    millrace(url, 'status'),
  ])
  expect([error instanceof Error, code]).toEqual([true, 1])
  expect(inspect([error, backend, err], { depth: 20, showHidden: true })).not.toMatch(/s3cr3t|secret/)
}

it('etcd with a password, its own authority and client certificates', async () => {
  const port = await freePort()
  const args = ['--cert-file', cert, '--key-file', key, '--trusted-ca-file', cert, '--client-cert-auth']
  await started(startEtcd({ auth: {}, args, moreClientUrls: [`https://127.0.0.1:${port}`] }))
  const url = `etcds://${ROOT.name}:${ROOT.password}@localhost:${port}/team/`
  await expectOneStore(`${url}?${FILES}`, etcdBackend)
  const wrong = [url, `${url}?ca=${cert}`, `${url.replace(ROOT.password, 's3cr3t')}?${FILES}`]
  await Promise.all(wrong.map((each) => expectNoSecret(each, etcdBackend)))
})

it('etcd by its HTTP address, in the variable and as an operand', async () => {
  const { url } = await started(startEtcd())
  expect(url).toMatch(/^http:/)
  await expectOneStore(url, etcdBackend)
  expect(await millrace('sqlite:missing.db', 'status', url)).toMatchObject({ code: 0, err: '' })
})

it('PostgreSQL with a password and its own authority', async () => {
  const server = await started(startPostgres({ tls: true }))
  await server.query(`CREATE ROLE ada LOGIN PASSWORD 'p/w'; GRANT CREATE ON DATABASE postgres TO ada`)
  const url = `postgresql://ada:p%2Fw@localhost:${server.port}/postgres?sslmode=verify-full&sslrootcert=${server.certificate}`
  await expectOneStore(` "${url}"`, postgresBackend)
  await expectNoSecret(url.replace('p%2Fw', 's3cr3t'), postgresBackend)
})

it('a verb for one queue does not list the others', async () => {
  const server = await started(startRedis())
  const backend = redisBackend(server.url)
  await new Queue('a', { backend }).enqueue('x')
  await backend.close()
  await server.command('ACL', 'SETUSER', 'default', '-scan', '-sscan', '-smembers')
  expect(await millrace(server.url, 'peek', 'a')).toMatchObject({ code: 0, err: '' })
})

describe('Redis', () => {
  it('with TLS and client certificates, and on a socket', async () => {
    const [port, socket] = [await freePort(), join(folder, 'r.sock')]
    const files = ['--tls-cert-file', cert, '--tls-key-file', key, '--tls-ca-cert-file', cert]
    await started(startRedis({ args: ['--tls-port', String(port), ...files, '--unixsocket', socket] }))
    await expectOneStore(` "REDISS://127.0.0.1:${port}/1?${FILES}"`, redisBackend)
    await expectOneStore(`unix://${socket}?db=2`, redisBackend, ['b'])
  })

  it('as a cluster with a password', async () => {
    const { nodes, servers } = await started(startCluster())
    for (const server of servers) await server.command('ACL', 'SETUSER', 'ada', 'on', '>p/w', '~*', '&*', '+@all')
    const url = `redis+cluster://ada:p%2Fw@${nodes.map(({ host, port }) => `${host}:${port}`)}`
    await expectOneStore(`${url}?keyPrefix=p:`, redisBackend, ['a', 'b', 'c', 'd'])
    await expectOneStore(`${url}?hashTag=t`, redisBackend, ['e'])
    await expectNoSecret(url.replace('p%2Fw', 's3cr3t'), redisBackend)
  })

  it('behind Sentinel', async () => {
    const { sentinels, options } = await started(startSentinel())
    const rest = `127.0.0.1:${sentinels[0]?.port}/${options.name}/1`
    await expectOneStore(`redis+sentinel://${rest}`, redisBackend)
    const wrong = [`ada:s3cr3t@${rest}`, `${rest}?sentinelUsername=ada&sentinelPassword=s3cr3t`]
    await Promise.all(wrong.map((each) => expectNoSecret(`redis+sentinel://${each}`, redisBackend)))
  })
})

it('watches through a restart of Redis, and says that it was away', async () => {
  const server = await started(startRedis())
  const url = `redis://127.0.0.1:${server.port}`
  const { child } = start(process.execPath, [program, 'status', url, '--watch'])
  await once(child.stdout, 'data')
  const complaint = once(child.stderr, 'data')
  await server.kill()
  expect(String(await complaint)).toContain('cannot be reached')
  const table = Promise.race([once(createInterface(child.stdout), 'line'), once(child, 'exit')])
  await server.restart()
  expect(String(await table)).toBe('The store has no queues.')
})
