import { circuitBreaker, merge, mergeMap, pipe, Queue, retryLater, run } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { expect, it, vi } from 'vitest'
import { onFakeClock, pass } from '../../support/fake-clock.ts'

it('tries a message although a source without a lane is the first to find the circuit half open', () =>
  onFakeClock(async () => {
    const options = { backend: memoryBackend(), onWarning() {} }
    await using early = new Queue<string>('early', options)
    await using late = new Queue<string>('late', options)
    const [stop, done] = [new AbortController(), [] as string[]]
    const flow = pipe(
      merge([[early.source()], [late.source()]]),
      circuitBreaker({ failures: 1, windowMs: 1_000, halfOpenAfterMs: 200 }),
      retryLater(() => 60_000),
      mergeMap(({ payload }) => (payload === 'bad' ? Promise.reject(new Error('down')) : done.push(payload)), 1),
    )
    const running = run(flow, { signal: stop.signal })
    await pass(10)
    await early.enqueueAll([{ payload: 'bad' }, { payload: 'first' }])
    await pass(10)
    // The circuit is open, and the merge keeps its only lane for the early queue. Now the process stalls, so the timer is late.
    vi.setSystemTime(Date.now() + 200)
    await late.enqueue('second')
    await pass(1_000)
    stop.abort()
    await running

    expect(done).toEqual(['first', 'second'])
  }))
