/** Runs each program on real BullMQ and on Millrace. Both must give the same calls, unless `from-bullmq.md` names the difference. */
import { NonRetryableError, RetryAfter } from 'millrace'
import { afterAll, describe, expect, it, onTestFinished } from 'vitest'
import { bundled } from '../../../support/bundled.ts'
import { Child, STEADY } from '../../../support/child.ts'
import { BullWorker, DelayedError, UnrecoverableError } from '../../../support/clients/bullmq.js'
import { programOf, schedulesUntil } from '../../../support/examples/recipes/excerpt.ts'
import { block, elapse, pause } from '../../../support/real-time.ts'
import { startRedis } from '../../../support/servers/redis-server.ts'
import { ignoreStalls } from '../../../support/steady-clock.ts'
import { gate, until } from '../../../support/wait.ts'
import { OnBullMq, OnMillrace, PAGE, type Settings } from './applications.ts'
import { differs, fail, finish, playOn, printed, skipDelays, succeed, untilState, workOff } from './comparing.ts'

ignoreStalls()
const server = await startRedis()
afterAll(() => server.stop())
const doomedWorker = await bundled(new URL('children/doomed-worker.ts', import.meta.url))
const BULLMQ_URL = new URL('../../../support/clients/bullmq.js', import.meta.url).href

type App = OnBullMq | OnMillrace

const MINUTE_MS = 60_000
const NO_BACKOFF = { queue: { bullmq: { backoff: undefined } }, worker: { millrace: { retry: { delayMs: 1 } } } }
const delayed = (ms: number) => ({ bullmq: { delay: ms }, millrace: { delayMs: ms } })
const same = (options: object) => ({ bullmq: options, millrace: options })
const failIfBad = ({ id }) => id === 'bad' && fail()

function onBoth(title: string, settings: Settings, program: (app: App) => Promise<void>): void {
  it(title, () => playOn([new OnBullMq(server.url, settings), new OnMillrace(server.url, settings)], program))
}

/** Kills a worker process in the middle of its first job. */
async function crash(app: App): Promise<void> {
  const child = new Child<string>(
    doomedWorker,
    [app.library, server.url, app.name, BULLMQ_URL],
    [process.execPath, STEADY],
  )
  app.calls.push(await child.hear())
  await child.kill()
}

describe('attempts and backoff', () => {
  onBoth('each kind gets its own attempts, and a retry comes after the jobs that wait', NO_BACKOFF, async (app) => {
    await app.add('mail', 'm')
    for (const id of 'pq') await app.add('pdf', id)
    await workOff(app, () => pause(5).then(fail))
    expect(app).toMatchObject({ calls: ['m', 'p', 'q', 'm', 'm'], marked: ['p', 'q', 'm'] })
  })

  onBoth('a job that succeeds in its last attempt is not marked', NO_BACKOFF, async (app) => {
    await app.add('mail', 'm')
    await workOff(app, ({ attempt }) => attempt < 3 && fail())
    expect(app).toMatchObject({ calls: ['m', 'm', 'm'], marked: [] })
  })

  onBoth('a refused connection and a timeout use up attempts', NO_BACKOFF, async (app) => {
    await app.add('mail', 'm')
    await workOff(app, ({ attempt }) => {
      throw Object.assign(new Error('down'), { code: attempt === 1 ? 'ECONNREFUSED' : 'ETIMEDOUT' })
    })
    expect(app).toMatchObject({ calls: ['m', 'm', 'm'], marked: ['m'] })
  })

  onBoth('an unrecoverable error skips the other attempts', {}, async (app) => {
    await app.add('mail', 'm')
    await workOff(app, ({ job }) => Promise.reject(new (job ? UnrecoverableError : NonRetryableError)('no such user')))
    expect(app).toMatchObject({ calls: ['m'], marked: ['m'] })
  })

  onBoth('an exponential backoff has no jitter and no cap', { attempts: { mail: 7 } }, async (app) => {
    await app.add('mail', 'm')
    await Promise.all([workOff(app, fail), skipDelays(app, 'm', 6)])
    expect(app.delays.map((ms) => ms / MINUTE_MS)).toEqual([1, 2, 4, 8, 16, 32])
  })

  const byJob = {
    worker: { millrace: printed('retry: { attempts, delayMs: (attempt, error, { payload }) => payload.backoffMs }') },
  }
  onBoth('each job gets its own backoff', { attempts: { mail: 3, pdf: 3 }, ...byJob }, async (app) => {
    for (const [kind, backoffMs] of Object.entries({ mail: MINUTE_MS, pdf: 5 * MINUTE_MS })) {
      await app.add(kind, kind, { bullmq: { backoff: backoffMs } }, { backoffMs })
      await Promise.all([workOff(app, fail), skipDelays(app, kind, 2)])
    }
    expect([app.delays.map((ms) => ms / MINUTE_MS), app.marked]).toEqual([
      [1, 1, 5, 5],
      ['mail', 'pdf'],
    ])
  })

  onBoth('a job that postpones itself loses no attempt, and keeps its state', {}, async (app) => {
    await app.add('pdf', 'p')
    const perform = async ({ job, delivery, attempt }) => {
      const { step } = (job ? job.data : delivery.cursor) ?? {}
      if (step) return { step, attempt }
      await (job ? job.updateData({ ...job.data, step: 2 }) : delivery.advance({ step: 2 }))
      if (delivery) return delivery.requeue({ delayMs: MINUTE_MS, countAttempt: false })
      await job.moveToDelayed(Date.now() + MINUTE_MS, job.token)
      throw new DelayedError()
    }
    await Promise.all([workOff(app, perform), skipDelays(app, 'p', 1)])
    expect([app.calls, (await app.get('p')).result]).toEqual([['p', 'p'], { step: 2, attempt: 1 }])
  })

  const limited = {
    worker: { bullmq: { limiter: { max: 9, duration: 100 } } },
    queue: { millrace: { rate: { limit: 9, perMs: 100 } } },
  }
  onBoth('a job that meets a rate limit keeps its attempt and its place', limited, async (app) => {
    for (const id of 'ab') await app.add('pdf', id)
    await workOff(app, async ({ job }) => {
      if (app.calls.length > 1) return
      throw job ? await app.jobs.rateLimit(50).then(BullWorker.RateLimitError) : new RetryAfter(50)
    })
    expect(app).toMatchObject({ calls: ['a', 'a', 'b'], marked: [] })
  })
})

describe('ids', () => {
  async function addInTwoRounds(app: App, optionsOf = (_: string) => ({})): Promise<string[]> {
    for (const _ of [1, 2]) {
      for (const id of ['good', 'bad', 'good']) await app.add('pdf', id, optionsOf(id))
      await workOff(app, failIfBad)
    }
    return app.calls
  }
  const keeping = (bullmq: object, retention: object) => ({
    queue: { bullmq, millrace: { history: undefined, retention } },
  })

  onBoth('an id stays taken after its job has ended', {}, async (app) => {
    expect(await addInTwoRounds(app)).toEqual(['good', 'bad'])
  })

  onBoth(
    'removeOnComplete frees the id of a completed job',
    keeping({ removeOnComplete: true }, { outcomesMs: 0 }),
    async (app) => {
      expect([await addInTwoRounds(app), await app.get('good')]).toEqual([['good', 'bad', 'good'], undefined])
    },
  )

  onBoth('removeOnFail frees the id of a failed job', keeping({ removeOnFail: true }, { maxDead: 0 }), async (app) => {
    expect([await addInTwoRounds(app), app.marked]).toEqual([
      ['good', 'bad', 'bad'],
      ['bad', 'bad'],
    ])
  })

  onBoth('a deduplication lasts until the end of its job', {}, async (app) => {
    const calls = await addInTwoRounds(app, (id) => ({
      bullmq: { jobId: undefined, deduplication: { id } },
      millrace: { ifExists: 'keepOpen' },
    }))
    expect(calls).toEqual(['good', 'bad', 'good', 'bad'])
  })

  onBoth('a debounce runs only the last job', {}, async (app) => {
    const deduplication = { id: 'page', ttl: MINUTE_MS, extend: true, replace: true }
    for (const [id, delay] of [
      ['first', MINUTE_MS],
      ['last', 20],
    ])
      await app.add('pdf', id, {
        bullmq: { deduplication, delay },
        millrace: { id: 'page', delayMs: delay, ifExists: 'again' },
      })
    await workOff(app, succeed)
    expect(app.calls).toEqual(['last'])
  })
})

describe('order and values', () => {
  onBoth('a delayed job waits for its time, and a removed one never runs', {}, async (app) => {
    const addedAt = Date.now()
    await app.add('mail', 'removed', delayed(10 * MINUTE_MS))
    await app.add('mail', 'now')
    await app.add('mail', 'soon', delayed(200))
    await app.start(() => Date.now() - addedAt)
    await untilState(app, 'soon', 'done')
    await app.remove('removed')
    await finish(app)
    expect(app.calls).toEqual(['now', 'soon'])
    expect((await app.get('soon')).result).toBeGreaterThanOrEqual(200)
  })

  onBoth('jobs without a priority come first, and then the lower numbers', {}, async (app) => {
    for (const [id, priority] of Object.entries({ a: 9, b: 1, c: undefined, d: 1, e: 65_535, f: 0 }))
      await app.add('mail', id, same({ priority }))
    await workOff(app, succeed)
    expect(app.calls.join('')).toBe('cfbdae')
  })

  onBoth('a date and an instance arrive as JSON, in a payload and in a result', {}, async (app) => {
    class User {
      name = 'Ada'
    }
    await app.add('mail', 'm', {}, { values: [new Date(0), new User(), Number.NaN, undefined] })
    const seen: unknown[] = []
    await workOff(app, ({ data }) => seen.push(...data.values) && new Date(0))
    expect(seen).toStrictEqual(['1970-01-01T00:00:00.000Z', { name: 'Ada' }, null, null])
    expect((await app.get('m')).result).toBe(seen[0])
  })

  onBoth('a date in the progress and in the state of a job arrives as a string', NO_BACKOFF, async (app) => {
    const [end, value, expected] = [gate(), { at: new Date(0) }, { at: '1970-01-01T00:00:00.000Z' }]
    const plain = JSON.parse(JSON.stringify(value))
    await app.add('mail', 'm')
    await app.start(async ({ job, delivery, attempt }) => {
      if (attempt > 1) return job ? job.data.value : delivery.cursor
      await (job ? job.updateProgress(value) : delivery.progress(value))
      await (job ? job.updateData({ ...job.data, value }) : delivery.advance(plain))
      return end.promise.then(fail)
    })
    await expect.poll(() => app.get('m')).toMatchObject({ progress: expected })
    end.open()
    await finish(app)
    expect((await app.get('m')).result).toEqual(expected)
  })

  onBoth('a status route follows a job by its id', {}, async (app) => {
    const end = gate<string>()
    for (const id of ['good', 'bad']) await app.add('pdf', id)
    expect([await app.get('good'), await app.get('other')]).toEqual([{ state: 'ready', attempts: 0 }, undefined])
    await app.start(async ({ id, job, delivery }) => {
      await failIfBad({ id })
      await (job ? job.updateProgress(50) : delivery.progress(50))
      return end.promise
    })
    await expect.poll(() => app.get('good')).toEqual({ state: 'claimed', attempts: 1, progress: 50 })
    end.open('a.pdf')
    await finish(app)
    const progress = differs(app, { BullMQ: 50, Millrace: undefined })
    expect(await app.get('good')).toEqual({ state: 'done', attempts: 1, result: 'a.pdf', progress })
    expect(await app.get('bad')).toEqual({ state: 'dead', attempts: 1, reason: 'Error: no' })
  })
})

describe('the whole queue', () => {
  onBoth('a bulk waits in a paused queue, and the counts follow its jobs', {}, async (app) => {
    await app.jobs.pause()
    await app.start(failIfBad)
    await app.addBulk([{ id: 'last', priority: 3 }, { id: 'good' }, { id: 'bad' }, { id: 'good' }])
    expect(await app.stats()).toMatchObject({ ready: 3, claimed: 0, paused: true })
    await app.jobs.resume()
    await finish(app)
    expect(app.calls).toEqual(['good', 'bad', 'last'])
    expect(await app.stats()).toMatchObject({ ready: 0, dead: 1, ackedTotal: 2, paused: false })
  })

  onBoth('a list shows the newest jobs of a state, and their total', {}, async (app) => {
    for (const id of 'abcdefg') await app.add('pdf', id)
    await workOff(app, ({ id }) => id > 'c' && fail())
    expect(await app.newest('finished', 2)).toEqual({ ids: ['c', 'b'], total: 3 })
    expect(await app.newest('dead', 2)).toEqual({ ids: ['g', 'f'], total: 4 })
  })

  onBoth('a drain frees the ids, and deletes delayed jobs only on request', {}, async (app) => {
    await app.addBulk([{ id: 'now' }, { id: 'later', delayMs: 10 * MINUTE_MS }])
    await app.drain(false)
    expect(await app.stats()).toMatchObject({ ready: 0, delayed: 1 })
    await app.drain(true)
    await app.addBulk([{ id: 'now' }, { id: 'later' }])
    expect(await app.stats()).toMatchObject({ ready: 2, delayed: 0 })
  })
})

describe('crashes and stops', () => {
  onBoth('a job is done before its hook begins, so a crash in the hook cannot repeat it', {}, async (app) => {
    const seen = gate()
    await app.add('pdf', 'p')
    await app.start(
      () => 'a.pdf',
      ({ row }) => app.get(row).then(seen.open),
    )
    expect(await seen.promise).toMatchObject({ state: 'done', result: 'a.pdf' })
    await finish(app)
  })

  onBoth('a job of one attempt runs again after a crash', {}, async (app) => {
    await app.add('pdf', 'p')
    await crash(app)
    await workOff(app, succeed)
    expect(app).toMatchObject({ calls: ['p', 'p'], marked: [] })
  })

  onBoth('after a second crash, the hook hears of that job', {}, async (app) => {
    await app.add('pdf', 'p')
    for (const _ of [1, 2]) await crash(app)
    await workOff(app, succeed)
    expect(app).toMatchObject({ calls: ['p', 'p'], marked: ['p'] })
  })

  onBoth('a job that crashes once, and then keeps failing', NO_BACKOFF, async (app) => {
    await app.add('mail', 'm')
    await crash(app)
    await workOff(app, fail)
    const calls = differs(app, { BullMQ: 4, Millrace: 3 })
    expect([app.calls.length, app.marked]).toEqual([calls, ['m']])
  })

  onBoth('a job of several attempts that crashes twice', {}, async (app) => {
    await app.add('mail', 'm')
    for (const _ of [1, 2]) await crash(app)
    await workOff(app, succeed)
    expect((await app.get('m')).state).toBe(differs(app, { BullMQ: 'dead', Millrace: 'done' }))
  })

  const withoutGrace = { worker: { millrace: { graceMs: 0 } } }
  onBoth('a stop waits for the running job, and leaves the next to the next worker', withoutGrace, async (app) => {
    const [began, end] = [gate(), gate()]
    for (const id of 'ab') await app.add('pdf', id)
    await app.start(() => began.open() ?? end.promise)
    await began.promise
    const stopping = app.stop()
    expect(await Promise.race([stopping, pause(200).then(() => 'still waits')])).toBe('still waits')
    end.open()
    await stopping
    expect([await app.get('a'), await app.get('b')]).toMatchObject([{ state: 'done' }, { state: 'ready' }])
    await workOff(app, succeed)
    expect(app).toMatchObject({ calls: ['a', 'b'], marked: [] })
  })
})

describe('long troubles', () => {
  /** More than the default `graceMs`, and the default `waitForStoreMs`. */
  const LONG_MS = 11_000

  onBoth('a cancelled job that knows no signal keeps its lane', {}, async (app) => {
    const end = gate()
    for (const id of 'ab') await app.add('pdf', id)
    await app.start(() => end.promise)
    await until('the first job runs', () => app.calls.length === 1)
    await app.cancel('a')
    await elapse(LONG_MS)
    app.calls.push('the end of a')
    end.open()
    await finish(app)
    expect(app.calls).toEqual(['a', 'the end of a', 'b'])
  })

  it('jobs that are added during a slow restart of Redis run once, in their order', async () => {
    const redis = await startRedis({ appendOnly: true })
    onTestFinished(() => redis.stop())
    const apps = [new OnBullMq(redis.url, {}), new OnMillrace(redis.url, {})]
    await playOn(apps, async (app) => {
      await app.add('pdf', 'a')
      await app.start(succeed)
      await untilState(app, 'a', 'done')
    })
    await redis.kill()
    const adding = apps.flatMap((app) => [...'bcd'].map((id) => app.add('pdf', id)))
    await Promise.all([...adding, elapse(LONG_MS).then(() => redis.restart())])
    await Promise.all(apps.map(finish))
    for (const { library, calls, marked } of apps) expect([calls.join(''), marked], library).toEqual(['abcd', []])
  })

  // Each library runs alone, so that only its own calls let the event loop turn.
  it.for([
    ['BullMQ', OnBullMq],
    ['Millrace', OnMillrace],
  ])('on %s, a computing loop that awaits its progress runs once', ([, App]) => {
    const leaseMs = 4_000
    const settings = { queue: { millrace: { leaseMs } }, worker: { bullmq: { lockDuration: leaseMs } } }
    return playOn([new App(server.url, settings)], async (app) => {
      await app.add('pdf', 'p')
      await workOff(app, async ({ job, delivery }) => {
        for (let ms = 0; ms < 1.5 * leaseMs; ms += 20) {
          block(20)
          await (job ? job.updateProgress(ms) : delivery.progress(ms))
        }
      })
      expect(app).toMatchObject({ calls: ['p'], marked: [] })
    })
  })
})

it('the recipe for repeatable jobs runs as it is printed', async () => {
  const app = new OnMillrace(server.url, {})
  await app.open()
  const stop = new AbortController()
  onTestFinished(() => stop.abort())
  const names = { Schedules: schedulesUntil(stop.signal), backend: app.backend, jobs: app.jobs }
  const run = programOf({ page: PAGE, from: 'const schedules', within: '$; return { schedules, scheduler }' })
  const { schedules, scheduler } = await run(names)
  expect(await schedules.list()).toMatchObject([{ options: { overlap: 'skip' } }])
  await schedules.runNow('digest')
  expect(await app.jobs.take()).toMatchObject({ kind: 'pdf' })
  stop.abort()
  await scheduler
  expect(app.warnings).toEqual([])
})
