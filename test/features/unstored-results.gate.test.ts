/** A handler that returns a value without `storeResult` leaves the name of that option, and never the value. */
import { batch, consume, pipe, Queue } from 'millrace'
import { messageEvents } from 'millrace/http'
import { memoryBackend } from 'millrace/memory'
import { describe, expect, it } from 'vitest'
import { adviseOnMessage } from '../../src/diagnosis/advice.ts'
import { startStores } from '../support/releases/stores/stores.ts'
import { ignoreStalls } from '../support/steady-clock.ts'
import { inVirtualTime, range } from '../support/workflow/world.ts'

ignoreStalls()

const { empty } = await startStores({ withPostgres: true })
const NONE = { state: 'done', result: undefined }
const UNSTORED = { ...NONE, resultError: expect.stringContaining('storeResult: true') }

async function handled(handler, options = {}) {
  const queue = new Queue('jobs', { backend: memoryBackend() })
  await queue.enqueue(1, { id: 'a' })
  await consume(queue.source({ until: 'empty' }), handler, options)
  return queue
}

it.each(['redis', 'sqlite', 'postgres', 'etcd'] as const)(
  'on %s, one call that acks many messages marks only those with a value',
  async (kind) => {
    await using queue = new Queue<number>('jobs', { backend: empty(kind).backend() })
    await queue.enqueueAll(range(12).map((payload) => ({ payload, id: `${payload}` })))
    await consume(queue.source({ until: 'empty' }), ({ payload }) => (payload % 3 ? undefined : 'secret'), {
      concurrency: 12,
    })
    const outcomes = await Promise.all(range(12).map((id) => queue.outcome(`${id}`)))
    expect(outcomes).toEqual(range(12).map((id) => (id % 3 ? NONE : UNSTORED)))
    expect(await queue.get('0')).toMatchObject(UNSTORED)
  },
)

it('why and the dashboard name the option too', async () => {
  const backend = memoryBackend()
  await using queue = new Queue('jobs', { backend })
  await queue.enqueue(1, { id: 'a' })
  await consume(queue.source({ until: 'empty' }), () => 'secret')
  expect((await adviseOnMessage(backend, 'jobs', 'a')).advice.notes).toEqual([UNSTORED.resultError])
})

describe('no mark reaches', () => {
  it('a worker that has turned storeResult off', async () => {
    await using queue = await handled(() => 'secret', { storeResult: false })
    expect(await queue.outcome('a')).toStrictEqual(NONE)
  })

  it('a handler that returns the answer to its own ack', async () => {
    await using queue = await handled((job) => job.ack())
    expect(await queue.outcome('a')).toStrictEqual(NONE)
  })

  it('a browser, whose page may show each resultError as a failure', async () => {
    await using queue = await handled(() => 'secret')
    const text = await (await messageEvents(queue, 'a', new Request('http://localhost/'))).text()
    expect(text).toContain('"state":"done"')
    expect(text).not.toMatch(/result|secret/)
  })

  it('a run whose step is part of a batch that returns a value', () =>
    inVirtualTime(async ({ task, play, quiet }) => {
      const rows = task()
      void consume(pipe(rows.source(), batch({ size: 1, withinMs: 10 })), () => 'inserted', quiet)
      expect(await play((run) => run.step('insert', rows, 1))).toMatchObject({ state: 'done' })
    }))
})
