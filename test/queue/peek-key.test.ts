import { expect, it } from 'vitest'
import { range } from '../../conformance/wait.ts'
import { memoryQueue } from '../support/queues.ts'

it('a key that is undefined shows no messages of other keys', async () => {
  const { queue } = memoryQueue()
  expect(() => queue.peek({ key: undefined })).toThrow('peek.key')
  await expect(queue.peekPage({ state: 'ready', key: undefined })).rejects.toThrow('peekPage.key')
})

it('a page of one key refuses the cursor of another', async () => {
  const { queue } = memoryQueue()
  await queue.enqueueAll(range(2).map((payload) => ({ payload, key: 'a' })))
  const { next: after } = await queue.peekPage({ state: 'ready', key: 'a', limit: 1 })
  await expect(queue.peekPage({ state: 'ready', key: 'b', after })).rejects.toThrow('peekPage.after')
})

it.each(['dead', 'finished'])(
  'the %s messages of one key come in pages, newest first, with their total',
  async (state) => {
    const { queue } = memoryQueue({ history: {} })
    await queue.enqueueAll(range(150).map((payload) => ({ payload, key: payload % 70 ? 'b' : 'a' })))
    for await (const job of queue.source({ until: 'empty' }))
      await (state === 'dead' ? job.deadLetter('no') : job.ack())
    const first = await queue.peekPage({ state, key: 'a', limit: 2 })
    expect(first).toMatchObject({ items: [{ payload: 140 }, { payload: 70 }], total: 3 })
    const last = await queue.peekPage({ state, key: 'a', limit: 2, after: first.next })
    expect(last).toEqual({ items: [expect.objectContaining({ payload: 0 })], total: 3 })
  },
)

it('ids beside a key list only the messages of that key', async () => {
  const { queue } = memoryQueue()
  await queue.enqueueAll(['a', 'b'].map((id) => ({ id, payload: id, key: id })))
  expect(await Array.fromAsync(queue.peek({ ids: ['a', 'b'], key: 'b' }))).toMatchObject([{ id: 'b' }])
})

it.each([1, 2, 3])('a search finds each message of a key at the edges of its reads, in pages of %i', async (limit) => {
  const { queue } = memoryQueue()
  const own = [0, 99, 100, 101, 299, 300, 449]
  await queue.enqueueAll(range(450).map((payload) => ({ payload, key: own.includes(payload) ? 'a' : 'b' })))
  const found: unknown[] = []
  let after: string | undefined
  do {
    const { items, next } = await queue.peekPage({ state: 'ready', key: 'a', limit, after })
    expect(items).toHaveLength(Math.min(limit, own.length - found.length))
    found.push(...items.map(({ payload }) => payload))
    after = next
  } while (after)
  expect(found).toEqual(own)
})
