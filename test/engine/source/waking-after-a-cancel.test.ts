/** A hint wakes one of the consumers that wait. When that one is cancelled, another must get the message. */
import { marbles, type TestQueue } from 'millrace/testing'
import { timer } from 'rxjs'
import { describe, expect, it } from 'vitest'

const MAX_MICROTASKS = 20

/** Two consumers wait. A message becomes ready in frame 5, and some microtasks later the first wait is cancelled. */
async function firstIsCancelled(begin: (queue: TestQueue<string>) => void, microtasks: number) {
  let received: unknown
  await marbles(async ({ testQueue, scheduler }) => {
    const queue = testQueue('')
    const cancel = new AbortController()
    const first = queue.receive({ signal: cancel.signal }).then(
      (delivery) => delivery?.release(),
      () => {},
    )
    const second = queue.receive({ timeoutMs: 50 })
    begin(queue)
    timer(5).subscribe(async () => {
      for (let passed = 0; passed < microtasks; passed += 1) await undefined
      cancel.abort()
    })
    await first
    const delivery = await second
    received = { id: delivery?.id, frame: scheduler.frame }
    await delivery?.ack()
  })
  return received
}

describe('a wait that is cancelled right after it was woken', () => {
  it.each([
    ['an enqueue', (queue: TestQueue<string>) => timer(5).subscribe(() => void queue.enqueue('a', { id: 'a' }))],
    ['the end of a delay', (queue: TestQueue<string>) => void queue.enqueue('a', { id: 'a', delayMs: 5 })],
  ])('leaves the message to the next at once: woken by %s', async (_name, begin) => {
    for (let microtasks = 0; microtasks <= MAX_MICROTASKS; microtasks += 1)
      expect(await firstIsCancelled(begin, microtasks), `${microtasks} microtasks later`).toEqual({ id: 'a', frame: 5 })
  })
})
