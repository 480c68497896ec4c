import { bytes, Queue, RetryAfter } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { expect, it, onTestFinished, vi } from 'vitest'
import { adviseOnMessage } from '../../src/diagnosis/advice.ts'
import { refuseOrders } from '../support/diagnosis/routed.ts'
import { onFakeClock, pass } from '../support/fake-clock.ts'

function open(options = {}) {
  const backend = memoryBackend()
  const queue = new Queue('orders', { ...options, backend, consumer: 'worker 7' })
  onTestFinished(async () => void (await queue.close({ graceMs: 0 })))
  const adviceOn = async (id: string, more = {}) => (await adviseOnMessage(backend, 'orders', id, more)).advice
  return { backend, queue, adviceOn }
}

it('offers a retry for a claimed, a delayed and a dead message', async () => {
  const { queue, adviceOn } = open()
  await queue.enqueueAll(['dead', 'claimed'].map((id) => ({ id, payload: id })))
  await queue.enqueue('x', { id: 'delayed', delayMs: 3_600_000 })
  await (await queue.tryReceive())?.deadLetter('no paper')
  await queue.tryReceive()
  for (const id of ['dead', 'claimed', 'delayed'])
    expect((await adviceOn(id)).remedy.action).toEqual({
      verb: 'retry',
      queue: 'orders',
      id,
      expect: { state: expect.any(String), at: expect.any(Number) },
    })
  expect((await adviceOn('dead')).reason).toMatch(/^died .* ago: no paper$/)
})

it('offers no action for a message that waits its turn, has ended or is unknown', async () => {
  const { queue, adviceOn } = open()
  await queue.enqueueAll(['done', 'cancelled', 'first', 'second'].map((id) => ({ id, payload: id })))
  await (await queue.tryReceive())?.ack()
  await queue.cancel('cancelled')
  const all = await Promise.all(['done', 'cancelled', 'first', 'second', 'typo'].map((id) => adviceOn(id)))
  expect(all.filter(({ remedy }) => remedy.action)).toEqual([])
  expect(all.map(({ reason }) => reason.split(' ', 3).join(' ').replace(/ \d$/, ''))).toEqual([
    'was done',
    'was cancelled',
    'is the next',
    'is number',
    'is unknown: it',
  ])
})

it('says that the keys take turns, and which key waits for the next round', async () => {
  const { queue, adviceOn } = open({ perKey: {}, ageing: { stepMs: 3_600_000 } })
  await queue.enqueueAll(['a1', 'a2', 'b1', 'b2'].map((id) => ({ id, payload: id, key: id[0], priority: 5 })))
  await (await queue.tryReceive())?.ack()
  await queue.enqueue('code', { id: 'code', key: 'a' })
  const reasons = await Promise.all(['code', 'a2', 'b1', 'b2'].map(async (id) => (await adviceOn(id)).reason))
  const waits =
    'but that key waits for the next round. Keys are served round-robin, and this key was already served in the current round, or arrived too late for it.'
  expect(reasons).toEqual([
    `is the next one of its key, ${waits}`,
    `is number 2 of its key, ${waits}`,
    'is the next one of its key, and the keys are served round-robin.',
    'is number 2 of its key, and the keys are served round-robin.',
  ])
})

it('offers to resume a paused queue', async () => {
  const { queue, adviceOn } = open()
  await queue.enqueue('a', { id: 'a' })
  await queue.pause()
  expect((await adviceOn('a')).remedy).toEqual({
    text: 'Resume the queue.',
    action: { verb: 'resume', queue: 'orders', pausesTotal: 1 },
  })
})

it('quotes the progress, unless it must hide payloads', async () => {
  const { queue, adviceOn } = open()
  await queue.enqueue('a', { id: 'a' })
  const delivery = await queue.tryReceive()
  delivery?.progress({ card: '4111', rest: 'x'.repeat(1_000) })
  await delivery?.extend(60_000)
  expect((await adviceOn('a')).reason).toMatch(/^has been held by worker 7 .* Progress: {"card":"4111".{0,200}…\./)
  expect((await adviceOn('a', { hidesPayloads: true })).reason).not.toContain('4111')
})

it('needs no codec, and creates no queue', async () => {
  const { backend, queue, adviceOn } = open({ codec: { ...bytes(), name: 'ours' } })
  await queue.enqueue(Buffer.of(1), { id: 'a' })
  expect((await adviceOn('a')).reason).toBe('is the next one to be delivered.')
  await adviseOnMessage(backend, 'oders', 'a')
  expect(await backend.queues()).toEqual(['orders'])
})

it('speaks of an end in the past, also if the clock of the store is ahead', async () => {
  const { queue, adviceOn } = open()
  await queue.enqueue('x', { id: 'done' })
  await (await queue.tryReceive())?.ack()
  vi.spyOn(Date, 'now').mockReturnValue(Date.now() - 5_000)
  expect((await adviceOn('done')).reason).toBe('was done 0 s ago.')
})

it('advises to start a worker if no message is claimed, although one has waited', () =>
  onFakeClock(async () => {
    const { queue, adviceOn } = open()
    await queue.enqueueAll(['first', 'second', 'third'].map((id) => ({ id, payload: id })))
    await pass(1_000)
    expect(await adviceOn('third')).toMatchObject({
      reason: 'is number 3 in line.',
      notes: expect.arrayContaining([expect.stringMatching(/^No worker seems to take messages/)]),
      remedy: { text: expect.stringMatching(/^Start a worker for this queue/) },
    })
    await queue.receive()
    expect((await adviceOn('third')).remedy.text).toBe('Wait, or start more consumers.')
  }))

it.each([
  ['ttlMs', { ttlMs: 600_000 }, {}],
  ['forMs', {}, { retry: { forMs: 600_000 } }],
])('says that a message will not outlast the wait of a RetryAfter, because of its %s', (limit, ofMessage, ofWorker) =>
  onFakeClock(async () => {
    const backend = memoryBackend()
    await using queue = new Queue('codes', { backend, onWarning() {} })
    const waits = [1_000, 3_600_000]
    const refuse = () => waits.length === 0 || Promise.reject(new RetryAfter(waits.shift()))
    const stop = new AbortController()
    await queue.enqueueAll(['a', 'b'].map((id) => ({ id, payload: id, ...ofMessage })))
    void queue.runWorker(refuse, { ...ofWorker, concurrency: 2, signal: stop.signal, handleSignals: false })
    await pass(5_000)
    const { advice } = await adviseOnMessage(backend, 'codes', 'a')
    expect(advice.notes).toContainEqual(expect.stringMatching(`^Its ${limit} ends in 10 min, before this wait ends`))
    await pass(3_700_000)
    expect(await queue.get('a')).toMatchObject({ state: 'dead' })
    stop.abort()
  }),
)

it.each([
  ['a delay that is longer than its ttlMs', (queue) => queue.enqueue(1, { id: 'a', ttlMs: 1_000, delayMs: 60_000 })],
  [
    'a first retry behind its ttlMs',
    async (queue) => {
      await queue.enqueue(1, { id: 'a', ttlMs: 1_000 })
      await (await queue.receive()).requeue({ delayMs: 60_000 })
    },
  ],
])('foretells no end for %s', async (_, prepare) => {
  const { queue, adviceOn } = open()
  await prepare(queue)
  expect((await adviceOn('a')).notes.join()).not.toContain('another handler call')
})

it('warns of no handler for a routed letter that was purged', async () => {
  const backend = memoryBackend()
  const { refused } = await refuseOrders(backend, ['no zip', 'no zip'])
  const [{ id }] = await Array.fromAsync(refused.peek())
  await refused.cancel(id)
  expect((await adviseOnMessage(backend, 'refused', id)).advice.notes).toEqual([])
})
