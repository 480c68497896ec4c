/** A message says how many attempts it has left, or until when, and which rule decides that. */
import { consume, Queue } from 'millrace'
import { dashboard } from 'millrace/http'
import { memoryBackend } from 'millrace/memory'
import { marbles } from 'millrace/testing'
import { Schedules } from 'millrace/workflow'
import { expect, it } from 'vitest'
import { adviseOnMessage } from '../../../src/diagnosis/advice.ts'
import { describeOutlook } from '../../../src/diagnosis/outlook.ts'
import { quiet, stopAt, wait } from '../../support/pipelines.ts'
import { HOUR, MINUTE } from '../../support/service-outages/kit.ts'

it.each([
  [{}, { rule: 'default', attemptsLeft: 24 }, /^It has 24 attempts left: by default/],
  [{ maxDeliveries: 2, ttlMs: HOUR }, { rule: 'maxDeliveries', attemptsLeft: 1 }, /^It has 1 attempt left: .*maxDeliv/],
  [
    { limits: { maxLength: 9 }, ttlMs: HOUR },
    { rule: 'awaited', attemptsLeft: 4 },
    /^It has 4 attempts left: .*limited capacity/,
  ],
  [
    { ttlMs: HOUR },
    { rule: 'ttlMs', attemptsLeft: 24, deadlineAt: expect.any(Number) },
    /^It is retried until its ttlMs ends \(in 60 min\)/,
  ],
])('with %o, get() and the advice agree after a failure', async (options, retries, note) => {
  const backend = memoryBackend()
  await using queue = new Queue('q', { backend, ...options })
  await queue.enqueue('a', { id: 'a' })
  await (await queue.receive()).requeue({ delayMs: MINUTE })
  const why = await adviseOnMessage(backend, 'q', 'a')
  expect((await queue.get('a'))?.retries).toEqual(retries)
  expect(why.retries).toEqual(retries)
  expect(why.advice.notes).toContainEqual(expect.stringMatching(note))
})

it.each([
  [{}, /^Unless its worker sets other limits, it has 25 attempts left: by default/],
  [{ ttlMs: HOUR }, /^Unless its worker sets other limits, it is retried until its ttlMs ends/],
  [{ maxDeliveries: 7 }, /^Unless its worker allows fewer, it has 7 attempts left/],
])('with %o, the advice says before the first failure that the worker has a say', async (options, note) => {
  const backend = memoryBackend()
  await using queue = new Queue('q', { backend, ...options })
  await queue.enqueue('a', { id: 'a' })
  expect((await adviseOnMessage(backend, 'q', 'a')).advice.notes).toEqual([expect.stringMatching(note)])
})

it('a requeued dead letter has lost the limits of its worker, so the advice is conditional again', async () => {
  const backend = memoryBackend()
  await using queue = new Queue('q', { backend })
  await queue.enqueue('a', { id: 'a' })
  const fail = () => Promise.reject(new Error('jammed'))
  await consume(queue.source({ until: 'empty' }), fail, { ...quiet, retry: { attempts: 1 } })
  await queue.deadLetters.requeue('a')
  expect((await adviseOnMessage(backend, 'q', 'a')).advice.notes).toContainEqual(expect.stringMatching(/^Unless/))
})

it('promises no more attempts after the deadline', () => {
  const text = describeOutlook({ rule: 'ttlMs', attemptsLeft: 20, deadlineAt: HOUR }, HOUR + 4_000)
  expect(text).toBe('Its deadline passed 4 s ago, so it gets no attempt after its 5th.')
})

it('does not count the attempt that is under way, and says nothing after the end', async () => {
  await using queue = new Queue('q', { backend: memoryBackend(), maxDeliveries: 1 })
  await queue.enqueue('a', { id: 'a' })
  expect((await queue.get('a'))?.retries?.attemptsLeft).toBe(1)
  const delivery = await queue.receive()
  expect((await queue.get('a'))?.retries?.attemptsLeft).toBe(0)
  await delivery.requeue()
  expect(await queue.get('a')).not.toHaveProperty('retries')
})

it.each([
  ['nextSlot', {}, 2 * HOUR],
  ['ttlMs', { ttlMs: 10 * MINUTE }, HOUR + 10 * MINUTE],
])('names the earlier of two deadlines, here %s, and the worker keeps it', (rule, options, deadlineAt) =>
  marbles(
    async ({ scheduler }) => {
      const backend = memoryBackend()
      const [queue, schedules] = [new Queue('q', { backend, ...options }), new Schedules('s', { backend })]
      await schedules.set('job', queue, null, { cron: '0 * * * *' })
      const [signal, calls] = [stopAt(2 * HOUR - 1), [] as { id: string; at: number }[]]
      const fail = ({ id }) => Promise.reject(new Error(`call ${calls.push({ id, at: scheduler.now() })}`))
      const working = Promise.all([schedules.runWorker({ signal }), queue.runWorker(fail, { ...quiet, signal })])
      await wait(HOUR + MINUTE)
      expect((await queue.get(calls[0].id))?.retries).toMatchObject({ rule, deadlineAt })
      await working
      expect(await queue.get(calls[0].id).finally(() => backend.close())).toMatchObject({ state: 'dead' })
      expect(calls.at(-1).at).toBeLessThan(deadlineAt)
    },
    { maxFrames: 3 * HOUR },
  ),
)

it.each([
  [{ attempts: 3 }, { rule: 'attempts', attemptsLeft: 1 }, /^It has 1 attempt left: its worker/],
  [{ attempts: () => 3 }, { rule: 'attempts', attemptsLeft: 1 }, /^It has 1 attempt left: its worker/],
  [
    { attempts: 3, forMs: HOUR },
    { rule: 'forMs', attemptsLeft: 1, deadlineAt: expect.any(Number) },
    /^It is retried until its worker's forMs ends \(in 60 min\), and has 1 attempt left at most/,
  ],
])('under %o, the handler, get(), the advice and the dashboard agree', async (limits, retries, note) => {
  const backend = memoryBackend()
  await using queue = new Queue('q', { backend, ttlMs: 2 * HOUR })
  await using ops = dashboard({ backend, authorize: () => true })
  await queue.enqueue('a', { id: 'a' })
  const flags: boolean[] = []
  const fail = ({ isLastAttempt }) => Promise.reject(new Error(`call ${flags.push(isLastAttempt)}`))
  const retry = { ...limits, delayMs: (attempt) => (attempt - 1) * MINUTE }
  const work = () => consume(queue.source({ until: 'empty' }), fail, { ...quiet, retry })
  await work()
  const why = await adviseOnMessage(backend, 'q', 'a')
  const shown = await ops.fetch(new Request('http://localhost/queues/q/message?id=a')).then((answer) => answer.json())
  expect((await queue.get('a'))?.retries).toEqual(retries)
  expect(why.advice.notes).toContainEqual(expect.stringMatching(note))
  expect(shown.advice.notes).toContainEqual(expect.stringMatching(note))
  await queue.retry('a').then(work)
  expect(flags).toEqual([false, false, true])
})
