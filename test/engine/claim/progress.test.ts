import { consume } from 'millrace'
import { aroundEach, expect, it } from 'vitest'
import { onFakeClock, pass } from '../../support/fake-clock.ts'
import { memoryQueue } from '../../support/queues.ts'

aroundEach(onFakeClock)

class Upload {
  bytes = 3
}

async function receiveOne() {
  const { queue } = memoryQueue()
  await queue.enqueue('a', { id: 'a' })
  return { queue, delivery: await queue.receive() }
}

it.each([
  ['NaN', { percent: 0 / 0 }, { percent: null }],
  ['Infinity', 1 / 0, null],
  ['a Date', { eta: new Date(0) }, { eta: '1970-01-01T00:00:00.000Z' }],
  ['an invalid Date', { eta: new Date(0 / 0) }, { eta: null }],
  ['an instance', new Upload(), { bytes: 3 }],
  ['undefined in an array', [1, undefined], [1, null]],
])('progress stores %s as JSON.stringify writes it', async (_, value, stored) => {
  const { queue, delivery } = await receiveOne()
  delivery.progress(value)
  await pass(1_000)
  expect((await queue.get('a')).progress).toEqual(stored)
  await delivery.ack()
})

it('a handler that reports a progress of Infinity is acked', async () => {
  const { queue } = memoryQueue({ maxDeliveries: 1 })
  await queue.enqueue('empty file')
  const summary = await consume(queue.source({ until: 'empty' }), ({ progress }) => progress({ percent: 1 / 0 }))
  expect(summary).toMatchObject({ acked: 1, deadLettered: 0 })
})

it.each([
  ['a bigint', { bytes: 1n }, 'BigInt'],
  ['a function', () => 1, 'function'],
  ['a cycle', ((value) => Object.assign(value, { value }))({}), 'circular'],
  ['more than 64 KiB', 'x'.repeat(64 * 1024), 'maxProgressBytes'],
])('a progress with %s is dropped with one warning, and the job goes on', async (_, value, cause) => {
  const warnings: string[] = []
  const { queue } = memoryQueue({ maxDeliveries: 1, onWarning: ({ message }) => warnings.push(message) })
  await queue.enqueue('a', { id: 'a' })
  const shown: unknown[] = []
  const working = consume(queue.source({ until: 'empty', maxLeaseMs: 1_500 }), async ({ progress }) => {
    for (const each of ['first', value, value, value]) {
      progress(each)
      await pass(1_000)
      shown.push((await queue.get('a')).progress)
    }
  })
  await pass(5_000)
  expect(await working).toMatchObject({ acked: 1, deadLettered: 0 })
  expect(shown).toEqual(['first', 'first', 'first', 'first'])
  expect(warnings).toEqual([expect.stringMatching(`progress of message "a".*${cause}`)])
})

it('advance still refuses NaN, because the next attempt would resume from null', async () => {
  const { delivery } = await receiveOne()
  expect(() => delivery.advance({ row: 0 / 0 })).toThrow(/^cursor\.row is NaN/)
  await delivery.ack()
})
