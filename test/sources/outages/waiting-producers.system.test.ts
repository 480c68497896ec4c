/** Producers with `waitForStoreMs` outlast a real server that is away. `OUTAGE_MS=60000` plays a whole minute. */
import { expect } from 'vitest'
import { pause } from '../../support/real-time.js'
import { idsOf } from '../../support/traffic.js'
import { until } from '../../support/wait.js'
import { readyPayloads, type Scenario, testOnEachStore } from './wire.js'

/** Longer than the 10 s that an enqueue waits by default. */
const OUTAGE_MS = Number(process.env.OUTAGE_MS ?? 11_000)
const PATIENT = { waitForStoreMs: 3_600_000 }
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

testOnEachStore(scenarios)
