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

/** With fewer messages, the gaps would measure the compiler's warm-up. */
const HANDLED = 10_000

async function workOn(depth: number): Promise<Loaded> {
  const path = freshPath()
  await fill(new Client(backendOn(path), 'deep'), depth)
  const child = new Child<Loaded>(load, [path, `${HANDLED}`])
  const loaded = await child.hear()
  await child.end()
  expect(loaded.stats.claimed).toBe(0)
  expectWhole(connect(path))
  return loaded
}

it('work on a deep queue does not block the event loop, and the numbers stay right', async () => {
  const [{ gaps }, short] = await Promise.all([workOn(100_000), workOn(HANDLED)])
  // The source has a credit of 64, and one turn must handle no more.
  expect(gaps.length).toBeGreaterThan(HANDLED / 64)
  // The usual turn takes 2 to 5 ms on a slow machine, so only a ratio says whether the depth matters.
  expect(quantile(gaps, 0.5)).toBeLessThan(3 * quantile(short.gaps, 0.5))
  expect(quantile(gaps, 0.99)).toBeLessThan(60)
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
