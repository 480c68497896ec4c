import {
  BackendError,
  BackendUnavailableError,
  collect,
  type Delivery,
  mergeMap,
  pipe,
  Queue,
  mergeMapSettled as settling,
} from 'millrace'
import { type Fault, type MarbleHelpers, marbles, type TestQueue } from 'millrace/testing'
import { NEVER, of } from 'rxjs'
import { describe, expect, it } from 'vitest'
import { revocable } from '../../support/clients.ts'
import { onFakeClock, pass } from '../../support/fake-clock.ts'
import { frames, takes } from '../../support/marbles/handlers.ts'
import { expectStats, memoryQueue } from '../../support/queues.ts'
import { gate } from '../../support/wait.ts'

/** Makes all calls fail for so many frames. */
async function cutOff({ backend }: TestQueue<string>, fault: Fault, count: number): Promise<void> {
  const injected = backend.inject({ times: Number.POSITIVE_INFINITY, ...fault })
  await frames(count)
  injected.remove()
}

/** Acks every message. Records the frame of each delivery and of each event about the connection. */
function consumed({ scheduler }: MarbleHelpers, queue: TestQueue<string>): string[] {
  const log: string[] = []
  const note = (what: string) => log.push(`${scheduler.frame} ${what}`)
  const source = queue.source()
  source.events.subscribe(({ type }) => {
    if (/connect|lease|error|stuck/.test(type)) note(type)
  })
  source.subscribe({
    next: async (delivery) => {
      note(`${delivery.id} ${delivery.attempt} ${delivery.deliveryCount}`)
      await delivery.ack()
    },
    error: (error) => note(`ended by ${error.name}`),
    complete: () => note('complete'),
  })
  return log
}

it('a store that is slow to refresh the settings does not count as down', () =>
  marbles(async ({ testQueue }) => {
    const warnings: string[] = []
    const queue = testQueue('20s a', undefined, { onWarning: ({ code }) => warnings.push(code) })
    const failOnce = ({ attempt }: Delivery<string>) => attempt === 1 && Promise.reject(new Error('no'))
    pipe(queue.source(), mergeMap(failOnce, 1)).subscribe()
    await frames(19_999)
    await cutOff(queue, { verb: 'settings', kind: 'drop-request' }, 1_500)
    await frames(5_000)
    expect([warnings, queue.inspect().stats.ackedTotal]).toEqual([['MILLRACE_FAILED'], 1])
  }))

describe('a backend that cannot be reached', () => {
  it.each(['drop-request', 'drop-reply'] as const)(
    'a source reports a network that is silent for thirty seconds, and goes on after it (%s)',
    (kind) =>
      marbles(async (helpers) => {
        const queue = helpers.testQueue('1s a', undefined, { leaseMs: 60_000 })
        const log = consumed(helpers, queue)
        await frames(500)
        await cutOff(queue, { verb: 'claim', kind }, 30_000)
        await helpers.flush()
        expect(log).toEqual(['6000 reconnecting', '31000 reconnected', '31000 a 1 1'])
      }),
  )

  it('a consumer goes on after many failed claims', () =>
    marbles(async (helpers) => {
      const claim = Array.from({ length: 12 }, () => ['-#', 's-#', 'r']).flat()
      const queue = helpers.testQueue('a 1s b 1s (cd) 1s e', undefined, { latencies: { claim } })
      const log = consumed(helpers, queue)
      await helpers.flush()
      expect(log.map((line) => line.replace(/^\d+ /, '')).filter((line) => !line.startsWith('reconnect'))).toEqual(
        ['a', 'b', 'c', 'd', 'e'].map((id) => `${id} 1 1`),
      )
    }))

  it('a claim that is never answered is repeated, and grants the same message', () =>
    marbles(async (helpers) => {
      const queue = helpers.testQueue('(ab)', undefined, { latencies: { claim: ['s', 'r'] } })
      helpers.expectSubscriptions(queue.claimsOf('a')).toBe('^ 4999ms !')
      const log = consumed(helpers, queue)
      await helpers.flush()
      expect(log).toEqual(['5000 reconnecting', '5000 reconnected', '5000 a 1 1', '5000 b 1 1'])
    }))

  it('a source goes on after a minute without answers, and after an idle hour', () =>
    marbles(
      async (helpers) => {
        const queue = helpers.testQueue('1s a', undefined, { leaseMs: 120_000 })
        const log = consumed(helpers, queue)
        await frames(500)
        const outages = (['claim', 'stats'] as const).map((verb) =>
          cutOff(queue, { verb, kind: 'drop-request' }, 60_000),
        )
        await frames(100)
        await expect(queue.stats()).rejects.toThrow(BackendUnavailableError)
        expect(helpers.scheduler.frame).toBe(10_600)
        await Promise.all(outages)
        await frames(3_600_000 - 60_500)
        await queue.enqueue('b', { id: 'b' })
        await frames(1)
        expect(log.filter((line) => !line.endsWith('connecting'))).toHaveLength(3)
        expect(log.filter((line) => /error|ended|complete/.test(line))).toEqual([])
        expect(log.at(-1)).toBe('3600000 b 1 1')
      },
      { maxFrames: 3_700_000 },
    ))

  it('an outage during a claim counts no attempt, although it is longer than the lease', () =>
    marbles(async ({ testQueue }) => {
      const queue = testQueue('(ab)', undefined, { leaseMs: 1_000 })
      const source = queue.source()
      const lost: string[] = []
      source.events.subscribe((event) => {
        if (event.type.startsWith('lease') && 'id' in event) lost.push(`${event.type} ${event.id}`)
      })
      const seen: string[] = []
      const handler = ({ attempt, id }: Delivery<string>) => {
        seen.push(`${id}${attempt}`)
        return attempt === 1 ? NEVER : of(id)
      }
      pipe(source, mergeMap(handler, 2)).subscribe()
      await frames(1)
      const outage = queue.backend.inject({ verb: '*', kind: 'fail-request', times: Number.POSITIVE_INFINITY })
      await frames(4_999)
      outage.remove()
      await frames(50_000)
      expect(seen).toEqual(['a1', 'b1', 'a2', 'b2'])
      expect(lost).toEqual(['lease-expired a', 'lease-expired b'])
    }))

  it('a message whose claim was lost for longer than its lease comes with attempt 1', () =>
    marbles(async ({ testQueue }) => {
      const queue = testQueue('1s a', undefined, { maxDeliveries: 1 }) // default lease of 30 s
      const seen: string[] = []
      queue.source().subscribe(async (delivery) => {
        seen.push(delivery.id)
        await delivery.ack()
      })
      await frames(500)
      const outage = queue.backend.inject({ verb: 'claim', kind: 'drop-request', times: Number.POSITIVE_INFINITY })
      await frames(30_500)
      outage.remove()
      await frames(60_000)
      expect(seen).toEqual(['a'])
      expect(queue.inspect().stats).toMatchObject({ dead: 0, ackedTotal: 1 })
    }))
})

describe('leases while the backend cannot be reached', () => {
  it('a renewal that finds the store busy is repeated within the lease', () =>
    marbles(async ({ testQueue, expectObservable, expectSubscriptions, flush }) => {
      const queue = testQueue('a|', undefined, { leaseMs: 30_000 })
      const aborts: unknown[] = []
      const handler = (delivery: Delivery<string>) => {
        delivery.signal.addEventListener('abort', () => aborts.push(delivery.signal.reason))
        return takes(60_000)(delivery)
      }
      expectObservable(pipe(queue.source(), mergeMap(handler, 1))).toBe('60s (a|)')
      expectSubscriptions(queue.claimsOf('a')).toBe('^ 59999ms !')
      await frames(9_000)
      await cutOff(queue, { verb: 'renew', kind: 'fail-request' }, 3_000)
      await frames(18_000)
      const error = new BackendError('the database is locked')
      queue.backend.inject({ verb: 'renew', kind: 'fail-request', times: 2, error })
      await flush()
      expect(aborts).toEqual([])
    }))

  it('a handler learns that its lease is lost before it ends, although the network is dead', () =>
    marbles(async ({ testQueue, scheduler, expectSubscriptions }) => {
      const queue = testQueue('(ab)', undefined, { leaseMs: 10_000 })
      expectSubscriptions(queue.claimsOf('a')).toBe('^ 9999ms !')
      const lost: string[] = []
      queue.source({ credit: 2 }).subscribe(({ id, signal }) => {
        signal.addEventListener('abort', () => lost.push(`${scheduler.frame} ${id} ${signal.reason.why}`))
      })
      await frames(1)
      await cutOff(queue, { verb: '*', kind: 'drop-request' }, 99_999)
      expect(lost).toEqual(['9000 a expired', '9000 b expired'])
    }))

  it('a source reports once that a lease has ended in an outage, and goes on', () =>
    marbles(async ({ testQueue }) => {
      const queue = testQueue('(ab)', undefined, { leaseMs: 10_000 })
      const source = queue.source()
      const events: string[] = []
      source.events.subscribe((event) => {
        if (/lease|connect/.test(event.type)) events.push('id' in event ? `${event.type} ${event.id}` : event.type)
      })
      const handler = ({ attempt, id }: Delivery<string>) => (attempt === 1 ? NEVER : of(id))
      pipe(source, mergeMap(handler, 2)).subscribe()
      await frames(1)
      await cutOff(queue, { verb: '*', kind: 'fail-request' }, 10_499)
      await frames(40_000)
      expect(events.filter((event) => event.startsWith('lease'))).toEqual(['lease-expired a', 'lease-expired b'])
      expect(events.filter((event) => event.startsWith('re'))).toEqual(['reconnecting', 'reconnected'])
      expect(queue.inspect().stats.ackedTotal).toBe(2)
    }))

  it('when all leases are revoked at once, every signal aborts, and every message comes again', () =>
    marbles(async ({ testQueue }) => {
      const store = revocable(testQueue('').backend)
      const queue = new Queue<number>('revoked', { backend: store.backend, leaseMs: 300 })
      await queue.enqueueAll(Array.from({ length: 20 }, (_, payload) => ({ payload })))
      const all = gate()
      const reasons: unknown[] = []
      let started = 0
      const handler = async ({ signal, deliveryCount }: Delivery<number>) => {
        if (deliveryCount > 1) return
        started += 1
        if (started === 20) all.open()
        await new Promise<void>((resolve) => signal.addEventListener('abort', () => resolve()))
        reasons.push(signal.reason.why)
        throw signal.reason
      }
      const ends = collect(pipe(queue.source({ until: 'idle' }), settling(handler, 20)))
      await all.promise
      await store.revokeAll()
      const outcomes = (await ends).map(({ outcome }) => outcome)
      expect(reasons).toEqual(Array.from({ length: 20 }, () => 'taken'))
      expect(outcomes.filter((outcome) => outcome === 'lost')).toHaveLength(20)
      expect(outcomes.filter((outcome) => outcome === 'acked')).toHaveLength(20)
      await expectStats(queue, { ackedTotal: 20, ready: 0, claimed: 0, dead: 0 })
    }))

  it('a consumer whose claims are all lost gets its credit back and goes on', () =>
    marbles(async ({ testQueue }) => {
      const queue = testQueue('(abcdef)', undefined, { leaseMs: 1_000 })
      const lost = queue.backend.inject({ verb: 'renew', kind: 'drop-request', times: Number.POSITIVE_INFINITY })
      const seen: string[] = []
      queue.source({ credit: 3 }).subscribe(async (delivery) => {
        seen.push(`${delivery.id}${delivery.attempt}`)
        if (delivery.attempt > 1 || seen.length > 3) await delivery.ack()
      })
      await frames(5_000)
      lost.remove()
      await frames(45_000)
      expect(seen.slice(0, 3)).toEqual(['a1', 'b1', 'c1'])
      expect(seen.slice(3).toSorted()).toEqual(['a2', 'b2', 'c2', 'd1', 'e1', 'f1'])
      expect(queue.inspect().stats).toMatchObject({ ready: 0, claimed: 0, ackedTotal: 6 })
    }))
})

it('confirms an ack after an outage that ends shortly before its 5 s, however the pauses of its tries fall', () =>
  onFakeClock(async () => {
    const { queue, backend } = memoryQueue()
    for (let round = 0; round < 20; round++) {
      await queue.enqueue('a')
      const delivery = await queue.receive()
      const outage = backend.inject({ verb: 'settle', kind: 'fail-request', times: Number.POSITIVE_INFINITY })
      void pass(4_400).then(() => outage.remove())
      expect(await delivery.ack()).toBe('settled')
    }
  }))
