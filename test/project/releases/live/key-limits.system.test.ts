/** A release that knows no limits of single keys shares a queue with a process that sets them. */
import { describe, expect, it } from 'vitest'
import { range } from '../../../../src/testing/conformance/wait.js'
import { startStores } from '../../../support/releases/stores/stores.js'
import { TODAY } from '../../../support/releases/versions.js'
import { Process } from './process.js'

const { empty } = await startStores({ withPostgres: true })

async function claim(by: Process) {
  return (await by.ask('drive', 'q', 'claim', { max: 9, leaseMs: 3_600_000, take: false, consumer: 'c' })).claims
}

describe.each(['sqlite', 'redis', 'postgres'] as const)('0.10.0 on %s', (kind) => {
  it('works off a key with its own limits, keeps those limits, and removes them with the queue', async () => {
    const store = empty(kind)
    const [old, today] = [new Process('d4b738d4', store), new Process(TODAY, store)]
    const enqueue = (by: Process) =>
      by.ask(
        'call',
        'q',
        'enqueueAll',
        range(12).map((payload) => ({ payload, key: 'a' })),
      )
    await old.ask('call', 'q', 'configure', { perKey: { concurrency: 2 } })
    await today.ask('call', 'q', 'setKeyLimits', 'a', { concurrency: 5 })
    await enqueue(old)
    for (let [left, by] = [12, old]; left > 0; by = by === old ? today : old) {
      const claims = await claim(by)
      expect(claims.length).toBeGreaterThanOrEqual(Math.min(left, by === old ? 2 : 5))
      expect(claims.length).toBeLessThanOrEqual(5)
      await old.ask(
        'drive',
        'q',
        'settle',
        claims.map(({ id, token }) => ({ kind: 'ack', id, token })),
      )
      left -= claims.length
    }

    await old.ask('call', 'q', 'configure', { perKey: { concurrency: 3 } })
    await enqueue(old)
    expect(await claim(today)).toHaveLength(5)

    await old.ask('call', 'q', 'remove', { force: true })
    await today.ask('call', 'q', 'setKeyLimits', 'b', { rateLimits: { api: 1 } })
    expect(await today.ask('drive', 'q', 'listKeyLimits', { limit: 9 })).toMatchObject({ items: [{ key: 'b' }] })
  })
})
