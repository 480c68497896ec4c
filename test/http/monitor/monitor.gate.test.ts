import { BackendError, BackendUnavailableError, ClosedError } from 'millrace'
import { describe, expect, it } from 'vitest'
import { HOUR_MS, MINUTE_MS, watchMemory } from '../../support/http/monitor/rig.ts'
import { tick } from '../../support/wait.ts'

describe('the overview', () => {
  it('has each queue with its counts, and groups with the names of their topics', async () => {
    const { monitor, make, scheduler } = watchMemory()
    await (await make('orders')).add(3)
    for (const name of ['@topic/a%2Fb', '@topic/a%2Fb/c/d', '@schedules/shop', '@workflow/order']) await make(name)
    expect(await monitor.overview()).toMatchObject({
      store: 'memory',
      at: scheduler.now(),
      queues: [
        { name: '@topic/a%2Fb/c/d', topic: 'a/b', group: 'c/d', isDiagnosed: true },
        { name: 'orders', stats: { ready: 3 }, findings: [], isDiagnosed: false, arrivals: [], finishes: [] },
      ],
      workflows: [{ name: 'order', findings: [] }],
    })
  })

  it('has rates and findings from the second sample on', async () => {
    const { make, summaryOf, pass } = watchMemory()
    const [busy, left] = [await make('busy'), await make('left')]
    await left.add(1)
    await summaryOf('busy')
    await busy.add(10)
    await busy.finish(4)
    pass(2_000)
    expect(await summaryOf('busy')).toMatchObject({ arrivals: [5], finishes: [2], isDiagnosed: true })
    expect((await summaryOf('left')).findings).toMatchObject([{ code: 'no-consumer' }])
  })

  it('shows a new queue within six seconds, and lets go of one that is gone', async () => {
    const { make, names, pass, open } = watchMemory()
    await make('brief', { ephemeral: { idleMs: 4_000 } })
    const seen: string[][] = []
    for (let poll = 0; poll < 4; poll += 1) {
      seen.push(await names())
      await make('new')
      pass(2_000)
    }
    expect(seen).toEqual([['brief'], ['brief'], ['brief'], ['new']])
    await tick()
    expect([...open]).toEqual(['', 'new'])
  })

  it('never shows zeros for a queue that the store has deleted', async () => {
    const { make, names, pass } = watchMemory()
    await (await make('brief', { ephemeral: { idleMs: 1_000 } })).add(1)
    expect(await names()).toEqual(['brief'])
    pass(2_000)
    expect(await names()).toEqual([])
  })

  it('gives no rate across totals that have begun again', async () => {
    const { make, summaryOf, pass } = watchMemory()
    const settings = { ephemeral: { idleMs: 1_000 } }
    await (await make('q', settings)).add(10)
    await summaryOf('q')
    pass(2_000)
    await (await make('q', settings)).add(1)
    expect(await summaryOf('q')).toMatchObject({ stats: { enqueuedTotal: 1 }, arrivals: [], isDiagnosed: false })
  })

  it('counts all messages whose delay or lease has ended while no worker ran', async () => {
    const { make, summaryOf, pass } = watchMemory()
    const worker = await make('q')
    await worker.add(1_500)
    await worker.claim(1_500)
    await worker.add(2_500, { delayMs: 1_000 })
    await worker.add(2_500, { ttlMs: 1_000 })
    pass(MINUTE_MS)
    expect((await summaryOf('q')).stats).toMatchObject({ ready: 4_000, delayed: 0, claimed: 0, expiredTotal: 2_500 })
  })

  it('shows a change at once after invalidate, and reads only that queue', async () => {
    const { make, monitor, codesOf, countOf, names } = watchMemory()
    const [worker] = [await make('a'), await make('b')]
    await monitor.overview()
    await worker.driver.pause()
    monitor.invalidate('a')
    expect([await codesOf('a'), countOf('stats')]).toEqual([['paused'], 3])
    await make('c')
    monitor.invalidate('c')
    expect(await names()).toEqual(['a', 'b', 'c'])
  })

  it('shows a change that was made during a poll', async () => {
    const { make, monitor, backend, codesOf } = watchMemory()
    const worker = await make('q')
    const stats = backend.inject({ verb: 'stats', kind: 'hold-reply' })
    const poll = monitor.overview()
    await stats.reached
    await worker.driver.pause()
    monitor.invalidate('q')
    const codes = codesOf('q')
    stats.release()
    await poll
    expect(await codes).toEqual(['paused'])
  })
})

describe('the load on the store', () => {
  async function loadOf(tabs: number) {
    const { monitor, make, backend, lists, pass } = watchMemory()
    await (await make('q')).add(1)
    for (let step = 0; step < 300; step += 1) {
      if (step % 10 < tabs) await Promise.all([monitor.overview(), monitor.overview()])
      pass(199)
    }
    const load: Record<string, number> = { queues: lists.count }
    for (const verb of backend.calls) load[verb] = (load[verb] ?? 0) + 1
    return load
  }

  it('is the same for ten tabs that poll out of phase as for one', async () => {
    expect(await loadOf(0)).toEqual({ queues: 0 })
    // Each search for the mark of an unfinished copy closes a driver.
    expect(await loadOf(1)).toEqual({ queues: 10, stats: 30, settings: 3, list: 3, close: 5 })
    // The last of ten tabs asks 1.8 s later than the first, and so begins one more poll before the minute is over.
    expect(await loadOf(10)).toEqual({ queues: 11, stats: 31, settings: 3, list: 3, close: 6 })
  })

  it('leaves no timer after a request, and no driver after a close', async () => {
    const { monitor, make, scheduler, open } = watchMemory()
    await make('q')
    await monitor.history('q')
    expect(scheduler.actions).toEqual([])
    await monitor.close()
    expect(open.size).toBe(0)
    await expect(monitor.overview()).rejects.toThrow(ClosedError)
  })

  it('has the details of a quiet queue twice a minute, and the list ten times', async () => {
    const { monitor, make, countOf, lists, pass } = watchMemory()
    await (await make('q')).add(1, { delayMs: HOUR_MS })
    for (let poll = 0; poll < 30; poll += 1) {
      await monitor.overview()
      pass(2_000)
    }
    expect([countOf('stats'), countOf('settings'), countOf('list'), lists.count]).toEqual([30, 2, 2, 10])
  })

  it('does not call a message stuck that has ended since the details were read', async () => {
    const { make, codesOf, pass } = watchMemory()
    const worker = await make('q')
    await worker.add(200)
    const slow = await worker.hold(1)
    const work = async (polls: number) => {
      let codes: string[] = []
      for (let poll = 0; poll < polls; poll += 1) {
        await worker.finish(5)
        pass(2_000)
        codes = await codesOf('q')
      }
      return codes
    }
    expect(await work(7)).not.toContain('stuck')
    await worker.ack(slow)
    const hung = await worker.hold(1)
    expect(await work(1)).not.toContain('stuck')
    expect(await work(7)).toContain('stuck')
    await worker.ack(hung)
    expect(await work(1)).not.toContain('stuck')
  })

  it('answers with the counts of all queues when their details take long, and goes on in the next polls', async () => {
    const { monitor, make, backend, pass, awaiting } = watchMemory()
    for (let index = 0; index < 170; index += 1) await (await make(`q${index}`)).driver.pause()
    const countAfterSlowPoll = async (read: () => Promise<unknown>) => {
      const settings = backend.inject({ verb: 'settings', kind: 'hold-reply', times: 50 })
      const poll = read()
      await settings.reached
      pass(300)
      settings.release()
      await awaiting(poll)
      const { queues } = await monitor.overview()
      pass(2_000)
      expect(queues.filter((queue) => 'stats' in queue && queue.stats.paused)).toHaveLength(170)
      return queues.filter((queue) => 'stats' in queue && queue.isDiagnosed && queue.findings.length === 1).length
    }
    expect(await countAfterSlowPoll(() => monitor.overview())).toBe(50)
    expect(await countAfterSlowPoll(() => monitor.overview())).toBe(100)
    expect(await countAfterSlowPoll(() => monitor.scrape())).toBe(170)
  })

  it('shows a new dead letter in the next poll', async () => {
    const { make, codesOf, pass } = watchMemory()
    const worker = await make('q')
    await codesOf('q')
    await worker.add(1)
    await worker.kill('Error: no')
    pass(2_000)
    expect(await codesOf('q')).toEqual(['failing'])
  })
})

describe('failures', () => {
  it.each(['fail-request', 'drop-request'] as const)(
    'rejects while the store is down, and recovers: %s',
    async (kind) => {
      const { monitor, make, backend, pass, awaiting, scheduler, countOf } = watchMemory()
      for (let index = 0; index < 200; index += 1) await make(`q${index}`)
      await monitor.overview()
      pass(2_000)
      const outage = backend.inject({ verb: '*', kind, times: Infinity })
      const beganAt = scheduler.now()
      await expect(awaiting(monitor.overview())).rejects.toThrow(BackendUnavailableError)
      expect(scheduler.now() - beganAt).toBeLessThanOrEqual(3_100)
      const calls = countOf('stats')
      await expect(monitor.history('q0')).rejects.toThrow(BackendUnavailableError)
      expect(countOf('stats')).toBe(calls)
      outage.remove()
      pass(2_000)
      expect((await monitor.overview()).queues.filter((queue) => 'stats' in queue)).toHaveLength(200)
    },
  )

  it('rejects for an empty store that has gone down', async () => {
    const { monitor, backend, pass } = watchMemory()
    expect((await monitor.overview()).queues).toEqual([])
    backend.queues = () => Promise.reject(new BackendUnavailableError('down'))
    pass(2_000)
    await expect(monitor.overview()).rejects.toThrow('down')
  })

  it('goes on with the last names while a list takes long', async () => {
    const { make, names, backend, pass, awaiting, store, scheduler } = watchMemory()
    await make('a')
    backend.queues = () => new Promise((resolve) => scheduler.schedule(() => resolve(store.queues()), 4_000))
    await expect(awaiting(names())).rejects.toThrow(BackendUnavailableError)
    pass(2_000)
    await tick()
    expect(await awaiting(names())).toEqual(['a'])
    pass(MINUTE_MS)
    await tick()
    await make('b')
    pass(MINUTE_MS)
    expect(await awaiting(names())).toEqual(['a'])
    pass(4_000)
    await tick()
    expect(await awaiting(names())).toEqual(['a', 'b'])
  })

  it.each([
    ['fail-request', 'damaged'],
    ['drop-request', 'the store has not answered for 3 s'],
  ] as const)('gives a queue that cannot be read its error, and no old numbers: %s', async (kind, error) => {
    const { monitor, make, backend, pass, awaiting } = watchMemory()
    for (const name of ['a', 'b']) await make(name)
    await monitor.overview()
    pass(2_000)
    backend.inject({ verb: 'stats', kind, error: new BackendError('damaged') })
    const [a, b] = (await awaiting(monitor.overview())).queues
    expect(a).toEqual({ name: 'a', error })
    expect(b).toHaveProperty('stats')
    await expect(monitor.history('a')).rejects.toThrow(error)
    pass(2_000)
    expect((await monitor.overview()).queues[0]).toHaveProperty('stats')
  })

  it.each(['stats', 'settings'] as const)('reads all others although one queue never answers: %s', async (verb) => {
    const { monitor, make, backend, awaiting } = watchMemory()
    for (const name of ['a', 'b', '@workflow/order']) await make(name)
    backend.inject({ verb, kind: 'drop-request' })
    expect(await awaiting(monitor.overview())).toMatchObject({
      queues: [{ error: 'the store has not answered for 3 s' }, { isDiagnosed: true }],
      workflows: [{ findings: [] }],
    })
  })

  it('does not show a workflow that cannot be read as healthy', async () => {
    const { monitor, make, backend, pass } = watchMemory()
    await make('@workflow/order')
    backend.inject({ verb: 'stats', kind: 'fail-request', error: new BackendError('damaged') })
    const findings = async () => (await monitor.overview()).workflows[0]?.findings
    expect(await findings()).toMatchObject([{ severity: 'alarm', sentence: expect.stringContaining('damaged') }])
    pass(2_000)
    expect(await findings()).toEqual([])
  })
})

describe('the history of a queue', () => {
  it('has the settings, and the claims with their present progress', async () => {
    const { monitor, make, pass, scheduler } = watchMemory()
    const worker = await make('q', { maxDeliveries: 7 })
    await worker.add(1, { id: 'a', key: 'k' })
    const { id, token } = await worker.one()
    const claimedAt = scheduler.now()
    await monitor.history('q')
    await worker.driver.renew([{ id, token, leaseMs: 30_000, progress: Buffer.from('0.5') }])
    pass(2_000)
    const { settings, claims } = await monitor.history('q')
    expect(settings.maxDeliveries).toBe(7)
    const progress = { format: 'json', text: '0.5', bytes: 3, isCut: false }
    expect(claims).toEqual([{ id: 'a', key: 'k', attempt: 1, consumer: 'c', claimedAt, progress }])
  })

  it('finds a queue that was made a moment ago, and refuses other names without making a queue', async () => {
    const { monitor, make, store } = watchMemory()
    await make('@workflow/w')
    await make('old')
    await monitor.overview()
    await make('new')
    expect((await monitor.history('new')).stats.ready).toBe(0)
    for (const name of ['none', '@workflow/w'])
      await expect(monitor.history(name)).rejects.toMatchObject({ code: 'ERR_MILLRACE_NOT_FOUND' })
    expect(await store.queues()).toEqual(['@workflow/w', 'new', 'old'])
  })

  it('keeps one hour, with a point for every ten seconds and for each of the last samples', async () => {
    const { monitor, make, pass, scheduler } = watchMemory()
    const worker = await make('q')
    for (let ms = 0; ms < 1.2 * HOUR_MS; ms += 5_000) {
      pass(5_000)
      await worker.add(2)
      await worker.finish(1)
      await monitor.overview()
    }
    const { series, stats } = await monitor.history('q')
    expect(scheduler.now() - (series.at[0] ?? 0)).toBeCloseTo(HOUR_MS, -5)
    expect(series.at).toEqual([...new Set(series.at)].sort())
    expect(new Set(Object.values(series).map(({ length }) => length))).toEqual(new Set([375]))
    expect([new Set(series.arrivals), new Set(series.finishes)]).toEqual([new Set([0.4]), new Set([0.2])])
    expect([series.at.at(-1), series.ready.at(-1)]).toEqual([scheduler.now(), stats.ready])
  })

  it('marks the time without a visitor, and an outage, with null', async () => {
    const { monitor, make, pass, backend } = watchMemory()
    await (await make('q')).add(1)
    const visitAfter = (ms: number) => {
      pass(ms)
      return monitor.history('q')
    }
    await visitAfter(0)
    await visitAfter(MINUTE_MS)
    await visitAfter(10 * MINUTE_MS)
    backend.inject({ verb: 'stats', kind: 'fail-request' })
    await expect(visitAfter(2_000)).rejects.toThrow(BackendUnavailableError)
    await visitAfter(2_000)
    const { series } = await visitAfter(2_000)
    expect(series.ready).toEqual([1, 1, null, 1, null, 1, 1])
    expect(series.arrivals).toEqual([null, 0, null, null, null, null, 0])
    expect((await visitAfter(2 * HOUR_MS)).series.ready).toEqual([1])
  })

  it('counts a delayed message as deferred when it is stored, and as an arrival when it is due', async () => {
    const { monitor, make, pass } = watchMemory()
    const worker = await make('q')
    await monitor.history('q')
    await worker.add(10, { delayMs: 3_000 })
    await worker.add(2)
    pass(2_000)
    await monitor.history('q')
    pass(2_000)
    expect((await monitor.history('q')).series).toMatchObject({ arrivals: [null, 1, 5], deferrals: [null, 5, 0] })
  })

  it('says how many of the finishes are deaths, and takes no purge for one', async () => {
    const { monitor, make, pass } = watchMemory()
    const worker = await make('q')
    await worker.add(3)
    await monitor.history('q')
    await worker.finish(2)
    await worker.kill('no such file')
    pass(2_000)
    await monitor.history('q')
    await worker.driver.purge(['dead'], 10, worker.token())
    pass(2_000)
    expect((await monitor.history('q')).series).toMatchObject({ finishes: [null, 1.5, 0], deaths: [null, 0.5, 0] })
  })

  it('keeps its trend through a burst of changes', async () => {
    const { monitor, make, pass, summaryOf } = watchMemory()
    const worker = await make('q')
    await worker.add(1)
    await summaryOf('q')
    pass(2_000)
    for (let change = 0; change < 50; change += 1) {
      await worker.add(1)
      monitor.invalidate('q')
      await summaryOf('q')
      pass(1)
    }
    expect(await summaryOf('q')).toMatchObject({ isDiagnosed: true, arrivals: [0.5, 24.4] })
  })

  it('takes no rate over the moment between two samples', async () => {
    const { monitor, make, pass, summaryOf } = watchMemory()
    const worker = await make('q')
    const ratesAfter = async (ms: number) => {
      pass(ms)
      monitor.invalidate('q')
      return [(await summaryOf('q')).arrivals, (await monitor.history('q')).series.arrivals]
    }
    await summaryOf('q')
    expect(await ratesAfter(10)).toEqual([[], [null, null]])
    await worker.add(20)
    await ratesAfter(1_990)
    expect(await ratesAfter(10)).toEqual([
      [10, 9.95],
      [null, 10, 9.95],
    ])
  })
})
