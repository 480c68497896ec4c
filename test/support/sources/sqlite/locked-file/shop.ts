/** A file with something for each call to find, and the means to lock a copy of that file. */
import { copyFileSync } from 'node:fs'
import { type Backend, Queue, Topic } from 'millrace'
import { sqliteBackend } from 'millrace/sqlite'
import { Schedules, Workflow } from 'millrace/workflow'
import { expect, vi } from 'vitest'
import { askLimit } from '../../../../../src/diagnosis/shared-limit.ts'
import { failAll } from '../../../queue/letters/routing.ts'
import { holdingTime, skip } from '../../../steady-time.ts'
import { until } from '../../../wait.ts'
import { connect, Database, freshPath } from '../rig.ts'

/** The default, which the command has too. */
export const BUSY_TIMEOUT_MS = 5_000
export const LOCKED = 'is locked by another connection'
const MAX_STEPS = 2_000
const HOUR_MS = 3_600_000

export function objectsOn(backend: Backend, onWarning: (warning) => void = () => {}) {
  const options = { backend, onWarning }
  return {
    backend,
    orders: new Queue('orders', {
      ...options,
      perKey: { concurrency: 9 },
      history: { keepMs: HOUR_MS },
      leaseMs: HOUR_MS,
    }),
    refused: new Queue('refused', options),
    news: new Topic('news', options),
    trips: new Workflow('trips', { ...options, perKey: { concurrency: 9 } }),
    plans: new Schedules('plans', options),
  }
}

/** Returns the path of a closed file. */
export async function fillShop(): Promise<string> {
  const path = freshPath()
  const { backend, orders, refused, news, trips, plans } = objectsOn(sqliteBackend(path, { durability: 'normal' }))
  await orders.enqueue(1, { id: 'routed' })
  await failAll(orders, refused)
  await orders.enqueueAll(['dead', 'done', 'ready'].map((id) => ({ id, payload: 1 })))
  await (await orders.receive()).deadLetter('no paper')
  await (await orders.receive()).ack()
  await orders.setKeyLimits('acme', { concurrency: 2 })
  await news.group('mail')
  await askLimit(backend, 'api', undefined, { cooldownMs: HOUR_MS / 2 })
  await plans.set('yearly', orders, 1, { everyMs: 365 * 24 * HOUR_MS })

  const stop = new AbortController()
  const working = trips.work((run, input) => (input ? run.waitFor('go') : Promise.reject(new Error('no'))), {
    signal: stop.signal,
    onFailure() {},
  })
  await trips.setKeyLimits('acme', { concurrency: 2 })
  await trips.start(false, { id: 'failed' })
  await trips.start(true, { id: 'waits' })
  await trips.outcome('failed')
  await until('the run waits', async () => (await trips.status('waits')).steps.length > 0)
  stop.abort()
  await working
  await trips.start(true, { id: 'queued' })
  await news.publish(1)
  await backend.close()
  return path
}

export function copyOf(shop: string): string {
  const path = freshPath()
  copyFileSync(shop, path)
  return path
}

/** Each lock returns the function that ends it. */
export const LOCKS = {
  /** The lock of a connection that closes as the last one. It stops reads too, and needs a file that no one else has open. */
  'a closing connection': (path: string) => hold(path, 'PRAGMA locking_mode = EXCLUSIVE; BEGIN EXCLUSIVE'),
  'a writer': (path: string) => hold(path, 'BEGIN IMMEDIATE'),
}

function hold(path: string, sql: string): () => void {
  const holder = connect(path)
  holder.exec(sql)
  return () => void holder.close()
}

let nowMs = 0

/** Some findings appear when a message has waited for seconds. So the host's clock begins at an instant when all have appeared. */
function holdHostClock() {
  const originMs = Date.now() + 120_000 - nowMs
  const [{ prepare }, known] = [Database.prototype, new WeakSet()]
  return [
    vi.spyOn(Date, 'now').mockImplementation(() => originMs + nowMs),
    vi.spyOn(Database.prototype, 'prepare').mockImplementation(function (sql) {
      if (!known.has(this)) this.function('unixepoch', { varargs: true }, () => Date.now() / 1_000)
      known.add(this)
      return prepare.call(this, sql)
    }),
  ]
}

/** Runs work while only `pass` moves the time of the library, and that of the backend's waits for a lock. Needs steady time. */
export function inHeldTime<T>(work: () => Promise<T>): Promise<T> {
  return holdingTime(async () => {
    // biome-ignore lint/plugin: held time begins here, and bounds nothing in real time.
    nowMs = Math.ceil(performance.now())
    const spies = [vi.spyOn(performance, 'now').mockImplementation(() => nowMs), ...holdHostClock()]
    return work().finally(() => spies.map((spy) => spy.mockRestore()))
  })
}

const { setTimeout: setRealTimeout } = globalThis

/** Moves held time. Each waiting call then tries the lock again, because its longest pause is 20 ms of real time. */
export async function pass(ms: number): Promise<void> {
  nowMs += ms
  skip(ms)
  await new Promise((resolve) => setRealTimeout(resolve, 21))
}

/** Moves held time in steps, until all these calls have ended. */
export async function passUntilEnd(stepMs: number, calls: readonly Watched[]): Promise<void> {
  const allEnded = Promise.all(calls.map(({ ended }) => ended))
  for (let steps = 0; steps < MAX_STEPS && calls.some(({ end }) => !end); steps += 1)
    await Promise.race([pass(stepMs), allEnded])
  expect(
    calls.filter(({ end }) => !end),
    'these calls hang',
  ).toEqual([])
}

export interface Watched {
  /** `undefined` until the call has ended. `afterMs` is in held time. */
  end?: { readonly answer?: string; readonly error?: Error; readonly afterMs: number }
  readonly ended: Promise<unknown>
}

export function watch(call: Promise<unknown>): Watched {
  const beganAt = nowMs
  const end = (fields: object) => (watched.end = { ...fields, afterMs: nowMs - beganAt })
  const ended = call.then(
    (answer) => end({ answer: textOf(answer) }),
    (error) => end({ error }),
  )
  const watched: Watched = { ended }
  return watched
}

/** Leaves out what differs between two runs: instants, durations, sizes, paths and new ids. */
function textOf(answer: unknown): string {
  return String(JSON.stringify(answer))
    .replace(/[\w/.-]*millrace-sqlite-\w+/g, 'FOLDER')
    .replace(/ +/g, ' ')
    .replace(/(?<="instance":")[^"]+/g, 'N')
    .replace(
      /[\w-]{20,}|[\w-]{12}-1\b|\d{4}-\d\d-\d\d[T ][\d:.]+|\d{4,}(\.\d+)?|(?<=Ms\\?":)[\d.]+|[\d.]+ ?(ms|s|min|h)\b/g,
      'N',
    )
}
