import { memoryBackend } from 'millrace/memory'
import { marbles } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { adviseOnMessage } from '../../src/diagnosis/advice.ts'
import { refuseOrders, setRowAside } from '../support/diagnosis/routed.ts'

const inVirtualTime = (body: () => Promise<void>) => () => marbles(body, { maxFrames: 60_000 })

it(
  'the advice does not call a purged routed letter cancelled, and warns of no handler',
  inVirtualTime(async () => {
    const backend = memoryBackend()
    const { refused } = await refuseOrders(backend, ['no zip', 'no zip'])
    const [{ id }] = await Array.fromAsync(refused.peek())
    await refused.cancel(id)
    expect(await adviseOnMessage(backend, 'refused', id)).toMatchObject({
      isRemovedLetter: true,
      advice: { reason: expect.stringMatching(/^was a dead letter, and was purged or sent back/), notes: [] },
    })
  }),
)

describe('the finding of a queue with routed letters', () => {
  it(
    'names their origin and their error, also after some have gone back',
    inVirtualTime(async () => {
      const { orders, refused } = await refuseOrders(memoryBackend(), ['late', 'no zip 1', 'no zip 2', 'late'])
      await orders.deadLetters.requeue('order-3', { from: refused })
      const sentence =
        '3 messages are waiting here. The queue holds dead letters of "orders". Most often: Error: no zip #'
      expect(await refused.diagnose()).toMatchObject([{ code: 'failing', severity: 'warning', sentence }])
    }),
  )

  it.each([
    ['one error', ['HTTP 503 for c7', 'HTTP 503 for c7', 'late'], 'Most often: Error: HTTP 503 for c7'],
    ['one group', ['no funds for c5', 'no funds for c55'], 'Most often: Error: no funds for c#'],
    ['no common error', ['late', 'no zip'], 'One of the errors: Error: late'],
  ])('lets no letter speak for the others: %s', (_, errors, text) =>
    inVirtualTime(async () => {
      const { refused } = await refuseOrders(memoryBackend(), errors)
      expect((await refused.diagnose())[0]?.sentence).toBe(
        `${errors.length} messages are waiting here. The queue holds dead letters of "orders". ${text}`,
      )
    })(),
  )

  it.each([1, 9])('misses no worker after a person has taken %i', (taken) =>
    inVirtualTime(async () => {
      const { refused } = await refuseOrders(memoryBackend(), Array(taken + 1).fill('no zip'))
      for (let left = taken; left > 0; left -= 1) await refused.take()
      const remedy = { text: expect.stringContaining('If this queue has a worker') }
      expect(await refused.diagnose()).toMatchObject([{ code: 'failing', holdsLetters: true, remedy }])
    })(),
  )

  it.each([
    ['acked ten letters', 10, (letter) => letter.ack()],
    ['forwarded a letter', 1, (letter, orders) => letter.forward(orders, letter.payload)],
  ])('still misses a worker that has %s', (_, settled, settle) =>
    inVirtualTime(async () => {
      const { orders, refused } = await refuseOrders(memoryBackend(), [...Array(settled).fill('late'), 'no zip'])
      for (let left = settled; left > 0; left -= 1) await settle(await refused.receive(), orders)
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
