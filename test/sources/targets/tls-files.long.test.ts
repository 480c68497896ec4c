/** A URL names a file for TLS that cannot work. The error names the parameter and the cause, and blames no outage. */
import { createPrivateKey, X509Certificate } from 'node:crypto'
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { BackendError, InvalidOptionError, Queue } from 'millrace'
import { etcdBackend } from 'millrace/etcd'
import { redisBackend } from 'millrace/redis'
import { afterAll, describe, expect, it, onTestFinished } from 'vitest'
import { writeCertificate } from '../../support/servers/certificate.ts'
import { reservePort } from '../../support/servers/free-ports.ts'
import { startPostgres } from '../../support/servers/postgres/server.ts'
import { ignorePostgresStalls } from '../../support/servers/postgres/stalls.ts'
import { startRedis } from '../../support/servers/redis-server.ts'
import { expectRefusal, expectToWork, Rig } from '../../support/sources/postgres/operating/rig.ts'

ignorePostgresStalls()

const newFolder = () => mkdtempSync(join(tmpdir(), 'millrace-tls-'))
const { cert, key } = writeCertificate(newFolder())
const { port, release } = await reservePort()
const ofServer = ['--tls-cert-file', cert, '--tls-key-file', key, '--tls-ca-cert-file', cert]
const [redis, postgres] = await Promise.all([
  startRedis({ args: ['--tls-port', String(port), ...ofServer] }),
  startPostgres({ tls: true }),
])
afterAll(() => Promise.all([redis.stop().then(release), postgres.stop()]))

function fileWith(content: string | Buffer): string {
  const path = join(newFolder(), 'file')
  writeFileSync(path, content)
  return path
}

const [certText, keyText] = [readFileSync(cert, 'utf8'), readFileSync(key, 'utf8')]
const utf16 = (text: string) => Buffer.from(`\uFEFF${text}`, 'utf16le')
const derCert = fileWith(new X509Certificate(certText).raw)
const derKey = fileWith(createPrivateKey(keyText).export({ format: 'der', type: 'pkcs8' }))
const encrypted = { format: 'pem', type: 'pkcs8', cipher: 'aes-128-cbc', passphrase: 'open' } as const
const lockedKey = fileWith(createPrivateKey(keyText).export(encrypted))
const empty = fileWith('')

type Files = Partial<Record<'ca' | 'cert' | 'key', string>>

/** Each row has the wrong files, the parameter that the error must name, and the cause. */
const MISTAKES: [title: string, files: Files, parameter: keyof Files, cause: string][] = [
  ['a ca in DER', { ca: derCert }, 'ca', 'DER'],
  ['a cert in DER', { cert: derCert }, 'cert', 'DER'],
  ['a key in DER', { key: derKey }, 'key', 'DER'],
  ['a ca in UTF-16', { ca: fileWith(utf16(certText)) }, 'ca', 'UTF-16'],
  ['a cert in UTF-16, big end first', { cert: fileWith(utf16(certText).swap16()) }, 'cert', 'UTF-16'],
  ['a key in UTF-16', { key: fileWith(utf16(keyText)) }, 'key', 'UTF-16'],
  ['an empty ca', { ca: empty }, 'ca', 'is empty'],
  ['a cert with only a line break', { cert: fileWith('\n') }, 'cert', 'is empty'],
  ['a key with only a line break', { key: fileWith('\n') }, 'key', 'is empty'],
  ['a swapped cert and key', { cert: key, key: cert }, 'cert', 'swapped'],
  ['a key as its ca', { ca: key }, 'ca', 'swapped'],
  ['the key of another cert', { key: writeCertificate(newFolder()).key }, 'key', 'does not belong'],
  ['a key with a passphrase', { key: lockedKey }, 'key', 'passphrase'],
  ['a ca that is cut off', { ca: fileWith(certText.slice(0, 200)) }, 'ca', 'damaged'],
  ['a key with escaped line breaks', { key: fileWith(JSON.stringify(keyText)) }, 'key', 'damaged'],
  ['a page of HTML as its ca', { ca: fileWith('<html>Not found</html>') }, 'ca', 'no certificate'],
]

const queryOf = (files: Files) => new URLSearchParams({ ca: cert, cert, key, ...files })
const redisUrl = (files: Files) => `rediss://localhost:${port}?family=4&${queryOf(files)}`
const OF_POSTGRES = { ca: 'sslrootcert', cert: 'sslcert', key: 'sslkey' }

function postgresUrl(files: Files, sslmode = 'verify-full'): string {
  const all = Object.entries({ ca: postgres.certificate, cert, key, ...files })
  const query = new URLSearchParams(all.map(([name, path]) => [OF_POSTGRES[name], path]))
  return `postgres://postgres@localhost:${postgres.port}/postgres?sslmode=${sslmode}&${query}`
}

describe.each(MISTAKES)('a URL with %s', (_, files, parameter, cause) => {
  it.each([
    ['Redis', () => redisBackend(redisUrl(files))],
    ['etcd', () => etcdBackend(`etcds://localhost:${port}/?${queryOf(files)}`)],
  ])('is refused for %s before any connection', (_, open) => {
    expect(open).toThrow(InvalidOptionError)
    expect(open).toThrow(new RegExp(`as ${parameter} .*${cause}`))
  })

  it('is refused for PostgreSQL at the first connection', () => {
    const queue = new Rig(onTestFinished).client(postgresUrl(files))
    return expectRefusal(queue, new RegExp(`as ${OF_POSTGRES[parameter]} .*${cause}`))
  })
})

function queueOn(target: Parameters<typeof redisBackend>[0]): Queue {
  const backend = redisBackend(target)
  onTestFinished(async () => await backend.close())
  return new Queue('mails', { backend })
}

const both = fileWith(`\uFEFF${certText}a comment\n${keyText}`.replaceAll('\n', '\r\n'))

it.each([
  ['one file from Windows for all', { url: redisUrl({ ca: both, cert: both, key: both }) }],
  ['a passphrase beside the URL', { url: redisUrl({ key: lockedKey }), tls: { passphrase: 'open' } }],
  ['an empty ca that nothing reads', { url: redisUrl({ ca: empty }), tls: { rejectUnauthorized: false } }],
])('Redis is reached with %s', async (_, target) => {
  expect(await queueOn(target).enqueue('a')).toMatchObject({ status: 'enqueued' })
})

it('PostgreSQL is reached with files that pg does not need', async () => {
  const rig = new Rig(onTestFinished)
  await expectToWork(rig.client(postgresUrl({ ca: derCert, cert: empty, key: empty }, 'no-verify')))
})

it('a key in the options of a client that Node refuses is no outage', async () => {
  const tls = { cert: certText, key: certText }
  const stats = queueOn({ host: 'localhost', family: 4, port, tls }).stats()
  await expect(stats).rejects.toThrow(BackendError)
  await expect(stats).rejects.toThrow("client's certificate or key")
  const rig = new Rig(onTestFinished)
  const pool = rig.pool({ host: 'localhost', port: postgres.port, user: 'postgres', ssl: tls })
  await expectRefusal(rig.client(pool), /client's certificate or key/)
})

it('a key in the credentials for etcd that Node refuses causes an error that names them', async () => {
  const pem = Buffer.from(certText)
  const target = {
    hosts: `https://localhost:${port}`,
    credentials: { rootCertificate: pem, certChain: pem, privateKey: pem },
  }
  const read = async () => new Queue('mails', { backend: etcdBackend(target) }).stats()
  await expect(read()).rejects.toMatchObject({ name: 'InvalidOptionError', field: 'target.credentials' })
})
