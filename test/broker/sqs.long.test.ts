import { batch, flatMapPayload, mergeMap, pipe, run } from 'millrace'
import { brokerSource } from 'millrace/broker'
import { expect, it, onTestFinished, vi } from 'vitest'
import { numbers } from '../support/broker/rigs/rig.ts'
import { openSqs, sqsRig } from '../support/broker/rigs/sqs.ts'
import { keepsPromises, LONG_LEASE_MS } from './promises.real-time.ts'
import { passesSqsCases } from './sqs-cases.real-time.ts'

const { port } = await keepsPromises(sqsRig)
passesSqsCases(port)

it('needs few receives for 500 small messages, if their split has a prefetch', async () => {
  const queue = await openSqs(port, 'split')
  onTestFinished(queue.close)
  await queue.send(numbers(500))
  const receive = vi.spyOn(queue.client, 'receiveMessage')
  const flow = pipe(
    brokerSource('split', queue.broker, { until: 'empty', leaseMs: LONG_LEASE_MS }),
    flatMapPayload((order) => [order, order], { prefetch: 100 }),
    batch({ size: 100, withinMs: 50 }),
    mergeMap(() => {}, 2),
  )
  expect(await run(flow)).toMatchObject({ acked: 500 })
  expect(receive.mock.calls.length).toBeLessThan(150)
})
