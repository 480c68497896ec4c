/**
 * Plays random requests on a queue with limits, and compares its key queues and starts with a count of its messages.
 */
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import type { Claim, PerKey, PurgeState, Rate, SettleCommand } from '../../../src/contract/driver/driver.ts'
import { purge, setPaused } from '../../../src/sources/lifecycle/administration.ts'
import { claim } from '../../../src/sources/lifecycle/claiming.ts'
import { planEnqueue } from '../../../src/sources/lifecycle/enqueueing.ts'
import { type KeyQueueStore, NO_KEY, roleOf } from '../../../src/sources/lifecycle/key-queues.ts'
import type { QueueStore } from '../../../src/sources/lifecycle/queue-store.ts'
import { settle } from '../../../src/sources/lifecycle/settling.ts'
import { nextDueOf, runWithUpkeep } from '../../../src/sources/lifecycle/upkeep.ts'
import type { MemoryQueue } from '../../../src/sources/memory/memory-queue.ts'
import { Queues } from '../../../src/sources/memory/queues.ts'
import { scaled } from '../../support/scale.ts'
import { message } from '../../support/sources/memory/harness.ts'

const KEYS = [undefined, 'a', 'b', 'c']
const LEASE_MS = 1_000
const ALL = 1_000

interface Limits {
  readonly perKey: PerKey | null
  readonly rate: Rate | null
  readonly maxClaimed: number | null
}

const limits: fc.Arbitrary<Limits> = fc.record({
  perKey: fc.option(
    fc.record({
      concurrency: fc.constantFrom(null, 1, 2),
      whenFailed: fc.constantFrom('wait' as const, 'pass' as const),
    }),
  ),
  rate: fc.option(fc.record({ limit: fc.constantFrom(1, 3), perMs: fc.constantFrom(20, 100), perKey: fc.boolean() })),
  maxClaimed: fc.constantFrom(null, 2, 4),
})

class Game {
  readonly queues = new Queues(() => 0)
  readonly queue: MemoryQueue = this.queues.get('q')
  limits: Limits = { perKey: null, rate: null, maxClaimed: null }
  claims: Claim[] = []
  /** The starts since the last change of the limits, without those that nobody has seen. */
  starts: { readonly id: string; readonly key: string; readonly at: number }[] = []
  #ids = 0

  constructor() {
    this.queues.time = 1_000_000
  }

  run<T>(work: (queue: QueueStore) => T): T {
    const reply = runWithUpkeep(this.queue, work)
    if (this.queue.keyQueues) this.#checkKeyQueues(this.queue.keyQueues)
    return reply
  }

  configure(chosen: Limits): void {
    this.limits = chosen
    const { perKey, rate, maxClaimed } = chosen
    this.run((queue) => queue.changeSettings({ perKey, rate, limits: { ...queue.settings.limits, maxClaimed } }))
    this.starts = []
    // The next starts have another instant than those before the change.
    this.pass(2)
  }

  put(key: string | undefined, priority: number, delayMs: number): void {
    this.#ids += 1
    const entry = message({ id: `${this.#ids}`, priority, delayMs, ...(key !== undefined && { key }) })
    this.run((queue) => planEnqueue(queue, [entry])())
  }

  claim(max: number): void {
    const token = { session: 's', seq: 1, floor: 1 }
    const request = { token, max, leaseMs: LEASE_MS, take: false, consumer: 'c' }
    const { claims, limited, nextDueMs } = this.run((queue) => claim(queue, request))
    this.claims.push(...claims)
    for (const { id, key = NO_KEY } of claims) this.starts.push({ id, key, at: this.queues.time })
    const claimed = this.queue.list('claimed', ALL)
    if (claims.length > 0) expect(claimed.length).toBeLessThanOrEqual(this.limits.maxClaimed ?? ALL)
    for (const { key } of claims) {
      if (key === undefined) continue
      const together = claimed.filter((each) => each.key === key).length
      expect(together).toBeLessThanOrEqual(this.limits.perKey?.concurrency ?? ALL)
    }
    this.#checkRate()
    if (claims.length === max) return
    expect(limited ?? false).toBe(this.queue.counters.ready > 0)
    if (limited) expect(nextDueMs, 'it does not loop').not.toBe(0)
  }

  settle(index: number, end: object): void {
    const [chosen] = this.claims.splice(index % Math.max(1, this.claims.length), 1)
    if (!chosen) return
    const { id, token } = chosen
    const { state } = this.run((queue) => settle(queue, { id, token, ...end } as SettleCommand))
    if (state === 'stale' || !('delivered' in end) || end.delivered) return
    this.starts.splice(
      this.starts.findLastIndex((start) => start.id === id),
      1,
    )
  }

  setPaused(isPaused: boolean, key: string): void {
    if (this.queue.keyQueues) this.run((queue) => setPaused(queue, isPaused, key))
  }

  purge(state: PurgeState): void {
    this.run((queue) => purge(queue, [state], 1))
  }

  pass(ms: number): void {
    this.queues.time += ms
  }

  /** Handles all messages. Only the queue says how long to wait. */
  drain(): void {
    for (const key of ['a', 'b', 'c']) this.setPaused(false, key)
    for (let turns = 0; this.queue.length > 0; turns += 1) {
      expect(turns, 'the queue gets empty').toBeLessThan(ALL)
      this.claim(ALL)
      while (this.claims.length > 0) this.settle(0, { kind: 'ack' })
      this.pass(nextDueOf(this.queue).nextDueMs ?? 0)
    }
    this.pass(20_000)
    this.run(() => {})
    expect([this.queue.keyQueues?.keys() ?? [], this.queue.gate.heldBack]).toEqual([[], 0])
  }

  #checkRate(): void {
    const { rate } = this.limits
    if (!rate) return
    const recent = this.starts.filter(({ at }) => at > this.queues.time - rate.perMs)
    for (const key of rate.perKey ? ['a', 'b', 'c'] : [undefined]) {
      const counted = recent.filter((start) => key === undefined || start.key === key)
      expect(counted.length).toBeLessThanOrEqual(rate.limit)
    }
  }

  #checkKeyQueues(keyQueues: KeyQueueStore): void {
    const counts: Record<string, Record<string, number>> = {}
    for (const state of ['ready', 'claimed', 'delayed'] as const) {
      for (const each of this.queue.list(state, ALL)) {
        const role = roleOf(each)
        const count = { ready: 0, claimed: 0, waiting: 0, ...counts[each.key ?? NO_KEY] }
        if (role) count[role] += 1
        counts[each.key ?? NO_KEY] = count
      }
    }
    let heldBack = 0
    for (const key of new Set([...keyQueues.keys(), ...Object.keys(counts)])) {
      const { ready = 0, claimed = 0, waiting = 0, isOpen = false } = keyQueues.read(key) ?? {}
      expect({ ready, claimed, waiting }).toEqual(counts[key] ?? { ready: 0, claimed: 0, waiting: 0 })
      if (!isOpen) heldBack += ready
    }
    expect(this.queue.gate.heldBack).toBe(heldBack)
  }
}

const end = fc.constantFrom(
  { kind: 'ack' },
  { kind: 'release', delivered: false },
  { kind: 'release', delivered: true },
  { kind: 'release', delivered: true, restMs: 30 },
  { kind: 'requeue', delayMs: 0, countAttempt: true },
  { kind: 'requeue', delayMs: 50, countAttempt: true },
  { kind: 'dead-letter', reason: 'no' },
)

type Verb = 'put' | 'claim' | 'settle' | 'pass' | 'setPaused' | 'configure' | 'purge'

function step(verb: Verb, ...values: fc.Arbitrary<unknown>[]): fc.Arbitrary<readonly [Verb, ...unknown[]]> {
  return fc.tuple(fc.constant(verb), ...values)
}

const steps = fc.array(
  fc.oneof(
    step('put', fc.constantFrom(...KEYS), fc.nat(1), fc.constantFrom(0, 0, 10)),
    step('put', fc.constantFrom(...KEYS), fc.nat(1), fc.constantFrom(0, 0, 10)),
    step('claim', fc.constantFrom(1, 3, ALL)),
    step('settle', fc.nat(9), end),
    step('pass', fc.constantFrom(1, 19, 20, 60, LEASE_MS)),
    step('setPaused', fc.boolean(), fc.constantFrom('a', 'b')),
    step('configure', limits),
    step('purge', fc.constantFrom('ready', 'delayed', 'claimed')),
  ),
  { maxLength: 60, size: 'max' },
)

it('keeps its limits, counts its key queues, and can always go on', async () => {
  const play = (chosen: Limits, sequence: readonly (readonly [Verb, ...unknown[]])[]) => {
    const game = new Game()
    game.configure(chosen)
    for (const [verb, ...values] of sequence) (game[verb] as (...values: unknown[]) => void)(...values)
    game.drain()
  }
  await fc.assert(fc.property(limits, steps, play), { seed: 1, numRuns: scaled(100) })
})
