import { circuitBreaker, mergeMap, pipe, run } from 'millrace'
import { aroundEach, describe, expect, it, vi } from 'vitest'
import { onFakeClock } from '../../support/fake-clock.ts'
import { memoryQueue } from '../../support/queues.ts'
import { until } from '../../support/wait.ts'

aroundEach(onFakeClock)

describe('circuitBreaker', () => {
  it('warns when it opens and nobody listens', async () => {
    const warnings: string[] = []
    const { queue } = memoryQueue({ onWarning: ({ code, message }) => warnings.push(`${code} ${message}`) })
    await queue.enqueue('a')
    const stop = new AbortController()
    const breaker = circuitBreaker({ failures: 1, windowMs: 1_000, halfOpenAfterMs: 60_000 })
    const fail = () => Promise.reject(new Error('the bank is down'))
    const running = run(pipe(queue.source(), breaker, mergeMap(fail, 1)), { signal: stop.signal, onFailure: () => {} })
    await until('the queue warns', () => warnings.length > 0)
    expect(warnings).toEqual([
      expect.stringMatching(
        /^MILLRACE_CIRCUIT_OPENED .*the bank is down.* claims no messages for 60000 ms, .* recovered\.$/,
      ),
    ])
    stop.abort()
    expect(await running).toMatchObject({ requeued: 1, abandoned: 0 })
    // Its timer of a minute must not keep the process alive.
    expect(vi.getTimerCount()).toBe(0)
  })

  it('needs all options', () => {
    expect(() => circuitBreaker({ failures: 1, windowMs: 1 } as never)).toThrow('circuitBreaker.halfOpenAfterMs')
    expect(() => circuitBreaker({ failures: 0, windowMs: 1, halfOpenAfterMs: 1 })).toThrow('circuitBreaker.failures')
  })
})
