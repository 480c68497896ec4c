import { consume } from 'millrace'
import { brokerSource } from 'millrace/broker'
import { expect, it, onTestFinished } from 'vitest'
import { pause } from '../support/real-time.js'
import { keepsPromises } from './promises.system.js'
import { numbers } from './rigs/rig.js'
import { openSqs, sqsRig } from './rigs/sqs.js'

const { port } = await keepsPromises(sqsRig)

it('keeps the order within each group of a FIFO queue, on many lanes', async () => {
  const queue = await openSqs(port, 'fifo-orders', 2)
  onTestFinished(queue.close)
  await queue.send(numbers(8))
  const source = brokerSource<number>('fifo', queue.broker, { until: 'empty' })
  const done: Record<string, number[]> = { 'group-0': [], 'group-1': [] }
  await consume(source, ({ key = '', payload }) => pause(40 - 5 * payload).then(() => done[key]?.push(payload)), {
    concurrency: 8,
  })
  expect(done).toEqual({ 'group-0': [0, 2, 4, 6], 'group-1': [1, 3, 5, 7] })
})
