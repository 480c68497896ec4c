/** Each way in which a message can end, on each store. No message that a handler has tried ends unheard, or without its last error. */
import { type Delivery, type Failure, NonRetryableError, Outage, Queue } from 'millrace'
import { dashboard } from 'millrace/http'
import { memoryBackend } from 'millrace/memory'
import { Schedules } from 'millrace/workflow'
import { describe, expect, it, vi } from 'vitest'
import { NEXT_SLOT_HEADER } from '../../../src/contract/reserved/names.ts'
import { millrace } from '../../support/cli/in-process.ts'
import { served } from '../../support/http/client.ts'
import { upTo } from '../../support/pipelines.ts'
import { startStores } from '../../support/releases/stores/stores.ts'
import { until } from '../../support/wait.ts'

const stores = await startStores({ withPostgres: true })
const HOUR_MS = 3_600_000
const TTL_MS = 1_000
/** The last wait then leaves the worker a second. With less time, the store may expire the message first. */
const TTL_WITH_LAST_CALL_MS = 2_000
const throwing = (error: Error) => () => Promise.reject(error)
const down = throwing(new Outage('503'))

/** Claims the message as a worker with or without a route would, and lets `end` settle it. Without `end`, that worker dies. */
async function claimElsewhere({ backend, isRouted }, end?: object): Promise<void> {
  const driver = backend.open('jobs', { async close() {} })
  const session = crypto.randomUUID()
  const token = (seq: number) => ({ session, seq, floor: seq })
  const request = { max: 1, leaseMs: end ? HOUR_MS : 1, take: false, consumer: 'other', makesDeadLetters: isRouted }
  const [claim] = (await driver.claim({ ...request, token: token(1) })).claims
  if (end) await driver.settle([{ ...end, id: claim.id, token: claim.token }], token(2))
  await driver.close()
}

const isUnclaimed = (jobs: Queue) => until('the lease ends', async () => (await jobs.get('a'))?.state !== 'claimed')

/** The message waits for a call that is due in time, but finds no worker. */
async function stall(world, ttlMs = TTL_MS): Promise<void> {
  const { jobs, isRouted } = world
  const outage = { ms: 0, calls: 0, error: 'Outage: 503', ...(isRouted && { awaitsWorker: true }) }
  await jobs.enqueue('tea', { id: 'a', ttlMs })
  await claimElsewhere(world, { kind: 'requeue', delayMs: 1, countAttempt: false, isWait: true, outage })
  await jobs.enqueue('a clock', { id: 'b', ttlMs: ttlMs + 50 })
  await until('the time to live is over', async () => (await jobs.outcome('b', { timeoutMs: 0 })).state !== 'pending')
  await jobs.deadLetters.purge('b')
}

const failAtOnce = { kind: 'requeue', delayMs: 0, countAttempt: true, reason: 'Error: jammed' }

/**
 * `before` leaves the message as another worker has left it, and the worker then runs `work`. Without `work`, it must make no call.
 * `byStore`: without a route, no worker is there to hear of the end.
 */
const LETTERS = {
  'its last attempt fails': {
    options: { maxDeliveries: 2 },
    work: throwing(new Error('jammed')),
    reason: 'Error: jammed',
    attempts: 2,
  },
  'it throws a NonRetryableError': { work: throwing(new NonRetryableError('no')), reason: 'NonRetryableError: no' },
  'its retry would miss its deadline': {
    entry: { headers: { [NEXT_SLOT_HEADER]: '1' } },
    work: throwing(new Error('jammed')),
    reason: 'Error: jammed',
    attempts: 5,
  },
  'its retry has waited past its deadline': {
    async before(world) {
      await world.jobs.enqueue('tea', { id: 'a', headers: { [NEXT_SLOT_HEADER]: '1' } })
      for (const _ of upTo(5)) await claimElsewhere(world, failAtOnce)
    },
    reason: 'Error: jammed',
    attempts: 5,
  },
  'an outage outlasts maxMs': {
    options: { maxDeliveries: 1 },
    worker: { outlastOutages: { maxMs: 1 } },
    work: down,
    reason: 'Outage: 503',
  },
  'an outage outlasts its ttlMs': {
    entry: { ttlMs: TTL_WITH_LAST_CALL_MS },
    work: down,
    reason: 'it expired in an outage: Outage: 503',
    freesId: true,
  },
  "an outage outlasts its ttlMs under 'dead-letter'": {
    options: { whenExpired: 'dead-letter' },
    entry: { ttlMs: TTL_WITH_LAST_CALL_MS },
    work: down,
    reason: 'its time to live ran out in an outage: Outage: 503',
  },
  'its ttlMs ends in an outage while no worker is free': {
    before: stall,
    reason: 'it expired in an outage: Outage: 503',
    freesId: true,
    byStore: true,
  },
  "it fails in the worker's last attempt": {
    worker: { retry: { attempts: 2, delayMs: 0 } },
    work: throwing(new Error('jammed')),
    reason: 'Error: jammed',
    attempts: 2,
  },
  "a worker dies in the worker's last attempt": {
    worker: { retry: { attempts: () => 1 } },
    async before(world) {
      await world.jobs.enqueue('tea', { id: 'a' })
      await claimElsewhere(world).then(() => isUnclaimed(world.jobs))
    },
    reason: 'the lease ended on attempt 1 of 5',
  },
  'an outage outlasts its forMs': { worker: { retry: { forMs: 1 } }, work: down, reason: 'Outage: 503' },
  'its retry has waited past its forMs': {
    worker: { retry: { forMs: 0 } },
    async before(world) {
      await world.jobs.enqueue('tea', { id: 'a' })
      await claimElsewhere(world, { ...failAtOnce, retryMark: { since: 0, delivery: 1, after: 'failure' } })
    },
    reason: 'Error: jammed',
  },
  'its worker dies in the last attempt': {
    options: { maxDeliveries: 1 },
    async before(world) {
      await world.jobs.enqueue('tea', { id: 'a' })
      await claimElsewhere(world).then(() => isUnclaimed(world.jobs))
    },
    reason: 'the lease ended on attempt 1 of 1',
    byStore: true,
  },
}

const NO_LETTERS = {
  'no handler has tried it within its ttlMs': {
    async before({ jobs }) {
      await jobs.enqueue('tea', { id: 'a', ttlMs: 1 })
      await until('it expires', async () => (await jobs.stats()).expiredTotal === 1)
    },
  },
  "an outage outlasts its ttlMs under a named 'drop'": {
    options: { whenExpired: 'drop' },
    entry: { ttlMs: TTL_MS },
    work: down,
  },
}

describe.each(['memory', 'sqlite', 'redis', 'postgres', 'etcd'] as const)('on %s', (kind) => {
  function open(options = {}, route?: 'here' | 'elsewhere') {
    const store = kind === 'memory' ? undefined : stores.empty(kind)
    const backend = store?.backend() ?? memoryBackend()
    const jobs = new Queue<string>('jobs', { backend, onWarning() {}, ...options })
    const letters = new Queue('letters', { backend: route === 'elsewhere' ? memoryBackend() : backend })
    return { backend, jobs, letters, isRouted: route !== undefined, url: store?.url }
  }

  async function play(way, route?: 'here' | 'elsewhere') {
    const world = open(way.options, route)
    const { jobs, letters } = world
    const [failures, calls, stop] = [[] as Failure[], [] as number[], new AbortController()]
    const work = (delivery: Delivery<string>) => calls.push(delivery.attempt) && way.work?.()
    await (way.before?.(world) ?? jobs.enqueue('tea', { id: 'a', ...way.entry }))
    const working = jobs.runWorker(work, {
      retry: { baseMs: 0 },
      ...way.worker,
      ...(route && { deadLetter: { to: letters, all: true } }),
      onFailure: (failure) => failures.push(failure),
      handleSignals: false,
      signal: stop.signal,
    })
    await until('the message ends', async () => {
      const { ready, delayed, claimed } = await jobs.stats()
      return ready + delayed + claimed === 0
    })
    stop.abort()
    await working
    expect(calls.length > 0).toBe('work' in way)
    return { ...world, failures }
  }

  const repeat = async (jobs: Queue<string>) => (await jobs.enqueue('tea', { id: 'a' })).status

  describe.each(Object.entries(LETTERS))('if %s', (_, way) => {
    const { reason, attempts = 1, freesId, byStore } = way as Record<string, never>

    it('the dead letter has its last error', async () => {
      const { jobs, failures } = await play(way)
      expect(await jobs.get('a')).toMatchObject({ state: 'dead', reason, attempts })
      expect(failures.at(-1)?.next).toBe(byStore ? undefined : 'dead-letter')
      expect(await repeat(jobs)).toBe(freesId ? 'enqueued' : 'duplicate')
    })

    it.each(['here', 'elsewhere'] as const)(
      'the queue for all dead letters gets it, on a backend %s',
      async (route) => {
        const { jobs, letters, failures } = await play(way, route)
        const headers = { 'millrace-id': 'a', 'millrace-reason': reason, 'millrace-attempts': String(attempts) }
        expect(await Array.fromAsync(letters.peek())).toMatchObject([{ payload: 'tea', headers }])
        expect(failures.at(-1)).toMatchObject({ next: 'dead-letter', attempt: attempts, payload: 'tea' })
        expect((await jobs.stats()).dead).toBe(0)
        expect(await repeat(jobs)).toBe(freesId ? 'enqueued' : 'duplicate')
      },
    )
  })

  it.each(Object.entries(NO_LETTERS))('if %s, it leaves no dead letter', async (_, way) => {
    const { jobs, letters } = await play(way, 'here')
    expect(await jobs.stats()).toMatchObject({ dead: 0, expiredTotal: 1 })
    expect(await Array.fromAsync(letters.peek())).toEqual([])
  })

  it.runIf(kind === 'memory' || kind === 'redis')('an outage leaves no dead letter of an ephemeral queue', async () => {
    const { jobs, letters } = await play(
      { options: { ephemeral: { idleMs: HOUR_MS } }, entry: { ttlMs: TTL_MS }, work: down },
      'here',
    )
    expect([(await jobs.stats()).expiredTotal, (await letters.stats()).ready]).toEqual([1, 0])
  })

  it('a request that times out leaves no dead letter', async () => {
    const { jobs } = open({ ttlMs: 1 })
    await expect(jobs.request('tea', { timeoutMs: 50 })).rejects.toThrow()
    expect((await jobs.stats()).dead).toBe(0)
  })

  it('the store makes the dead letter if the worker that should make it dies too', async () => {
    const world = open({ maxDeliveries: 1 }, 'here')
    await world.jobs.enqueue('tea', { id: 'a' })
    for (const _ of upTo(2)) await claimElsewhere(world).then(() => isUnclaimed(world.jobs))
    expect(await world.jobs.get('a')).toMatchObject({ state: 'dead' })
  })

  it('no HTTP client gets a message whose ttlMs has ended in an outage', async () => {
    const world = open({}, 'here')
    await stall(world)
    const { call } = await served(world.jobs)
    expect((await call('receive', { timeoutMs: 100 })).status).toBe(204)
    await until('the server has made the dead letter', async () => (await world.jobs.stats()).dead === 1)
    expect(await world.jobs.get('a')).toMatchObject({ reason: 'it expired in an outage: Outage: 503' })
  })

  it('the last wait of an HTTP worker shrinks to fit the deadline', async () => {
    const world = open()
    const nextSlotAt = Date.now() + HOUR_MS
    await world.jobs.enqueue('tea', { id: 'a', headers: { [NEXT_SLOT_HEADER]: String(nextSlotAt) } })
    // The backoff after attempt 14 is about two hours.
    for (const _ of upTo(13)) await claimElsewhere(world, failAtOnce)
    const { call, receive } = await served(world.jobs)
    expect((await call('fail', { token: (await receive()).token })).body).toEqual({ state: 'delayed' })
    expect((await world.jobs.get('a'))?.dueAt).toBeLessThan(nextSlotAt)
  })

  it.each([
    ['no deadline', {}, false],
    ["a deadline under overlap: 'skip'", { overlap: 'skip' }, true],
  ] as const)("a slot under missed: 'all' has %s", async (_, policy, hasDeadline) => {
    const { backend, jobs } = open()
    const [schedules, stop] = [new Schedules('shop', { backend }), new AbortController()]
    await schedules.set('bill', jobs, 'tea', { everyMs: 1_000, missed: 'all', ...policy })
    const sending = schedules.runWorker({ signal: stop.signal, handleSignals: false })
    await until('a slot is sent', async () => (await jobs.stats()).ready > 0).finally(() => stop.abort())
    await sending
    const [{ headers }] = await Array.fromAsync(jobs.peek())
    const leftMs = Number(headers[NEXT_SLOT_HEADER]) - Number(headers['millrace-slot'])
    if (hasDeadline) expect(leftMs).toBe(1_000)
    else expect(leftMs).toBeGreaterThan(48 * HOUR_MS)
  })

  it('a message that returns from an outage again and again takes its room under dropOldest once', async () => {
    const world = open({ limits: { maxLength: 2, whenFull: 'dropOldest' } })
    const { jobs } = world
    const wait = { kind: 'requeue', countAttempt: false, isWait: true, outage: { ms: 0, calls: 1 } }
    await jobs.enqueue('bad', { id: 'a' })
    for (const delayMs of [1, 1, HOUR_MS]) {
      await until('it is due', async () => (await jobs.stats()).ready === 1)
      await claimElsewhere(world, { ...wait, delayMs })
    }
    await jobs.enqueue('good')
    expect(await jobs.stats()).toMatchObject({ ready: 1, delayed: 1, droppedTotal: 0 })
    await jobs.enqueue('newer')
    expect(await jobs.stats()).toMatchObject({ ready: 1, delayed: 1, droppedTotal: 1 })
  })

  it('the dashboard shows the last error of a message that has expired in an outage', async () => {
    const world = open()
    await stall(world)
    await using ops = dashboard({ backend: world.backend, authorize: () => true })
    const response = await ops.fetch(new Request('http://localhost/queues/jobs/dead-groups'))
    expect(await response.text()).toContain('it expired in an outage: Outage: ')
  })

  it.skipIf(kind === 'memory')('the CLI shows the last error of a message that has expired in an outage', async () => {
    const world = open()
    await stall(world)
    vi.stubEnv('MILLRACE_URL', world.url)
    for (const words of [
      ['dead', 'jobs'],
      ['why', 'jobs', 'a'],
    ])
      expect((await millrace(...words)).out).toContain('it expired in an outage: Outage: 503')
  })

  it.skipIf(kind === 'memory' || kind === 'etcd')("a copy keeps a named 'drop'", async () => {
    const { backend, jobs } = open({ whenExpired: 'drop' })
    await jobs.enqueue('tea', { ttlMs: HOUR_MS })
    const driver = backend.open('jobs', { async close() {} })
    const { items } = await driver.exportMessages({ state: 'ready', limit: 1 }).finally(() => driver.close())
    expect(items).toMatchObject([{ whenExpired: 'always-drop' }])
  })
})
