/** A process that is busy, and outages that are long. `connection/timing.gate.test.ts` has the limits of silence. */
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { eventsOf } from '../../support/events.ts'
import { block } from '../../support/real-time.ts'
import { reservePort } from '../../support/servers/free-ports.ts'
import { startRedis } from '../../support/servers/redis-server.ts'
import { backendOn, Client, failureOf, freshServer, queueOn, watched } from '../../support/sources/redis/harness.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import { followed } from '../../support/traffic.ts'
import { until } from '../../support/wait.ts'

// In real time, because steady time would hide the block.
describe('a connection', () => {
  it('is not cut because this process was busy for longer than the silence limit', async () => {
    const server = await freshServer()
    const queue = new Client(backendOn(server.url))
    // A stall may end the first attempt to connect.
    await expect.poll(() => queue.stats()).toMatchObject({ ready: 0 })
    await queue.enqueue('a')
    const asked = queue.driver.stats()
    await Promise.resolve()
    block(2_600)
    expect(await asked).toMatchObject({ ready: 1 })
  })
})

describe('an outage', () => {
  ignoreStalls()

  it('that is longer than answers are stored does not end a source', async () => {
    const server = await startRedis({ appendOnly: true })
    onTestFinished(() => server.stop())
    const queue = queueOn(backendOn(server.url), {}, 'q')
    const source = queue.source()
    const events = eventsOf(source)
    const seen: string[] = []
    const errors: unknown[] = []
    const subscription = source.subscribe({
      next: (delivery) => void seen.push(delivery.payload),
      error: (error) => void errors.push(error),
    })
    onTestFinished(() => subscription.unsubscribe())
    await queue.enqueue('first')
    await until('it is delivered', () => seen.length === 1)
    await server.kill()
    await until('the source reports the outage', () => events.some(({ type }) => type === 'reconnecting'))
    const real = Date.now
    vi.spyOn(Date, 'now').mockImplementation(() => real() + 51 * 60_000)
    const iterator = queue.source()[Symbol.asyncIterator]()
    const waiting = iterator.next()
    await server.restart()
    await queueOn(backendOn(server.url), {}, 'q').enqueue('second')
    expect((await waiting).value?.payload).toBe('second')
    expect(errors).toEqual([])
    await iterator.return?.()
  })
})

describe('a server that was never there', () => {
  ignoreStalls()

  it('is named in the error of a call at its time limit, with the cause', async () => {
    const { port, release } = await reservePort()
    onTestFinished(release)
    const queue = queueOn(backendOn(`redis://127.0.0.1:${port}`))
    const { events } = followed(queue)
    await until('the source reports the outage', () => events.length > 0)
    // This call has the usual time limit of 10 s.
    const size = watched(queue.size())
    const error = await failureOf(() => queue.receive({ timeoutMs: 300 }))
    expect(error.message).toContain(`connect ECONNREFUSED 127.0.0.1:${port}`)
    expect(size.isSettled).toBe(false)
  })
})
