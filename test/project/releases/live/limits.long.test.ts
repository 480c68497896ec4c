/** Workers with `attempts` and `forMs` share a queue with those of the last release. */
import * as today from 'millrace'
import { describe, expect, it, onTestFinished } from 'vitest'
import { upTo } from '../../../support/pipelines.ts'
import { startStores } from '../../../support/releases/stores/stores.ts'
import { NEWEST } from '../../../support/releases/versions.ts'
import { until } from '../../../support/wait.ts'
import { importFrom } from './process.ts'

const KINDS = ['sqlite', 'redis', 'postgres', 'etcd'] as const
const HOUR_MS = 3_600_000
const { empty } = await startStores({ withPostgres: true })
const last = await importFrom(NEWEST, ['index', ...KINDS.map((kind) => `sources/${kind}/index`)])

describe.each(KINDS)('beside the last release on %s', (kind) => {
  function share() {
    const store = empty(kind)
    const rest = store.url.slice(kind.length + 1)
    const [, hosts, prefix] = /^\/\/([^/]*)\/(.*)$/.exec(rest) ?? []
    const backend = last[`${kind}Backend`]({ sqlite: rest, etcd: { hosts, prefix } }[kind] ?? store.url)
    onTestFinished(() => backend.close())
    const quiet = { onWarning() {} }
    return [new today.Queue('q', { backend: store.backend(), ...quiet }), new last.Queue('q', { backend, ...quiet })]
  }

  /** Runs a worker until `isOver`. */
  async function work(queue, handler, retry: object, isOver: () => Promise<boolean>): Promise<void> {
    const stop = new AbortController()
    const options = { retry, concurrency: 2, signal: stop.signal, handleSignals: false, onFailure() {} }
    const working = queue.runWorker(handler, options)
    await until('the worker is done', isOver).finally(() => stop.abort())
    await working
  }

  it.each([{ attempts: 4 }, { forMs: 1_000 }])('under %o each message ends, and none is lost', async (limits) => {
    const queues = share()
    const [queue] = queues
    await queue.enqueueAll(upTo(40).map((payload) => ({ payload })))
    const callers = new Set<object>()
    function handlerOf(library) {
      return ({ payload, deliveryCount }) => {
        callers.add(library)
        if (payload % 4 === 0) throw new TypeError('no template')
        if (payload % 4 === 1 && deliveryCount === 1) throw new library.RetryAfter(5)
        if (payload % 4 === 2 && deliveryCount === 1) throw Object.assign(new Error('failed'), { status: 500 })
      }
    }
    const hasEnded = () => queue.stats().then(({ ready, delayed, claimed }) => ready + delayed + claimed === 0)
    const retry = { ...limits, delayMs: 100 }
    await Promise.all([today, last].map((library, at) => work(queues[at], handlerOf(library), retry, hasEnded)))

    const { ackedTotal, dead } = await queue.stats()
    const bad = await Array.fromAsync(queue.deadLetters, ({ payload }) => payload % 4 === 0)
    expect(callers.size).toBe(2)
    expect(ackedTotal + dead).toBe(40)
    expect(bad.filter(Boolean)).toHaveLength(10)
    // In real time, a `forMs` may also end a good message.
    if (limits.attempts) expect(dead).toBe(10)
  })

  it('a retry mark survives a failure in that release, and ends when that release requeues the dead letter', async () => {
    const [queue, old] = share()
    const retry = { attempts: 3, forMs: HOUR_MS, delayMs: HOUR_MS / 4 }
    const fail = () => Promise.reject(new TypeError('no template'))
    const hasFailed = (times: number) => async () => (await queue.stats()).failedTotal === times
    await queue.enqueue('mail', { id: 'a' })
    await work(queue, fail, retry, hasFailed(1))
    const { deadlineAt } = (await queue.get('a')).retries

    await old.retry('a').then(() => work(old, fail, retry, hasFailed(2)))
    expect((await queue.get('a')).retries).toEqual({ rule: 'forMs', attemptsLeft: 1, deadlineAt })
    await old.retry('a').then(() => work(old, fail, retry, hasFailed(3)))
    await old.deadLetters.requeue('a')
    expect((await queue.get('a')).retries).toMatchObject({ rule: 'default' })
    const isDone = async () => (await queue.get('a')).state !== 'ready' && (await queue.stats()).claimed === 0
    await work(queue, () => {}, { forMs: 0 }, isDone)
    expect((await queue.get('a')).state).toBe('done')
  })
})
