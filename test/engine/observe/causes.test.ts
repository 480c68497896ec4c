/** Warnings that share a code do not hide each other, and a program can ignore each of them alone. */
import {
  bulkhead,
  drain,
  flatMapPayload,
  ignoreWarnings,
  type MillraceWarning,
  mergeMap,
  oneAtATime,
  Queue,
  rateLimit,
  retryLater,
} from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { marbles } from 'millrace/testing'
import { expect, it, vi } from 'vitest'
import { quiet, upTo } from '../../support/pipelines.ts'

const acks = mergeMap(() => {}, 1)
const fail = () => Promise.reject(new Error('out of paper'))
const badCleanUp = flatMapPayload((payload) => [payload], { cleanUp: fail })

async function warningsOf(operators, ignored: string[] = []): Promise<MillraceWarning[]> {
  const warnings: MillraceWarning[] = []
  const onWarning = ignoreWarnings(ignored, (warning) => warnings.push(warning))
  await marbles(async ({ testQueue }) => {
    const queue = testQueue('', undefined, { onWarning })
    await queue.enqueueAll(upTo(20).map((payload) => ({ payload })))
    await drain(queue.source().pipe(...operators), quiet)
  })
  return warnings
}

it('two operators that find no keys both warn, with the same code and event', async () => {
  const warnings = await warningsOf([bulkhead({ concurrency: 1 }), oneAtATime(), acks])
  expect(warnings.map(({ event }) => event)).toEqual(
    [/^bulkhead/, /^oneAtATime/].map((text) => ({
      type: 'backend-warning',
      code: 'MILLRACE_ERROR',
      message: expect.stringMatching(text),
    })),
  )
})

it.each([
  [[], ['callback', 'clean-up', 'high-cost', 'no-keys']],
  [['MILLRACE_ERROR:no-keys'], ['callback', 'clean-up', 'high-cost']],
  [
    ['MILLRACE_ERROR:clean-up', 'MILLRACE_ERROR:callback', 'MILLRACE_STALLED:no-keys'],
    ['high-cost', 'no-keys'],
  ],
  [['MILLRACE_ERROR'], []],
])('a program that ignores %j hears once of each of %j', async (ignored, causes) => {
  const limit = rateLimit({ limit: 1, perMs: 1, cost: ({ payload }) => (payload === 19 ? 1e6 : 0) })
  const warnings = await warningsOf([retryLater(fail), oneAtATime(), badCleanUp, limit, mergeMap(fail, 1)], ignored)
  expect(warnings.map(({ kind }) => kind).sort()).toEqual(causes.map((cause) => `MILLRACE_ERROR:${cause}`))
})

it('each changed setting has a warning', async () => {
  const [backend, onWarning] = [memoryBackend(), vi.fn()]
  await new Queue('q', { backend, maxDeliveries: 2, perKey: { concurrency: 2 } }).enqueue('a')
  await new Queue('q', { backend, maxDeliveries: 3, perKey: { concurrency: 3 }, onWarning }).enqueue('b')
  expect(onWarning.mock.calls.map(([{ event }]) => event.field).sort()).toEqual(['maxDeliveries', 'perKey.concurrency'])
})

it.each([
  ['MILLRACE_TARGET', ['MILLRACE_TARGET:target', 'MILLRACE_TARGET:target']],
  ['MILLRACE_BLOCKED', ['MILLRACE_BLOCKED:broker']],
  ['MILLRACE_STALLED', ['MILLRACE_STALLED:consumer-timeout']],
  ['ACME_SLOW_DISK', ['ACME_SLOW_DISK']],
])('two texts of a driver with the code %s give %j', async (code, kinds) => {
  const [backend, onWarning] = [memoryBackend(), vi.fn()]
  const open = vi.spyOn(backend, 'open')
  await new Queue('q', { backend, onWarning }).stats()
  for (const text of ['first', 'second']) open.mock.lastCall[1].warn(code, text)
  expect(onWarning.mock.calls.map(([{ kind }]) => kind)).toEqual(kinds)
})
