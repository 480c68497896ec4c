import { inspect } from 'node:util'
import { consume, MillraceError, Queue, Topic } from 'millrace'
import { etcdBackend } from 'millrace/etcd'
import { memoryBackend } from 'millrace/memory'
import { postgresBackend } from 'millrace/postgres'
import { redisBackend } from 'millrace/redis'
import { sqliteBackend } from 'millrace/sqlite'
import { upgrade } from 'millrace/upgrade'
import { describe, expect, it } from 'vitest'
import { printable } from '../../src/contract/text/safe-text.ts'

const SECRET = 's3cr3t'
const url = `redis://ada:${SECRET}@127.0.0.1:1`
const backend = memoryBackend()

function expectNoSecret(value: unknown): void {
  expect(inspect(value, { depth: 20, showHidden: true, getters: true })).not.toContain(SECRET)
}

describe('a password', () => {
  it.each<[string, (wrong: (value: unknown) => never) => unknown]>([
    ['a URL for the options', (wrong) => new Queue('q', wrong(url))],
    ['a URL for the backend', (wrong) => new Topic('t', { backend: wrong(`"${url}"`) })],
    ['a long URL', (wrong) => new Queue('q', wrong(`redis://:${SECRET}${'x'.repeat(80)}@h`))],
    ['a URL with only a password', (wrong) => new Queue('q', wrong(`redis://${SECRET}@h`))],
    ['a URL without a scheme', (wrong) => new Queue('q', wrong(`ada:${SECRET}@h:6379`))],
    ['a URL object', (wrong) => new Queue('q', { backend: wrong(new URL(url)) })],
    ['options for the backend', (wrong) => new Queue('q', { backend: wrong({ host: 'h', password: SECRET }) })],
    ['options as JSON', (wrong) => new Queue('q', wrong(`{"password": "${SECRET}"}`))],
    ['an unknown option', (wrong) => new Queue('q', wrong({ backend, password: SECRET }))],
    ['a nested option', (wrong) => new Queue('q', wrong({ backend, connection: { auth: { password: SECRET } } }))],
    ['swapped arguments', (wrong) => redisBackend(wrong({ hashTag: 't' }), wrong(url))],
    ['a URL for PostgreSQL', () => postgresBackend(url)],
    ['a broken URL of PostgreSQL', () => postgresBackend(`postgres://ada:${SECRET}/#@127.0.0.1:1`)],
    ['options for a pool', (wrong) => postgresBackend(wrong({ password: SECRET }))],
    ['a URL for etcd', () => etcdBackend(url)],
    [
      'a URL for SQLite',
      () =>
        sqliteBackend(url)
          .open('q', { close: async () => {} })
          .stats(),
    ],
    ['a URL for an upgrade', (wrong) => upgrade(wrong(url))],
    [
      'a URL as the name of a queue',
      async () => {
        const queue = new Queue(url, { backend })
        await queue.close()
        await queue.stats()
      },
    ],
  ])('is in no error: %s', async (_, call) => {
    const error = await (async () => call((value) => value as never))().catch((thrown) => thrown)
    expect(error).toBeInstanceOf(MillraceError)
    expectNoSecret(error)
  })

  it('is not among the fields of a backend', () => {
    expectNoSecret(redisBackend(`${url}?hashTag=t`))
    expectNoSecret(postgresBackend(url.replace('redis', 'postgres')))
    expectNoSecret(etcdBackend({ hosts: '127.0.0.1:1', auth: { username: 'ada', password: SECRET } }))
  })

  it.each(['user:ada@example.com', 'https://example.com:8080/@ada', 'redis://h:7?keyPrefix=a@b', '👨‍👩‍👧 می‌خواهم'])(
    'is not seen in %s',
    (text) => expect(printable(text)).toBe(text),
  )
})

it('a warning has one line, the whole id, and no password of a cause', async () => {
  const warnings: Error[] = []
  await using queue = new Queue('q', { backend, maxDeliveries: 1, onWarning: (warning) => warnings.push(warning) })
  const id = `$HOME ${'x'.repeat(70)}`
  await queue.enqueue('a', { id })
  await consume(queue.source({ until: 'empty' }), () => {
    throw new Error('a\x1b[2J\nb\x9b\u202e', { cause: new Error(`cannot reach ${url}`) })
  })
  expect(warnings[0]?.message).toContain(
    `message '${id}' failed on attempt 1: Error: a\\u001b[2J\\nb\\u009b\\u202e, because of Error: cannot reach redis://ada:PASSWORD@127`,
  )
})
