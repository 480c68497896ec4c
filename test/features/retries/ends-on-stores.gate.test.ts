/** The rows of `table-of-ends.gate.test.ts` in which a store has a part: it keeps the mark of the failures, and drops what has expired. */
import { Outage, Queue, RetryAfter } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { describe, expect, it } from 'vitest'
import { startStores } from '../../support/releases/stores/stores.ts'
import { until } from '../../support/wait.ts'

const stores = await startStores({ withPostgres: true })
const HOUR_MS = 3_600_000
const bug = new TypeError('no template')

describe.each(['memory', 'sqlite', 'redis', 'postgres', 'etcd'] as const)('on %s', (kind) => {
  async function open(options = {}) {
    const backend = kind === 'memory' ? memoryBackend() : stores.empty(kind).backend()
    const [jobs, letters] = [
      new Queue('jobs', { backend, onWarning() {}, ...options }),
      new Queue('letters', { backend }),
    ]
    const calls: boolean[] = []
    /** Runs a worker whose calls throw, until `isOver`. */
    async function work(error: Error, retry: object, isOver = async () => (await jobs.get('a')).state === 'dead') {
      const stop = new AbortController()
      const call = ({ isLastAttempt }) => calls.push(isLastAttempt) && Promise.reject(error)
      const quiet = { onFailure() {}, handleSignals: false, publishReports: false }
      const working = jobs.runWorker(call, { retry, deadLetter: { to: letters }, signal: stop.signal, ...quiet })
      await until('the worker is done', isOver).finally(() => stop.abort())
      await working
    }
    await jobs.enqueue('mail', { id: 'a' })
    const routed = () => Array.fromAsync(letters.peek(), ({ headers }) => headers['millrace-reason'])
    const waits = async () => calls.length > 0 && (await jobs.stats()).claimed === 0
    return { jobs, calls, work, routed, waits }
  }

  it('each 500 counts under attempts, and get() knows how many are left', async () => {
    const { jobs, calls, work, routed, waits } = await open()
    const error = Object.assign(new Error('Request failed'), { status: 500 })
    await work(error, { attempts: 3, delayMs: HOUR_MS }, waits)
    expect((await jobs.get('a')).retries).toEqual({ rule: 'attempts', attemptsLeft: 2 })
    await jobs.retry('a').then(() => work(error, { attempts: 3, delayMs: 0 }))
    expect(calls).toEqual([false, false, true])
    expect(await routed()).toEqual(['Error: Request failed (status 500)'])
  })

  it.each([
    ['a bug', bug, /no template/],
    ['a RetryAfter', new RetryAfter(HOUR_MS / 2), /RetryAfter/],
  ])('the next worker counts its forMs from %s in the one before', async (_, error, reason) => {
    const { jobs, calls, work, routed, waits } = await open()
    await work(error, { forMs: HOUR_MS, delayMs: HOUR_MS / 2 }, waits)
    expect((await jobs.get('a')).retries).toMatchObject({ rule: 'forMs' })
    await Promise.all([jobs.resume(), jobs.retry('a')])
    await work(error, { forMs: 0 })
    expect(calls).toHaveLength(1)
    expect(await routed()).toEqual([expect.stringMatching(reason)])
  })

  it('an outage ends a message whose next call would pass its forMs', async () => {
    const { work, routed } = await open()
    await work(new Outage('503'), { forMs: 1 })
    expect(await routed()).toEqual(['Outage: 503'])
  })

  it.each([
    [undefined, 'dead', [expect.stringMatching(/^it expired.*RetryAfter/)]],
    ['drop', 'expired', []],
  ])('a ttlMs ends a RetryAfter under whenExpired: %s', async (whenExpired, state, letters) => {
    const { jobs, calls, work, routed } = await open({ whenExpired })
    let ttlMs = 25
    await jobs.cancel('a')
    await work(new RetryAfter(20), {}, async () => {
      const { ready, delayed, claimed } = await jobs.stats()
      if (ready + delayed + claimed > 0) return false
      if (calls.length > 0) return true
      // On a slow machine the message may expire before its first call.
      ttlMs *= 2
      return jobs.enqueue('mail', { id: 'a', ttlMs }).then(() => false)
    })
    expect((await jobs.outcome('a')).state).toBe(state)
    expect(await routed()).toEqual(letters)
  })
})
