import { memoryBackend } from 'millrace/memory'
import { marbles } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { refuseOrders, setRowAside } from './routed.js'

const inVirtualTime = (body: () => Promise<void>) => () => marbles(body, { maxFrames: 60_000 })

describe('the finding of a queue with routed letters', () => {
  it(
    'names their origin and their error, also after some have gone back',
    inVirtualTime(async () => {
      const { orders, refused } = await refuseOrders(memoryBackend(), ['late', 'no zip 1', 'no zip 2', 'late'])
      await orders.deadLetters.requeue('order-3', { from: refused })
      const sentence =
        '3 messages are waiting here. The queue holds dead letters of "orders". Most often: Error: no zip 1'
      expect(await refused.diagnose()).toMatchObject([{ code: 'failing', severity: 'warning', sentence }])
    }),
  )

  it.each([
    ['acked', (letter) => letter.ack()],
    ['forwarded', (letter, orders) => letter.forward(orders, letter.payload)],
  ])('still misses a worker that has %s a letter', (_, settle) =>
    inVirtualTime(async () => {
      const { orders, refused } = await refuseOrders(memoryBackend(), ['late', 'no zip'])
      await settle(await refused.receive(), orders)
      const sentence = expect.stringMatching(/^No worker .* Cause: Error: no zip$/)
      expect(await refused.diagnose()).toMatchObject([{ code: 'no-consumer', sentence }])
    })(),
  )

  it(
    'does not advise to send rows back',
    inVirtualTime(async () => {
      const { orders, refused } = await refuseOrders(memoryBackend(), [])
      await setRowAside(orders, refused)
      const [{ sentence, remedy }] = await refused.diagnose()
      expect(`${sentence} ${remedy.text}`).toMatch(/set aside in "orders".* no price .* import the rows again/)
    }),
  )
})
