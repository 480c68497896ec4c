/** The parts of the history that no backend decides. The conformance suite has the others. */
import { consume, InvalidOptionError, Queue, QueueFullError } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { Workflow } from 'millrace/workflow'
import { expect, it, vi } from 'vitest'
import { all } from '../../../conformance/wait.ts'
import { queueOn } from '../../support/queues.ts'

it('keeps what a handler returns unless storeResult is false, and takes a value that is no JSON for no failure', async () => {
  const queue = queueOn(memoryBackend(), { history: {} })
  const onFailure = vi.fn()
  for (const [value, options] of [['kept'], ['left out', { storeResult: false }], [1n]] as const) {
    await queue.enqueue('a')
    await consume(queue.source({ until: 'empty' }), async () => value, { ...options, onFailure })
  }
  expect(await all(queue.peek({ state: 'finished' }))).toMatchObject([
    { resultError: expect.stringMatching(/result is 1n/) },
    { result: undefined },
    { result: 'kept' },
  ])
  expect(onFailure).not.toHaveBeenCalled()
})

it('refuses bad arguments, and names the field', async () => {
  const backend = memoryBackend()
  const queue = queueOn(backend, { ephemeral: true }, 'q')
  await queue.enqueue('a')
  const delivery = await queue.receive()
  const calls = {
    'history.keepMs': () => new Queue('q', { backend, history: { keepMs: 0 } }),
    'QueueOptions.history must be left out': () => new Queue('q', { backend, history: {}, ephemeral: true }),
    'history must be left out': () => queue.configure({ history: {} }),
    'in an ephemeral queue': () => queueOn(backend, { history: {} }, 'q').stats(),
    'peek.id': () => queue.peek({ id: 'a' }),
    'peek.text': () => queue.peek({ state: 'finished', text: '' }),
    'rerun.number': () => queue.rerun('a', { number: 0 }),
  }
  for (const [text, call] of Object.entries(calls)) await expect((async () => call())()).rejects.toThrow(text)
  await delivery?.ack()
})

it('a handler may log any value, and its message is done', async () => {
  const queue = queueOn(memoryBackend(), { history: {} })
  await queue.enqueue('a')
  const delivery = await queue.receive()
  for (const value of [new RangeError('slow'), undefined, { rows: 2 }, 1n]) delivery?.log(value)
  await delivery?.ack()
  const lines: string[] = []
  for await (const { log = [] } of queue.peek({ state: 'finished' })) lines.push(...log.map(({ text }) => text))
  expect(lines).toEqual(['RangeError: slow', 'undefined', '{"rows":2}', '1'])
})

it('a rerun pushes no waiting message out of a full queue', async () => {
  const queue = queueOn(memoryBackend(), { history: {}, limits: { maxBytes: 5, whenFull: 'dropOldest' } })
  await queue.enqueue('a', { id: 'a' })
  await queue.cancel('a')
  await queue.enqueue('b')
  await expect(queue.rerun('a')).rejects.toThrow(QueueFullError)
})

it('keeps the step of a workflow, and refuses to run it again', async () => {
  const backend = memoryBackend()
  const ship = queueOn(backend, { history: {} })
  const [order, stop] = [new Workflow('order', { backend }), new AbortController()]
  const working = order.work((run) => run.step('ship', ship, 'parcel'), { signal: stop.signal })
  await order.start(1)
  const step = await ship.receive()
  await step?.ack()
  await expect(ship.rerun(step?.id)).rejects.toThrow(InvalidOptionError)
  stop.abort()
  await working
})
