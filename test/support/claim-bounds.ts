/**
 * Limits on claims hold for eight processes together, also while some of them are killed.
 *
 * A process finishes a message only after the test has counted its claim in the store. So the test misses no claim.
 */
import type { Queue, QueueOptions } from 'millrace'
import { expect } from 'vitest'
import type { Child } from './child.ts'
import { expectStats } from './queues.ts'
import { scaled } from './scale.ts'
import { claimOf, type WorkerMessage } from './worker.ts'

const PROCESSES = 8
const MESSAGES = scaled(100)
const KEYS = 10
/** After so many claims one process is killed, and another takes its place. */
const CLAIMS_PER_LIFE = 30

type ClaimLimits = Pick<QueueOptions<string>, 'perKey' | 'rate' | 'limits'>

/** The settings of the queues, by what they limit. */
export const CLAIM_BOUNDS: Readonly<Record<string, ClaimLimits>> = {
  concurrency: { perKey: { concurrency: 2 } },
  maxClaimed: { limits: { maxClaimed: 12 } },
  rate: { rate: { limit: 15, perMs: 200 } },
  'rate of each key': { rate: { limit: 2, perMs: 200, perKey: true } },
}

interface Start {
  readonly key: string
  readonly at: number
}

/** `start` starts a process that calls `work(queue, 'ask')`. Fulfils when all messages are handled. */
export async function expectBoundsKept(
  queue: Queue<string>,
  settings: ClaimLimits,
  start: () => Promise<Child<WorkerMessage>>,
): Promise<void> {
  await queue.configure(settings)
  await queue.enqueueAll(Array.from({ length: MESSAGES }, (_, n) => ({ payload: 'x', key: `k${n % KEYS}` })))
  const workers = new Set(await Promise.all(Array.from({ length: PROCESSES }, start)))
  const replaced: Promise<unknown>[] = []
  const starts = new Map<string, Start>()
  const most = { claimed: 0, ofOneKey: 0 }

  while ((await queue.stats()).ackedTotal < MESSAGES) {
    const ofKeys = new Map<string, number>()
    const claims: string[] = []
    for await (const message of queue.peek({ state: 'claimed' })) {
      const { key = '', claimedAt = 0 } = message
      claims.push(claimOf(message))
      starts.set(claimOf(message), { key, at: claimedAt })
      ofKeys.set(key, (ofKeys.get(key) ?? 0) + 1)
    }
    most.claimed = Math.max(most.claimed, claims.length)
    most.ofOneKey = Math.max(most.ofOneKey, ...ofKeys.values())
    for (const worker of workers) worker.tell(claims)
    if (starts.size > (replaced.length + 1) * CLAIMS_PER_LIFE) replaced.push(replaceOne(workers, start))
  }
  await Promise.all(replaced)
  expect(replaced.length).toBeGreaterThanOrEqual(MESSAGES / CLAIMS_PER_LIFE - 1)
  await expectStats(queue, { ackedTotal: MESSAGES, ready: 0, claimed: 0, dead: 0 })
  // The processes want more than the limits allow, so they reach each limit.
  const { limits, perKey, rate } = settings
  if (limits) expect(most.claimed).toBe(limits.maxClaimed)
  if (perKey) expect(most.ofOneKey).toBe(perKey.concurrency)
  if (rate) expectRate([...starts.values()], rate)
}

async function replaceOne(workers: Set<Child<WorkerMessage>>, start: () => Promise<Child<WorkerMessage>>) {
  const [oldest] = workers
  if (!oldest) return
  workers.delete(oldest)
  await oldest.kill()
  workers.add(await start())
}

/** Checks each span from one start to the one that must wait for it. */
function expectRate(starts: readonly Start[], { limit, perMs, perKey }: NonNullable<ClaimLimits['rate']>): void {
  const groups = new Map<string, number[]>()
  for (const { key, at } of starts) {
    const group = perKey ? key : 'all'
    groups.set(group, [...(groups.get(group) ?? []), at])
  }
  for (const instants of groups.values()) {
    const inOrder = instants.sort((a, b) => a - b)
    const spans = inOrder.slice(limit).map((at, index) => at - (inOrder[index] as number))
    expect(Math.min(...spans)).toBeGreaterThanOrEqual(perMs)
  }
}
