import { consume } from 'millrace'
import { brokerSource } from 'millrace/broker'
import { expect, it } from 'vitest'
import { pause } from '../support/real-time.js'
import { keepsPromises } from './promises.system.js'
import { sqsRig } from './rigs/sqs.js'

const { filled } = await keepsPromises(sqsRig)

it('keeps the order within each group of a FIFO queue, on many lanes', async () => {
  const source = brokerSource<number>('fifo', (await filled('orders.fifo', 8)).broker, { until: 'empty' })
  const done: Record<string, number[]> = { 'group-0': [], 'group-1': [] }
  await consume(source, ({ key = '', payload }) => pause(40 - 5 * payload).then(() => done[key]?.push(payload)), {
    concurrency: 8,
  })
  expect(done).toEqual({ 'group-0': [0, 2, 4, 6], 'group-1': [1, 3, 5, 7] })
})
