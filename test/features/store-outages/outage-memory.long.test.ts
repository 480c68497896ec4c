import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { faultyBackend, marbles } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { upTo, wait } from '../../support/pipelines.ts'

describe.each(['fail-request', 'drop-request'] as const)('a long outage (%s)', (kind) => {
  it.each([
    ['enqueue', {}],
    ['enqueue', { waitForStoreMs: 15_000 }],
    ['request', {}],
    ['request', { waitForStoreMs: 600_000 }],
  ])('lets go of the payload of each %s that has given up, with %j', (method, options) =>
    marbles(async ({ scheduler }) => {
      const backend = faultyBackend(memoryBackend({ scheduler }))
      const queue = new Queue('q', { backend, onWarning() {}, ...options })
      await queue.size()
      const outage = backend.inject({ verb: '*', kind, times: Number.POSITIVE_INFINITY })
      const payloads: WeakRef<object>[] = []
      for (const n of upTo(80)) {
        const payload = { n }
        payloads.push(new WeakRef(payload))
        queue[method](payload).catch(() => {})
        await wait(1_000)
      }
      setFlagsFromString('--expose-gc')
      runInNewContext('gc')()
      outage.remove()
      // A request waits for 10 s, and its cancel for 10 s more.
      expect(payloads.filter((payload) => payload.deref()).length).toBeLessThan(30)
    }),
  )
})
