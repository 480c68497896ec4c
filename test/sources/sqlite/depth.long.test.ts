/** A queue of a hundred thousand messages. */
import { statSync } from 'node:fs'
import { expect, it } from 'vitest'
import { backendOn, Client, connect, expectWhole, freshPath, queueOn } from '../../support/sources/sqlite/rig.ts'
import { tick } from '../../support/wait.ts'

async function fill(client: Client, count: number): Promise<void> {
  for (let from = 0; from < count; from += 5_000) {
    const size = Math.min(5_000, count - from)
    await client.enqueue(
      ...Array.from({ length: size }, (_, index) => ({
        id: `d${from + index}`,
        bytes: Buffer.from('"x"'),
        priority: index % 3,
      })),
    )
  }
}

it('work on a deep queue lets the event loop turn, and the numbers stay right', async () => {
  const path = freshPath()
  await fill(new Client(backendOn(path), 'deep'), 100_000)
  const queue = queueOn(backendOn(path), {}, 'deep')
  const source = queue.source({ credit: 64 })
  let [handled, mostInTurn] = [0, 0]
  source.subscribe((delivery) => {
    handled += 1
    void delivery.ack()
  })
  const producing = (async () => {
    while (handled < 10_000) await queue.enqueue('another')
  })()
  for (let before = 0; handled < 10_000; before = handled) {
    await tick()
    mostInTurn = Math.max(mostInTurn, handled - before)
  }
  await Promise.all([producing, source.stop()])
  expect(mostInTurn).toBeLessThanOrEqual(64)
  expect((await queue.stats()).claimed).toBe(0)
  expectWhole(connect(path))
})

it('a file does not grow with the number of messages that it has handled', async () => {
  const path = freshPath()
  const client = new Client(backendOn(path), 'deep')
  await client.driver.configure({ retention: { outcomesMs: 3_600_000, maxOutcomes: 10 } })
  for (let round = 0; round < 200; round += 1) {
    await client.enqueue(
      ...Array.from({ length: 50 }, (_, index) => ({ id: `${round}-${index}`, bytes: new Uint8Array(2_000) })),
    )
    const claims = await client.claim(50)
    const acks = claims.map(({ id, token }) => ({ kind: 'ack', id, token }) as const)
    await client.driver.settle(acks, client.token())
  }
  // The test writes 20 MB of payloads, and twice as much to the log. SQLite must start the log anew again and again.
  expect(statSync(path).size).toBeLessThan(2 * 1024 * 1024)
  expect(statSync(`${path}-wal`).size).toBeLessThan(20 * 1024 * 1024)
})
