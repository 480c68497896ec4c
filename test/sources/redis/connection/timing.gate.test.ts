/** The time limits and pauses of the connections. The server is real, and the test moves the clock. */
import { firstValueFrom } from 'rxjs'
import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { named, startProxy } from '../../../support/servers/proxy.ts'
import { startRedis } from '../../../support/servers/redis-server.ts'
import {
  backendByHand,
  backendOn,
  Client,
  failureOf,
  queueOn,
  settledAfter,
  watched,
} from '../../../support/sources/redis/harness.ts'
import { isScript } from '../../../support/sources/redis/rig.ts'
import { ignoreStalls } from '../../../support/steady-clock.ts'
import { tick, until } from '../../../support/wait.ts'

const server = await startRedis()
afterAll(() => server.stop())

async function behindProxy() {
  const proxy = await startProxy(server.port)
  onTestFinished(() => proxy.stop())
  const { backend, clock } = backendByHand(proxy.url)
  return { proxy, backend, clock, client: new Client(backend) }
}

const saying = (words: string) => ({ name: 'BackendUnavailableError', message: expect.stringContaining(words) })

describe('a silent connection', () => {
  ignoreStalls()

  /** The server then answers the check of a new connection, but no script. */
  async function pauseScripts(): Promise<void> {
    await server.command('CLIENT', 'PAUSE', 3_600_000, 'WRITE')
    onTestFinished(resumeScripts)
  }

  async function resumeScripts(): Promise<void> {
    await server.command('CLIENT', 'UNPAUSE')
  }

  async function silenced() {
    const network = await behindProxy()
    const { proxy, clock, client } = network
    await client.stats()
    await pauseScripts()
    /** The silence counts from the first check, which comes 500 ms after the request. */
    const expectCut = async (silentMs: number, send: () => PromiseLike<unknown> = () => client.stats()) => {
      const before = proxy.count(isScript)
      const call = send()
      await until('the request is sent', () => proxy.count(isScript) > before)
      expect(await settledAfter(clock, 500 + silentMs, call)).toMatchObject(saying(`no answer for ${silentMs} ms`))
    }
    const answerOne = async () => {
      await resumeScripts()
      await client.stats()
      await pauseScripts()
    }
    return { ...network, expectCut, answerOne }
  }

  it('is cut after 2 s, after twice as long with each cut in a row, and after 2 s again when a reply has come', async () => {
    const { expectCut, answerOne } = await silenced()
    for (const silentMs of [2_000, 4_000, 8_000, 16_000, 30_000, 30_000]) await expectCut(silentMs)
    await answerOne()
    await expectCut(2_000)
  })

  it('gives a large request more time after each cut, also if small ones pass in between', async () => {
    const { client, clock, expectCut, answerOne } = await silenced()
    const large = () => client.enqueue({ bytes: Buffer.alloc(500_000) })
    for (const sendingMs of [500, 1_000, 2_000]) {
      await expectCut(2_000 + sendingMs, large)
      await answerOne()
    }
    // After ten minutes without a cut, the link counts as fast again.
    clock.advance(600_000)
    await expectCut(2_000 + 500, large)
  })

  it('is not cut while it sends a batch for longer than the silence limit', async () => {
    const { proxy, clock, client } = await behindProxy()
    await client.stats()
    proxy.hold('requests')
    const batch = Array.from({ length: 4 }, (_, index) => ({ id: `m${index}`, bytes: Buffer.alloc(1_000_000) }))
    const enqueuing = client.enqueue(...batch)
    await tick()
    clock.advance(500 + 2_000 + 4_000 - 1)
    proxy.resume()
    expect(await enqueuing).toEqual(batch.map(() => 'enqueued'))
  })

  it('has no timer while no reply is pending', async () => {
    const { clock, client } = await behindProxy()
    await client.stats()
    expect(clock.pending).toBe(0)
  })
})

describe('an attempt to connect', () => {
  ignoreStalls()

  it('gives up after 5 s, then after 10 s, and after 5 s again when an attempt was quick', async () => {
    const { proxy, backend, clock, client } = await behindProxy()
    const expectTimeout = async (ms: number) => {
      expect(await settledAfter(clock, ms, client.stats())).toMatchObject(saying(`no connection within ${ms} ms`))
      clock.advance(100)
    }
    proxy.hold()
    for (const ms of [5_000, 10_000, 10_000, 10_000]) await expectTimeout(ms)
    proxy.resume()
    await client.stats()
    proxy.resetAll()
    await until('the client has noticed', () => !backend.isConnected)
    proxy.hold()
    await expectTimeout(5_000)
  })

  it('begins 100 ms after its request if the last attempt has just failed', async () => {
    const { proxy, clock, client } = await behindProxy()
    await proxy.refuse()
    expect(await failureOf(() => client.stats())).toMatchObject(saying('ECONNREFUSED'))
    await proxy.accept()
    const stats = client.stats()
    await tick()
    expect([clock.delays, proxy.connections]).toEqual([[100, 5_000], 0])
    clock.advance(100)
    expect(await stats).toMatchObject({ ready: 0 })
  })
})

describe('the connection for hints', () => {
  ignoreStalls()

  async function listening() {
    const network = await behindProxy()
    const kinds: string[] = []
    const subscription = network.client.driver.arrivals().subscribe(({ kind }) => kinds.push(kind))
    onTestFinished(() => subscription.unsubscribe())
    await until('it listens', () => kinds.length === 1)
    return { ...network, kinds }
  }

  it('gets a ping every 5 s, and is replaced if one has no reply by the next', async () => {
    const { proxy, backend, clock, client, kinds } = await listening()
    /** The server answers in order. So the pings so far have their replies when it confirms a new subscription. */
    const answeredPings = async () => {
      await firstValueFrom(new Client(backend).driver.arrivals())
      return proxy.count(named('ping'))
    }
    for (const pings of [0, 1]) {
      clock.advance(4_999)
      expect(await answeredPings()).toBe(pings)
      clock.advance(1)
      expect(await answeredPings()).toBe(pings + 1)
    }
    proxy.hold()
    clock.advance(10_000)
    await until('it is down', () => kinds.length === 2)
    proxy.resume()
    clock.advance(50)
    await until('it is up', () => kinds.length === 3)
    expect(kinds).toEqual(['up', 'down', 'up'])
    expect(new Set(proxy.commands.map(({ connection }) => connection)).size).toBe(3)
    await client.claim()
    await client.enqueue('a')
    await until('a hint has come', () => kinds.includes('ready'))
  })

  it('pauses 50 ms longer after each failure, at most 2 s, and reports the outage once', async () => {
    const { proxy, clock, kinds } = await listening()
    const nextPause = async () => {
      // The timer of 5 s is that of the ping.
      await until('the attempt has failed', () => clock.delays.some((ms) => ms < 5_000))
      return clock.delays[0] as number
    }
    await proxy.refuse()
    await server.command('CLIENT', 'KILL', 'TYPE', 'pubsub')
    for (let failures = 1; failures <= 42; failures += 1) {
      const pauseMs = await nextPause()
      expect(pauseMs).toBe(Math.min(50 * failures, 2_000))
      if (failures === 42) await proxy.accept()
      clock.advance(pauseMs)
    }
    await until('it is up', () => kinds.length === 3)
    expect(kinds).toEqual(['up', 'down', 'up'])
    await server.command('CLIENT', 'KILL', 'TYPE', 'pubsub')
    expect(await nextPause()).toBe(50)
  })
})

describe('a close', () => {
  it('waits 500 ms for a reply, and leaves no timer', async () => {
    const { proxy, clock, client } = await behindProxy()
    await client.stats()
    proxy.hold('replies')
    const stats = watched(client.stats())
    await settledAfter(clock, 500, client.driver.close())
    expect(await stats.result).toMatchObject({ name: 'ClosedError' })
    expect(clock.pending).toBe(0)
  })

  it('ends under the fake timers of a test runner', async () => {
    const queue = queueOn(backendOn(server.url))
    vi.useFakeTimers()
    onTestFinished(() => void vi.useRealTimers())
    await queue.enqueue('a')
    expect(await (await queue.receive())?.ack()).toBe('settled')
    await queue.close()
  })
})
