/** Any text as a target gives a typed error or the right answer, and never shows its password. */
import { inspect } from 'node:util'
import * as fc from 'fast-check'
import { InvalidOptionError, Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { expect, it } from 'vitest'
import { readTarget } from '../../../src/sources/etcd/target.ts'
import { addressOf } from '../../../src/sources/redis/address/address.ts'
import { readDatabase } from '../../../src/sources/sqlite/path.ts'
import { scaled } from '../../support/scale.ts'

const RUNS = { seed: 31, numRuns: scaled(200) }
const SECRET = 's3cr3t'
const READERS = [addressOf, readTarget, readDatabase, (hosts: string) => readTarget({ hosts })]

const sign = fc.constantFrom(...':/?#@%&=,[]"\' \n\0\\~.-+ä1a', '%2', '%41', '%00', '\ud800', '//', '::1', '__proto__=')
const noise = fc.array(sign, { maxLength: 5 }).map((signs) => signs.join(''))
const scheme = fc.constantFrom('redis', 'REDISS', 'redis+sentinel', 'redis+cluster', 'etcd', 'etcds')
const wrap = fc.constantFrom('', ' ', '"', "'")

/** The error of a call, which must be typed. */
function refusalOf(read: () => unknown): unknown {
  try {
    read()
    return undefined
  } catch (error) {
    expect(error).toBeInstanceOf(InvalidOptionError)
    return error
  }
}

it('refuses noise with a typed error, or reads it', async () => {
  const start = fc.oneof(scheme, fc.constantFrom('sqlite', 'file', 'unix', 'http', ''))
  const word = fc.oneof(noise, fc.constantFrom('h', ':7', '?db=', '&hashTag=', '?tls=', '/0'))
  const text = fc.tuple(start, fc.constantFrom('://', ':', ''), fc.array(word)).map((parts) => parts.flat().join(''))
  await fc.assert(
    fc.property(text, (target) => {
      for (const read of READERS) refusalOf(() => read(target))
    }),
    RUNS,
  )
})

it('shows no part of a password that is not escaped, and takes none for a server', async () => {
  const url = fc
    .tuple(wrap, scheme, noise, noise)
    .map(([around, name, before, after]) => `${around}${name}://u:${before}${SECRET}${after}@h:7/0${around}`)
  await fc.assert(
    fc.property(url, (target) => {
      const shown = [
        ...READERS.map((read) => refusalOf(() => read(target))),
        refusalOf(() => new Queue('q', target as never)),
        refusalOf(() => new Queue('q', { backend: memoryBackend(), url: [target] } as never)),
      ]
      expect(inspect(shown, { depth: 10 })).not.toContain(SECRET)
      if (shown[0] === undefined) expect(inspect(addressOf(target), { depth: 4 })).toContain("host: 'h'")
      if (shown[1] === undefined) expect(String(readTarget(target).options.hosts)).toMatch(/^(https:\/\/)?h:7$/)
    }),
    RUNS,
  )
})

it('reads back what was escaped', async () => {
  const text = fc.string({ unit: 'grapheme', minLength: 1 })
  const host = fc.oneof(fc.domain(), fc.ipV4(), fc.ipV6())
  await fc.assert(
    fc.property(
      wrap,
      text,
      text,
      host,
      fc.integer({ min: 1, max: 65_535 }),
      (around, username, password, host, port) => {
        const server = `${host.includes(':') ? `[${host}]` : host}:${port}`
        const [user, secret] = [username, password].map(encodeURIComponent)
        expect(addressOf(`${around}redis://${user}:${secret}@${server}/3?keyPrefix=${user}${around}`)).toMatchObject({
          options: { username, password, host, port, db: 3, keyPrefix: username },
        })
        expect(readTarget(`${around}etcd://${user}:${secret}@${server},${server}/p/${around}`)).toEqual({
          options: { hosts: [server, server], auth: { username, password } },
          prefix: 'p/',
        })
      },
    ),
    RUNS,
  )
})

// A pattern that backtracks would take minutes here, and the test would time out.
it.each(['redis:', '://', '@', '?a=', '"', ',', 'password=', ' ', '/'])('ends for 50 000 times %j', (piece) => {
  for (const start of ['', 'redis://', 'etcd://h/', 'sqlite://']) {
    const target = `${start}${piece.repeat(50_000)}@`
    for (const read of READERS) refusalOf(() => read(target))
    expect(refusalOf(() => new Queue('q', target as never))).toBeDefined()
  }
})
