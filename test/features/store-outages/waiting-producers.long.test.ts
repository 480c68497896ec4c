/** Producers with `waitForStoreMs` outlast a real server that is away. `OUTAGE_MS=60000` plays a whole minute. */
import { expect } from 'vitest'
import { pause } from '../../support/real-time.ts'
import { idsOf } from '../../support/traffic.ts'
import { until } from '../../support/wait.ts'
import { readyPayloads, type Scenario, testOnEachStore } from './wire.ts'

/** Longer than the 10 s that an enqueue waits by default. */
const OUTAGE_MS = Number(process.env.OUTAGE_MS ?? 11_000)
const HOUR_MS = 3_600_000
const PATIENT = { waitForStoreMs: HOUR_MS }
const PAYLOADS = idsOf(1_000)
/** Each store's request to store a message has its key in it. */
const key = 'the-lost-answer'

/** Spreads the enqueues over the outage, and catches nothing. Fulfils with their promises. */
async function serve<R>(enqueue: (payload: string) => R): Promise<R[]> {
  const calls: R[] = []
  for (const left = [...PAYLOADS]; left.length > 0; await pause(OUTAGE_MS / 10))
    calls.push(...left.splice(0, PAYLOADS.length / 10).map(enqueue))
  return calls
}

const scenarios = new Map<string, Scenario>()

scenarios.set('1,000 enqueues behind a lost answer are stored once, in order', async (open) => {
  // The queue remembers no id, so only the token of the request can prevent a second copy.
  const { queue, direct, holdAt, cut, mend } = await open({ ...PATIENT, retention: { maxOutcomes: 0 } })
  const sent = holdAt(key, 'replies')
  const lost = queue.enqueue('lost', { key })
  await sent
  await until('a worker has taken the message', async () => (await direct.tryTake()) === 'lost')
  await cut()
  const calls = await serve((payload) => queue.enqueue(payload))
  await mend()
  expect(await Promise.all([lost, ...calls])).toMatchObject(new Array(1_001).fill({ status: 'enqueued' }))
  expect(await readyPayloads(direct)).toEqual(PAYLOADS)
})

scenarios.set('a producer that starts in the outage stores its 1,000 enqueues once, in order', async (open) => {
  const { queue, direct, cut, mend } = await open(PATIENT)
  await cut()
  const calls = await serve((payload) => queue.enqueue(payload))
  await Promise.all([mend(), ...calls])
  expect(await readyPayloads(direct)).toEqual(PAYLOADS)
})

scenarios.set('a close ends the waiting enqueues', async (open) => {
  const { queue, holdAt, cut, noticeOutage } = await open(PATIENT)
  const sent = holdAt(key, 'requests')
  const ended = Promise.allSettled([queue.enqueue('a', { key }), sent.then(() => queue.enqueue('b'))])
  await sent
  await cut()
  await noticeOutage()
  await queue.close()
  expect(await ended).toMatchObject(new Array(2).fill({ reason: { name: 'ClosedError' } }))
})

for (const age of ['was used before', 'is new'])
  scenarios.set(`a producer that ${age} warns, and the clocks of its messages keep running`, async (open) => {
    const warnings: string[] = []
    const { queue, direct, cut, mend } = await open({ ...PATIENT, onWarning: ({ code }) => warnings.push(code) })
    if (age !== 'is new') await queue.enqueue('warms the client up', { delayMs: 2 * HOUR_MS })
    await cut()
    const codes = idsOf(100).map((payload) => queue.enqueue(payload, { ttlMs: 3_000 }))
    const reminder = queue.enqueue('reminder', { id: 'reminder', delayMs: HOUR_MS })
    const last = queue.enqueue('last')
    await until('the producer has warned', () => warnings.includes('MILLRACE_UNREACHABLE'))
    const [taken] = await Promise.all([direct.take(), mend(), ...codes, reminder, last])
    expect([taken, await direct.tryTake()]).toEqual(['last', undefined])
    // The warning has come after 10 s.
    const { enqueuedAt, dueAt } = await direct.get('reminder')
    expect(dueAt - enqueuedAt).toBeLessThan(HOUR_MS - 9_000)
  })

for (const ifExists of ['keep', 'replace'] as const)
  scenarios.set(`a code that has expired frees its id for the next one, with ${ifExists}`, async (open) => {
    const { queue, direct, cut, mend } = await open(PATIENT)
    await queue.enqueue('warms the client up', { delayMs: HOUR_MS })
    await cut()
    // Only the first call is tried in an outage. The others follow its answer together.
    const first = queue.enqueue('first', { delayMs: HOUR_MS })
    const expired = queue.enqueue('expired', { id: 'code', ttlMs: 1_000 })
    await pause(OUTAGE_MS)
    const fresh = queue.enqueue('fresh', { id: 'code', ttlMs: HOUR_MS, ifExists })
    const [{ status }] = await Promise.all([fresh, mend(), first, expired])
    expect([status, await direct.tryTake(), await direct.tryTake()]).toEqual(['enqueued', 'fresh', undefined])
  })

scenarios.set('a delayed check does not pass the charge behind it', async (open) => {
  const { queue, direct, cut, mend } = await open({ ...PATIENT, perKey: { concurrency: 1 } })
  await queue.size()
  await cut()
  const calls = [
    queue.enqueue('first', { delayMs: HOUR_MS }),
    queue.enqueue('check', { key: 'anna', delayMs: 8_000 }),
    queue.enqueue('charge', { key: 'anna' }),
  ]
  await Promise.all([pause(OUTAGE_MS).then(mend), ...calls])
  expect([await direct.take(), await direct.take()]).toEqual(['charge', 'check'])
})

scenarios.set('a producer warns while its server is frozen', async (open) => {
  const warnings: string[] = []
  const { queue, direct, network, mend } = await open({ ...PATIENT, onWarning: ({ code }) => warnings.push(code) })
  await queue.size()
  network.hold('requests')
  const first = queue.enqueue('first')
  await until('the producer has warned', () => warnings.includes('MILLRACE_UNREACHABLE'))
  await Promise.all([mend(), first])
  expect(await readyPayloads(direct)).toEqual(['first'])
})

scenarios.set('an outcome, a request and an ack outlast a restart', async (open) => {
  const { queue, direct, cut, mend } = await open(PATIENT)
  const { id } = await queue.enqueue('job')
  const delivery = await queue.receive()
  await cut()
  const calls = [
    delivery.ack('done'),
    queue.outcome(id, { timeoutMs: HOUR_MS }),
    queue.request('?', { timeoutMs: HOUR_MS }),
  ]
  const replying = direct.receive().then((request) => request.ack('reply'))
  const [answers] = await Promise.all([Promise.all(calls), pause(OUTAGE_MS).then(mend), replying])
  expect(answers).toEqual(['settled', { state: 'done', result: 'done' }, 'reply'])
})

testOnEachStore(scenarios)
