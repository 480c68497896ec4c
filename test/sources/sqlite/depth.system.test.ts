/** A queue of a hundred thousand messages. */
import { statSync } from 'node:fs'
import { expect, it } from 'vitest'
import { bundled } from '../../support/bundled.js'
import { Child } from '../../support/child.js'
import type { Loaded } from './children/load.js'
import { backendOn, Client, connect, expectWhole, freshPath } from './rig.js'

const load = await bundled(new URL('./children/load.ts', import.meta.url))

function quantile(sorted: readonly number[], share: number): number {
  return sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * share))] as number
}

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

it('work on a deep queue does not block the event loop, and the numbers stay right', async () => {
  const path = freshPath()
  const client = new Client(backendOn(path), 'deep')
  await fill(client, 100_000)
  // With fewer messages, the gaps would measure the compiler's warm-up.
  const child = new Child<Loaded>(load, [path, '10000'])
  const { gaps, stats } = await child.hear()
  await child.end()
  const [half, high] = [quantile(gaps, 0.5), quantile(gaps, 0.99)]
  expect(half).toBeLessThan(5)
  expect(high).toBeLessThan(60)
  expect(stats.claimed).toBe(0)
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
