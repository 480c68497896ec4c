import { BackendError, consume } from 'millrace'
import { brokerSource } from 'millrace/broker'
import { expect, it } from 'vitest'
import { givesUp, keepsPromises, SHORT_LEASE_MS } from './promises.system.js'
import { natsRig } from './rigs/nats.js'

const { filled } = await keepsPromises(natsRig)

givesUp(filled)

it('refuses a lease that is longer than ack_wait', async () => {
  const { broker } = await filled('short', 1, SHORT_LEASE_MS)
  await expect(consume(brokerSource('short', broker), () => {})).rejects.toThrow(/leaseMs must be at most .* 3000 ms/)
})

it('ends with a BackendError when the connection has closed for good', async () => {
  const { broker, close } = await filled('closed', 1)
  await expect(consume(brokerSource('closed', broker), close)).rejects.toThrow(BackendError)
})
