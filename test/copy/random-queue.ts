/** Fills a queue by the verbs of producers and workers, with each kind of message and with odd text. */
import type { Backend } from 'millrace'
import { type Claim, DEFAULT_SETTINGS, type NewMessage, type SharedSettings } from 'millrace/driver'
import { DriverClient } from '../support/driver-client.ts'
import type { Random } from '../support/random.ts'
import { until } from '../support/wait.ts'
import { DAY_MS } from './shop.ts'

const PIECES = [
  ...'aZ0 \0\n\t\x7f\\\'"$%{}:/*?é☃😀\uFFFD\uFEFF\u2028',
  '\\u0000',
  '$$',
  'null',
  '__proto__',
  'the lease',
]
/** The library refuses these in a name, an id or a key. An error that is cut inside an emoji has one. */
const HALVES = ['\ud83d', '\ude00']
/** None ends during a test. */
const DURATIONS_MS = [DAY_MS, DAY_MS, DAY_MS + 0.5, 400 * DAY_MS, 1e15, Number.MAX_VALUE]
const ROUNDS = 12

export function nameOf(random: Random, pieces = PIECES): string {
  return Array.from({ length: 1 + random.below(5) }, () => random.pick(pieces)).join('')
}

function textOf(random: Random): string {
  return random.chance(0.1) ? '' : nameOf(random, [...PIECES, ...HALVES, ...HALVES]).repeat(random.pick([1, 1, 1, 700]))
}

function settingsOf(random: Random): Partial<SharedSettings> {
  const perKey = { concurrency: random.pick([null, 3]), whenFailed: random.pick(['wait', 'pass'] as const) }
  const ageing = { stepMs: random.pick([0.3, 1, 1, DAY_MS]), cap: random.pick([5, 65_535]) }
  return {
    codec: nameOf(random),
    maxDeliveries: random.pick([2, 5]),
    ...random.pick([{}, { perKey }, { ageing }, { ageing, perKey }]),
    ...(random.chance(0.3) && { retention: { ...DEFAULT_SETTINGS.retention, maxDead: 1_000, deadMs: DAY_MS } }),
  }
}

function messageOf(random: Random, ids: string[], keys: readonly string[]): NewMessage {
  const isKnown = ids.length > 0 && random.chance(0.2)
  if (!isKnown) ids.push(nameOf(random) + ids.length)
  return {
    id: isKnown ? random.pick(ids) : (ids.at(-1) as string),
    bytes: Uint8Array.from({ length: random.span(40) }, () => random.below(256)),
    priority: random.pick([0, 0, 1, random.below(30), 65_535]),
    delayMs: random.chance(0.2) ? random.pick(DURATIONS_MS) : 0,
    ...(isKnown && { ifExists: random.pick(['replace', 'again'] as const) }),
    ...(random.chance(0.5) && { key: random.pick(keys) }),
    ...(random.chance(0.3) && { headers: random.pick([{}, { [textOf(random)]: textOf(random), key: 'k' }]) }),
    ...(random.chance(0.2) && { ttlMs: random.pick(DURATIONS_MS), whenExpired: random.pick(['drop', 'dead-letter']) }),
  }
}

function settlementOf(random: Random, { id, token, attempt }: Claim) {
  const failure = { reason: textOf(random), ...(random.chance(0.5) && { stack: textOf(random) }) }
  const lines = [{ at: random.below(2 ** 40), attempt, text: textOf(random) }]
  return {
    id,
    token,
    ...(random.chance(0.3) && { log: { lines, written: 1 } }),
    ...(random.chance(0.3) && { newCursor: { bytes: Buffer.from(JSON.stringify(textOf(random))), written: 1 } }),
    ...random.pick([
      { kind: 'ack' },
      { kind: 'release', delivered: true },
      { kind: 'dead-letter', ...failure },
      { kind: 'requeue', delayMs: random.pick([0, ...DURATIONS_MS]), countAttempt: random.chance(0.7), ...failure },
    ]),
  }
}

/** The worker of the queue is killed at the end, and its leases are over. Fulfils with the ids of its claims. */
export async function fillAtRandom(backend: Backend, name: string, random: Random): Promise<string[]> {
  const client = new DriverClient(backend, name)
  const { driver } = client
  const [ids, held]: [string[], Claim[]] = [[], []]
  const keys = [0, 1, 2].map(() => nameOf(random))
  const { perKey } = await driver.settings(settingsOf(random))
  for (let round = 0; round < ROUNDS; round += 1) {
    const batch = Array.from({ length: 1 + random.below(20) }, () => messageOf(random, ids, keys))
    await driver.enqueue(batch, client.token())
    held.push(...(await client.claim(1 + random.below(4), { leaseMs: DAY_MS, take: random.chance(0.1) })))
    const settlements = held.splice(random.below(3)).map((claim) => settlementOf(random, claim))
    if (settlements.length > 0) await driver.settle(settlements, client.token())
    if (random.chance(0.3)) await driver.cancel(random.pick(ids), client.token())
    if (random.chance(0.3)) await driver.requeueDead([random.pick(ids)], client.token())
  }
  if (random.chance(0.3)) await driver.pause()
  if (perKey) await driver.pause(random.pick(keys))
  const renewed = await driver.renew(held.map(({ id, token }) => ({ id, token, leaseMs: 1 })))
  const endsAt = Math.max(0, ...renewed.map(({ leaseExpiresAt = 0 }) => leaseExpiresAt))
  await until('the leases end', async () => (await driver.exportQueue()).now > endsAt)
  return held.map(({ id }) => id)
}
