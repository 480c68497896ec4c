/**
 * The differential test sends one small request at a time. Here many large requests share a call, so the steps run past the rows
 * that the process has read. Each answer must be that of memory.
 */
import * as fc from 'fast-check'
import { memoryBackend } from 'millrace/memory'
import { postgresBackend } from 'millrace/postgres'
import { afterAll, expect, it } from 'vitest'
import { type Claim, DEFAULT_SETTINGS } from '../../../src/contract/driver/driver.ts'
import { comparable } from '../../support/differential/comparable.ts'
import { DriverClient } from '../../support/driver-client.ts'
import { scaled } from '../../support/scale.ts'
import { startPostgres } from '../../support/servers/postgres/server.ts'
import { ignorePostgresStalls } from '../../support/servers/postgres/stalls.ts'

ignorePostgresStalls()

const HOUR_MS = 3_600_000
const server = await startPostgres()
const [memory, postgres] = [memoryBackend(), postgresBackend(server.url)]
afterAll(() => postgres.close().finally(() => server.stop()))

const id = fc.nat(150).map((number) => ['__proto__', 'a\\u0000\0"', "{'ü,"][number] ?? `m${number}`)
const key = fc.constantFrom(undefined, 'a', 'a', 'b', '__proto__', '\\\0', 'c', 'd', 'e')
const message = fc.record({
  id,
  key,
  priority: fc.constantFrom(0, 0, 0, 1, 101, 102, 65_535),
  delayMs: fc.constantFrom(0, 0, 0, 0, HOUR_MS),
  ifExists: fc.constantFrom('keep', 'replace', 'again'),
  bytes: fc.nat(20).map((size) => Buffer.alloc(size === 20 ? 20_000 : size, size)),
})
const some = (item, maxLength) => fc.array(item, { minLength: 1, maxLength, size: 'max' })
const end = fc.constantFrom(
  { kind: 'ack' },
  { kind: 'ack' },
  { kind: 'ack', result: Buffer.alloc(17_000, 'r') },
  { kind: 'requeue', delayMs: 0, countAttempt: true },
  { kind: 'requeue', delayMs: HOUR_MS, countAttempt: true },
  { kind: 'release', delivered: false },
  { kind: 'dead-letter', reason: 'no' },
)
const limits = (changes) => ({ ...DEFAULT_SETTINGS.limits, ...changes })
const settings = fc
  .tuple(
    fc.constantFrom(
      {},
      { ageing: { stepMs: HOUR_MS, cap: 101 } },
      { perKey: { concurrency: 1, whenFailed: 'wait' } },
      { perKey: { concurrency: null, whenFailed: 'pass' } },
      { perKey: { concurrency: 3, whenFailed: 'wait' }, ageing: { stepMs: HOUR_MS, cap: 101 } },
      { rate: { limit: 200, perMs: HOUR_MS, perKey: false } },
      { rate: { limit: 12, perMs: HOUR_MS, perKey: true } },
    ),
    fc.constantFrom({}, {}, { maxClaimed: 20 }, { maxLength: 90, whenFull: 'dropOldest' }),
  )
  .map(([order, bounds]) => ({ ageing: null, perKey: null, rate: null, ...order, limits: limits(bounds) }))

const request = (weight, data, send) => ({
  weight,
  arbitrary: data.map((chosen) => (client, claims) => send(client.driver, chosen, client.token(), claims)),
})
const requests = fc.oneof(
  request(6, some(message, 40), (driver, batch, token) => driver.enqueue(batch, token)),
  request(6, fc.integer({ min: 1, max: 30 }), async (driver, max, token, claims) => {
    const reply = await driver.claim({ token, max, leaseMs: HOUR_MS, take: false, consumer: 'c' })
    claims.push(...reply.claims)
    return reply
  }),
  request(6, some(end, 30), (driver, ends, token, claims) =>
    driver.settle(
      claims.splice(0, ends.length).map(({ id, token }, at) => ({ id, token, ...ends[at] })),
      token,
    ),
  ),
  request(1, id, (driver, chosen, token) => driver.cancel(chosen, token)),
  request(2, id, (driver, chosen, token) => driver.retry(chosen, token)),
  request(1, id, (driver, chosen) => Promise.all([driver.explain(chosen), driver.outcome(chosen, false)])),
  request(1, some(id, 50), (driver, ids, token) => driver.requeueDead(ids, token)),
  request(1, fc.nat(30), (driver, limit, token) => driver.purge(['ready', 'claimed'], limit, token)),
  request(1, fc.nat(200), (driver, limit) => driver.finished({ limit })),
  request(1, settings, (driver, changes) => driver.configure(changes)),
  request(2, fc.constantFrom('ready', 'claimed'), async (driver, state) => {
    const [{ items }, stats] = await Promise.all([driver.list(state, { limit: 50 }), driver.stats()])
    return { items, ...stats, oldestReadyAgeMs: undefined }
  }),
)

const sequences = await fc.sample(fc.tuple(settings, some(some(requests, 6), 30)), { seed: 1, numRuns: scaled(8) })

it.for([...sequences.entries()])(
  'requests that travel together get the answers of memory, in sequence %#',
  async ([number, [first, groups]]) => {
    const players = [memory, postgres].map(
      (backend) => [new DriverClient(backend, `q${number}`), [] as Claim[]] as const,
    )
    const history = { keepMs: HOUR_MS, maxMessages: 120 }
    for (const [{ driver }] of players) await driver.settings({ ...DEFAULT_SETTINGS, ...first, history })
    for (const group of groups) {
      const [expected, actual] = await Promise.all(
        players.map((player) => Promise.all(group.map((send) => send(...player).catch((error) => error)))),
      )
      expect(comparable(actual)).toEqual(comparable(expected))
    }
  },
)
