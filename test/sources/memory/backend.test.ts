import { describe, expect, it } from 'vitest'
import type { Hint, QueueDriver } from '../../../src/contract/driver/driver.ts'
import { ClosedError, InvalidOptionError } from '../../../src/contract/errors/errors.ts'
import { memoryBackend } from '../../../src/sources/memory/index.ts'
import { onFakeClock, pass } from '../../support/fake-clock.ts'
import { LIMITS, message, Rig } from '../../support/sources/memory/harness.ts'

const READY: Hint = { kind: 'ready' }

describe('memoryBackend', () => {
  it.each([
    [{ sheduler: undefined }, 'there is no option memoryBackend.sheduler (undefined). The options are scheduler'],
    [{ scheduler: 5 }, 'memoryBackend.scheduler must be an RxJS scheduler, not 5'],
    [{ scheduler: { now: 1 } }, 'memoryBackend.scheduler must be an RxJS scheduler'],
    [null, 'memoryBackend must be an object'],
    ['x', 'memoryBackend must be an object'],
  ])('refuses %j', (options, message) => {
    expect(() => memoryBackend(options as never)).toThrow(InvalidOptionError)
    expect(() => memoryBackend(options as never)).toThrow(message)
  })

  it('exposes its scheduler, if it has one', async () => {
    const rig = new Rig()
    expect(rig.backend.scheduler).toBe(rig.clock.scheduler)
    expect('scheduler' in memoryBackend()).toBe(false)
  })

  it('uses the time of the system without a scheduler', () =>
    onFakeClock(async () => {
      const driver = memoryBackend().open('q', { close: () => Promise.resolve() })
      await pass(1_000)
      await driver.enqueue([message('a')], { session: 's', seq: 1, floor: 1 })
      expect((await driver.list('ready', { limit: 1 })).items[0]?.enqueuedAt).toBe(Date.now())
    }))

  it('shares a queue between drivers of the same name, and of no other', async () => {
    const rig = new Rig()
    const same = new Rig({ beside: rig })
    const other = new Rig({ beside: rig, queue: 'other' })
    await rig.put('a')
    expect(await other.claim()).toEqual([])
    expect((await same.one()).id).toBe('a')
  })

  it('keeps messages and claims while no driver is open', async () => {
    const rig = new Rig()
    await rig.put('a', 'b')
    const claim = await rig.one()
    await rig.driver.close()
    await rig.driver.close()
    const next = new Rig({ beside: rig })
    expect(await next.stats()).toMatchObject({ ready: 1, claimed: 1 })
    expect(await next.ack(claim)).toBe('acked')
  })

  it('closes all owners while their queues still answer, and then drops everything', async () => {
    const rig = new Rig()
    await rig.put('a')
    const claim = await rig.one()
    const seen: string[] = []
    const owned: QueueDriver = rig.backend.open('q', {
      close: async () => {
        const release = { kind: 'release', id: 'a', token: claim.token, delivered: false } as const
        for (const { state } of await owned.settle([release], rig.token())) seen.push(state)
        await owned.close()
      },
    })
    rig.backend.open('x', {
      close: () => {
        throw new Error('fails to close')
      },
    })
    await rig.backend.close()
    await rig.backend.close()
    expect(seen).toEqual(['ready'])
    await expect(rig.stats()).rejects.toThrow(ClosedError)
  })

  it('refuses every verb after the driver or the backend has closed', async () => {
    const rig = new Rig()
    const late = () => rig.backend.open('q', { close: () => Promise.resolve() })
    const verbs: ((driver: QueueDriver) => Promise<unknown>)[] = [
      (driver) => driver.settings({}),
      (driver) => driver.configure({}),
      (driver) => driver.enqueue([message('a')], rig.token()),
      (driver) => driver.claim({ token: rig.token(), max: 1, leaseMs: 1, take: false, consumer: '' }),
      (driver) => driver.settle([], rig.token()),
      (driver) => driver.renew([]),
      (driver) => driver.sweep(1),
      (driver) => driver.stats(),
      (driver) => driver.list('ready', { limit: 1 }),
      (driver) => driver.deadLetters({ limit: 1 }),
      (driver) => driver.requeueDead([], rig.token()),
      (driver) => driver.purgeDead([], rig.token()),
      (driver) => driver.purge(['ready'], 1, rig.token()),
      (driver) => driver.pause(),
      (driver) => driver.resume(),
      (driver) => driver.cancel('a', rig.token()),
      (driver) => driver.outcome('a', true),
      async (driver) => {
        let error: unknown
        driver.arrivals().subscribe({ error: (reason) => (error = reason) })
        if (error !== undefined) throw error
      },
    ]
    for (const verb of verbs) await verb(rig.driver)
    await rig.driver.close()
    for (const verb of verbs) await expect(verb(rig.driver)).rejects.toThrow(ClosedError)
    await rig.backend.close()
    for (const verb of verbs) await expect(verb(late())).rejects.toThrow(ClosedError)
  })
})

const due = (inMs: number): Hint => ({ kind: 'due', inMs })

describe('hints', () => {
  it('come during the call, to all drivers of the queue', async () => {
    const rig = new Rig()
    const hints = new Rig({ beside: rig }).hints()
    const expectHints = async (expected: readonly Hint[], act: () => Promise<unknown>) => {
      hints.length = 0
      const answer = act()
      expect(hints).toEqual(expected)
      await answer
    }
    await expectHints([READY], () => rig.put('a', 'b', 'c', 'd'))
    await expectHints([], () => rig.put('a'))
    await expectHints([due(500)], () => rig.put({ id: 'late', delayMs: 500 }))
    const claims = await rig.claim(4)
    await expectHints([], () => rig.ack(claims[0] as never))
    await expectHints([READY], () => rig.release(claims[1] as never))
    await expectHints([due(5)], () => rig.requeue(claims[2] as never, { delayMs: 5 }))
    await expectHints([], () => rig.deadLetter(claims[3] as never))
    await expectHints([READY], () => rig.driver.requeueDead(['d'], rig.token()))
    await expectHints([], () => rig.driver.pause())
    await expectHints([READY], () => rig.driver.resume())
    await expectHints([READY], () => rig.configure({ maxDeliveries: 3 }))
    const { id, token } = await rig.one()
    await expectHints([], () => rig.driver.renew([{ id, token, leaseMs: 9_000 }]))
    await expectHints([due(100)], () => rig.driver.renew([{ id, token, leaseMs: 100 }]))
    await expectHints([{ kind: 'cancel', id }], () => rig.driver.cancel(id, rig.token()))
  })

  it('come to the other queue when a message is forwarded to it', async () => {
    const from = new Rig({ queue: 'from' })
    const hints = new Rig({ queue: 'to', beside: from }).hints()
    await from.put('a')
    await from.ack(await from.one(), { carry: [{ queue: 'to', message: message('b') }] })
    expect(hints).toEqual([READY])
  })

  it.each(['ack', 'deadLetter', 'cancel', 'expire', 'purge', 'drop', 'end of a lease'] as const)(
    'report a watched outcome: %s',
    async (how) => {
      const rig = new Rig()
      await rig.put({ id: 'a', ttlMs: 500 }, 'unwatched')
      const hints = rig.hints()
      expect(await rig.outcome('a', true)).toEqual({ state: 'pending' })
      await rig.outcome('unwatched')
      if (how === 'ack' || how === 'deadLetter') for (const claim of await rig.claim(2)) await rig[how](claim)
      if (how === 'cancel') await rig.driver.cancel('a', rig.token())
      if (how === 'purge') await rig.driver.purge(['ready'], 10, rig.token())
      if (how === 'drop') {
        await rig.configure({ limits: { ...LIMITS, maxLength: 2, whenFull: 'dropOldest' } })
        await rig.put('b')
      }
      if (how === 'end of a lease') await rig.claim(2, { take: true })
      rig.pass(1_000)
      await rig.driver.sweep(10)
      expect(hints.filter((hint) => hint.kind === 'outcome')).toEqual([{ kind: 'outcome', id: 'a' }])
    },
  )

  it('do not follow for an id whose outcome was already there', async () => {
    const rig = new Rig()
    await rig.configure({ retention: { outcomesMs: 1_000, maxOutcomes: 0 } })
    expect(await rig.outcome('a', true)).toEqual({ state: 'unknown' })
    const hints = rig.hints()
    await rig.put('a')
    await rig.drain()
    expect(hints).toEqual([READY])
  })

  it('come after the step, so that a subscriber may use the queue at once', async () => {
    const rig = new Rig()
    const claimed: string[] = []
    const works: Promise<void>[] = []
    const work = async () => {
      for (const claim of await rig.claim(10)) {
        claimed.push(claim.id)
        if (claim.attempt === 1) await rig.requeue(claim)
        else await rig.ack(claim)
      }
    }
    rig.driver.arrivals().subscribe(() => works.push(work()))
    expect(await rig.put('a', 'b')).toEqual(['enqueued', 'enqueued'])
    // A requeue adds work while this loop runs.
    for (const each of works) await each
    expect(claimed.toSorted()).toEqual(['a', 'a', 'b', 'b'])
    expect(await rig.stats()).toMatchObject({ ready: 0, claimed: 0, ackedTotal: 2 })
  })

  it('end when the driver closes', async () => {
    const rig = new Rig()
    let completed = false
    rig.driver.arrivals().subscribe({ complete: () => (completed = true) })
    await rig.driver.close()
    expect(completed).toBe(true)
  })
})

describe('calls', () => {
  it('take effect in order, without a pause between them', async () => {
    const rig = new Rig()
    const answers = [rig.put('a', 'b'), rig.claim(1), rig.driver.cancel('b', rig.token()), rig.claim(1), rig.put('c')]
    const stats = rig.stats()
    expect(await stats).toMatchObject({ ready: 1, claimed: 1, cancelledTotal: 1 })
    expect(await Promise.all(answers)).toMatchObject([
      ['enqueued', 'enqueued'],
      [{ id: 'a' }],
      'cancelled',
      [],
      ['enqueued'],
    ])
  })
})

it('keeps an outcome of the millisecond in which the retention has grown, and forgets the earlier ones', async () => {
  const rig = new Rig()
  await rig.driver.configure({ retention: { outcomesMs: 0, maxOutcomes: 10 } })
  await rig.put('early', 'late')
  await rig.ack(await rig.one())
  await rig.driver.configure({ retention: { outcomesMs: 1_000, maxOutcomes: 10 } })
  await rig.ack(await rig.one())
  expect((await rig.driver.outcome('early', false)).state).toBe('unknown')
  expect((await rig.driver.outcome('late', false)).state).toBe('done')
})
