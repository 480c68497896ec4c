/**
 * Runs each program on real pg-boss or graphile-worker, and on Millrace with the options that the manual prints.
 * Both must give the same calls, unless that page names the difference.
 */
import { once } from 'node:events'
import { batch, mergeMap, pipe, run, Topic } from 'millrace'
import pg from 'pg'
import { afterAll, describe, expect, it, onTestFinished } from 'vitest'
import { pause } from '../../../support/real-time.ts'
import { startPostgres } from '../../../support/servers/postgres/server.ts'
import { ignoreStalls } from '../../../support/steady-clock.ts'
import { gate, until } from '../../../support/wait.ts'
import { OnMillrace } from '../bullmq/applications.ts'
import {
  differs,
  fail,
  finish,
  playOn,
  printed,
  skipDelays,
  succeed,
  untilState,
  workOff,
} from '../bullmq/comparing.ts'
import { OnGraphile, OnPgBoss } from './applications.ts'
import { addAroundOneJob, crash } from './kit.real-time.ts'

ignoreStalls()
const server = await startPostgres()
afterAll(() => server.stop())

const HOUR_MS = 3_600_000
const AGAIN = { id: 'key', ...printed("ifExists: 'again'") }
const ONE_AT_A_TIME = printed("perKey: { concurrency: 1, whenFailed: 'pass' }")
const hang = () => new Promise(() => {})

/** `defaults` translates the defaults of the other library. */
function besides(Peer, defaults) {
  return (title: string, given, program) =>
    it(title, () => {
      const joined = (part) => ({ ...given[part], millrace: { ...defaults[part], ...given[part]?.millrace } })
      const settings = { ...defaults, ...given, queue: joined('queue'), worker: joined('worker'), countsCrashes: true }
      return playOn([new Peer(server, settings), new OnMillrace(server.url, settings)], program)
    })
}

async function passesDateAsText(app): Promise<void> {
  await app.add('mail', 'm', {}, { at: new Date(0) })
  const seen: unknown[] = []
  await workOff(app, ({ data }) => void seen.push(data.at))
  expect(seen).toEqual(['1970-01-01T00:00:00.000Z'])
}

describe('pg-boss', () => {
  const worker = {
    ...printed('retry: { attempts, delayMs: ms }', { ms: 0 }),
    ...printed('timeoutMs: 900_000, graceMs: 0'),
  }
  const onBoth = besides(OnPgBoss, { worker: { ...worker, ...printed('drainMs: 30_000') } })
  const twoLanes = { peer: { localConcurrency: 2 }, millrace: { concurrency: 2 } }

  onBoth('a job gets three calls before the jobs that wait, and then a dead letter', {}, async (app) => {
    await app.add('mail', 'm')
    await app.add('pdf', 'p')
    await workOff(app, fail)
    expect([app.calls.join(''), app.marked.sort()]).toEqual(['mmmp', ['m', 'p']])
  })

  const hourly = { worker: { millrace: printed('retry: { attempts, delayMs: ms }', { ms: HOUR_MS }) } }
  onBoth('a retryDelay stays the same', hourly, async (app) => {
    await app.add('mail', 'm', { peer: { retryDelay: 3_600 } })
    await Promise.all([workOff(app, fail), skipDelays(app, 'm', 2)])
    expect(app.delays.map((ms) => Math.round(ms / HOUR_MS))).toEqual([1, 1])
  })

  const backoff =
    'retry: { attempts, delayMs: (attempt) => Math.min(maxMs, ms * 2 ** (attempt - 1) * (1 + Math.random())) }'
  const growing = { attempts: { mail: 5 }, worker: { millrace: printed(backoff, { ms: HOUR_MS, maxMs: 8 * HOUR_MS }) } }
  onBoth('a backoff doubles, with jitter, up to its cap', growing, async (app) => {
    const peer = { retryLimit: 4, retryDelay: 3_600, retryBackoff: true, retryDelayMax: 8 * 3_600 }
    await app.add('mail', 'm', { peer })
    await Promise.all([workOff(app, fail), skipDelays(app, 'm', 4)])
    for (const [index, hours] of [1, 2, 4, 8].entries()) {
      expect(app.delays[index] / HOUR_MS).toBeGreaterThanOrEqual(hours)
      expect(app.delays[index] / HOUR_MS).toBeLessThan(Math.min(8, 2 * hours) + 0.05)
    }
  })

  onBoth('an expired job fails while its handler runs', { worker: { millrace: { timeoutMs: 1_000 } } }, async (app) => {
    await app.add('pdf', 'a', { peer: { expireInSeconds: 1 } })
    await app.add('pdf', 'b')
    const end = gate()
    await app.start(({ id }) => id === 'a' && end.promise)
    await untilState(app, 'a', 'dead')
    const state = differs(app, { 'pg-boss': 'ready', Millrace: 'done' })
    await pause(700).then(() => untilState(app, 'b', state))
    end.open()
    await finish(app)
    expect(app).toMatchObject({ calls: ['a', 'b'], marked: ['a'] })
  })

  const shortStop = { stop: { timeout: 1_000 }, worker: { millrace: { drainMs: 1_000 } } }
  onBoth('a stop gives up a job that hangs', shortStop, async (app) => {
    await app.add('pdf', 'p')
    await app.start(hang)
    await until('the job runs', () => app.calls.length === 1)
    await app.stop()
    const state = differs(app, { 'pg-boss': 'dead', Millrace: 'ready' })
    expect(await app.get('p')).toMatchObject({ state })
  })

  onBoth('a crash uses up an attempt', {}, async (app) => {
    await app.add('mail', 'm')
    await crash(app)
    await workOff(app, fail)
    expect(app).toMatchObject({ calls: ['m', 'm', 'm'], marked: ['m'] })
  })

  onBoth('a crash in the last attempt makes a dead letter', {}, async (app) => {
    await app.add('pdf', 'p')
    await crash(app)
    await workOff(app, succeed)
    expect(app).toMatchObject({ calls: ['p'], marked: ['p'] })
  })

  onBoth('a higher priority comes first', {}, async (app) => {
    for (const [id, priority] of Object.entries({ a: 0, b: 5, c: -1, d: 5 }))
      await app.add('mail', id, { peer: { priority }, millrace: { priority: 5 - priority } })
    await workOff(app, succeed)
    expect(app.calls.join('')).toBe('bdac')
  })

  const POLICIES = {
    standard: { calls: 'abc|d' },
    exclusive: { job: { id: 'key', ...printed("ifExists: 'keepOpen'") }, calls: 'a|d' },
    singleton: { job: { key: 'key' }, queue: ONE_AT_A_TIME, calls: 'a|bcd' },
    key_strict_fifo: { job: { key: 'key' }, queue: printed('perKey: { concurrency: 1 }'), calls: 'a|bcd' },
    stately: { job: AGAIN, calls: 'a|bd', ours: 'a|cd' },
    short: { job: AGAIN, calls: 'ab|d', ours: 'a|cd' },
  }
  for (const [policy, { job, queue, calls, ours }] of Object.entries(POLICIES)) {
    const settings = { queue: { peer: { policy }, millrace: queue }, worker: twoLanes }
    onBoth(`one singletonKey four times, under the policy ${policy}`, settings, async (app) => {
      const expected = ours ? differs(app, { 'pg-boss': calls, Millrace: ours }) : calls
      expect(await addAroundOneJob(app, { peer: { singletonKey: 'key' }, millrace: job }, expected)).toBe(expected)
    })
  }

  const strict = { queue: { peer: { policy: 'key_strict_fifo' }, millrace: POLICIES.key_strict_fifo.queue } }
  onBoth('a failed job under the policy key_strict_fifo', strict, async (app) => {
    for (const id of 'ab') await app.add('pdf', id, { peer: { singletonKey: 'key' }, millrace: { key: 'key' } })
    await app.start(({ id }) => id === 'a' && fail())
    await untilState(app, 'a', 'dead')
    await app.add('pdf', 'c', { peer: { singletonKey: 'other' }, millrace: { key: 'other' } })
    await untilState(app, 'c', 'done')
    await app.stop()
    const calls = differs(app, { 'pg-boss': 'ac', Millrace: 'abc' })
    expect(app.calls.join('')).toBe(calls)
  })

  onBoth('a status route finds a job and its result', {}, async (app) => {
    await app.add('mail', 'm')
    expect(await app.get('m')).toEqual({ state: 'ready', attempts: 0 })
    await workOff(app, () => ({ at: new Date(0) }))
    expect(await app.get('m')).toEqual({ state: 'done', attempts: 1, result: { at: '1970-01-01T00:00:00.000Z' } })
  })

  onBoth('a date arrives as a string', {}, passesDateAsText)

  onBoth('a job without data has null', {}, async ({ boss, jobs, name }) => {
    await (boss ? boss.send(name) : jobs.enqueue(null))
    expect(boss ? (await boss.fetch(name))[0].data : await jobs.take()).toBe(null)
  })

  onBoth('a batch has up to batchSize jobs', {}, async (app) => {
    for (const id of 'abc') await app.add('mail', id)
    const sizes: number[] = []
    const handle = async (list) => void sizes.push(list.length)
    if (app.boss) await app.boss.work(app.name, { batchSize: 2, pollingIntervalSeconds: 0.5 }, handle)
    else await run(pipe(app.jobs.source({ until: 'empty' }), batch({ size: 2, withinMs: 2_000 }), mergeMap(handle, 1)))
    await until('no job is open', async () => (await app.countOpen()) === 0)
    expect(sizes).toEqual([2, 1])
  })

  onBoth('a subscriber gets the events after its subscription', {}, async ({ boss, backend, name }) => {
    const topic = backend && new Topic('news', { backend, onWarning: () => {} })
    const publish = (data) => (boss ? boss.publish('news', data) : topic.publish(data))
    await publish({ number: 1 })
    const group = await (boss ? boss.subscribe('news', name) : topic.group(name))
    await publish({ number: 2 })
    expect(boss ? (await boss.fetch(name))[0].data : await group.take()).toEqual({ number: 2 })
  })

  onBoth('a job of a transaction runs only after a commit', {}, async (app) => {
    const client = new pg.Client(server.url)
    await client.connect()
    onTestFinished(() => client.end())
    const db = { executeSql: (text, values) => client.query(text, values) }
    for (const row of ['ROLLBACK', 'COMMIT']) {
      await client.query('BEGIN')
      const job = { kind: 'mail', row }
      await (app.boss ? app.boss.send(app.name, job, { db }) : app.jobs.enqueueWithin(client, job))
      await client.query(row)
    }
    await workOff(app, succeed)
    expect(app.calls).toEqual(['COMMIT'])
  })
})

describe('graphile-worker', () => {
  const onBoth = besides(OnGraphile, {
    attempts: { mail: 25, pdf: 1 },
    queue: { history: undefined, ...printed('retention: { outcomesMs: 0 }') },
    worker: printed("drainMs: 5_000, afterAbort: 'keep'"),
  })
  const twoLanes = { peer: { concurrency: 2 }, millrace: { concurrency: 2 } }
  const withJobKey = { peer: { jobKey: 'key' }, millrace: AGAIN }

  const backoff = {
    worker: { millrace: printed('retry: { attempts, delayMs: (attempt) => 1_000 * Math.exp(Math.min(attempt, 10)) }') },
  }
  onBoth('a job gets 25 calls with a growing delay, and then the hook', backoff, async (app) => {
    await app.add('mail', 'm')
    await app.start(fail)
    await until('the hook is called', async () => {
      // The first delays are short. They end by themselves, because a late retry would take a running job away.
      if (app.jobs && (await app.jobs.get('m')).dueAt > Date.now() + 15_000) await app.promote('m')
      return app.marked.length > 0
    })
    await finish(app)
    const seconds = [3, 7, 20, 55, 148, 403, 1_097, 2_981, 8_103, ...Array(15).fill(22_026)]
    expect([app.calls.length, app.delays.map((ms) => Math.round(ms / 1_000))]).toEqual([25, seconds])
  })

  onBoth('tasks share one lane, and only a failed job stays', {}, async (app) => {
    await app.add('pdf', 'p')
    await app.add('mail', 'm')
    await workOff(app, async ({ id }) => {
      await pause(100)
      app.calls.push('|')
      if (id === 'p') await fail()
    })
    expect([app.calls.join(''), app.marked]).toEqual(['p|m|', ['p']])
    expect([await app.get('p'), await app.get('m')]).toMatchObject([{ state: 'dead', attempts: 1 }, undefined])
  })

  async function stopOneJob(app, end): Promise<void> {
    await app.add('pdf', 'p')
    await app.start(({ signal }) => once(signal, 'abort').then(() => pause(100).then(end)))
    await until('the job runs', () => app.calls.length === 1)
    await app.stop()
  }

  onBoth('a stop aborts the signal, and waits for a job that then succeeds', {}, async (app) => {
    await stopOneJob(app, succeed)
    await expect.poll(() => app.get('p')).toBeUndefined()
  })

  onBoth('a job that throws after the abort of a stop', {}, async (app) => {
    await stopOneJob(app, fail)
    await untilState(app, 'p', differs(app, { 'graphile-worker': 'dead', Millrace: 'ready' }))
  })

  onBoth('a crash uses up the only attempt', {}, async (app) => {
    await app.add('pdf', 'p')
    await crash(app)
    await workOff(app, succeed)
    const marked = differs(app, {
      'graphile-worker': [],
      Millrace: ['p'],
    })
    expect(app).toMatchObject({ calls: ['p'], marked })
  })

  onBoth('a jobKey replaces a job that waits or has failed', {}, async (app) => {
    for (const id of 'ab') await app.add('pdf', id, withJobKey)
    await workOff(app, fail)
    await app.add('pdf', 'c', withJobKey)
    await workOff(app, succeed)
    expect(app.calls).toEqual(['b', 'c'])
  })

  onBoth('a jobKey whose job runs', { worker: twoLanes }, async (app) => {
    const calls = differs(app, { 'graphile-worker': 'ac|d', Millrace: 'a|cd' })
    expect(await addAroundOneJob(app, withJobKey, calls)).toBe(calls)
  })

  onBoth('unsafe_dedupe drops a job until the first has succeeded', { worker: twoLanes }, async (app) => {
    const options = { peer: { jobKey: 'key', jobKeyMode: 'unsafe_dedupe' }, millrace: { id: 'key' } }
    expect(await addAroundOneJob(app, options, 'a|d')).toBe('a|d')
  })

  onBoth('under preserve_run_at, a job that keeps changing runs at the time of its first version', {}, async (app) => {
    const millrace = { ...AGAIN, ...printed('delayMs: ms, maxDelayMs: ms', { ms: 1_500 }) }
    const addedAt = Date.now()
    const waits: number[] = []
    await app.start(() => void waits.push(Date.now() - addedAt))
    await until('a version has run', async () => {
      const peer = { jobKey: 'key', jobKeyMode: 'preserve_run_at', runAt: new Date(Date.now() + 1_500) }
      await app.add('mail', 'm', { peer, millrace })
      return waits.length > 0
    })
    await app.stop()
    expect(waits[0]).toBeGreaterThanOrEqual(1_500)
  })

  onBoth('two arrays under one jobKey', {}, async (app) => {
    const add = (list) => (app.jobs ? app.jobs.enqueue(list, AGAIN) : app.addJob('mail', list, withJobKey.peer))
    await add([1])
    const added = await add([2])
    const payload = differs(app, { 'graphile-worker': [1, 2], Millrace: [2] })
    expect(app.jobs ? await app.jobs.take() : added.payload).toEqual(payload)
  })

  onBoth('a lower priority comes first, also a negative one', {}, async (app) => {
    for (const [id, priority] of Object.entries({ a: 0, b: -5, c: 1, d: -5 }))
      await app.add('mail', id, { peer: { priority }, millrace: { priority: priority + 5 } })
    await workOff(app, succeed)
    expect(app.calls.join('')).toBe('bdac')
  })

  const named = { queue: { millrace: ONE_AT_A_TIME }, worker: twoLanes }
  onBoth('jobs with one queueName run one at a time', named, async (app) => {
    expect(await addAroundOneJob(app, { peer: { queueName: 'key' }, millrace: { key: 'key' } }, 'a|bcd')).toBe('a|bcd')
  })

  onBoth('a date arrives as a string', {}, passesDateAsText)

  onBoth('SQL adds a job', {}, async (app) => {
    const began = gate()
    await app.countOpen()
    await app.start(() => began.open())
    const [add, name] = app.jobs ? ['millrace.enqueue', app.name] : ['graphile_worker.add_job', 'mail']
    await server.query(`SELECT ${add}($1, '{ "kind": "mail", "row": "m" }')`, [name])
    await began.promise
    await finish(app)
    expect(app.calls).toEqual(['m'])
  })
})
