/** Hints and replies travel on two connections. So either may overtake the other, and a hint may get lost. */
import { type Backend, RequestFailedError } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { firstValueFrom } from 'rxjs'
import { describe, expect, it, onTestFinished } from 'vitest'
import { DriverClient } from '../../support/driver-client.ts'
import { failAll } from '../../support/queue/letters/routing.ts'
import { withoutPoll } from '../../support/rig.ts'
import { startRedis } from '../../support/servers/redis-server.ts'
import { startRelay } from '../../support/servers/relay.ts'
import { backendByHand } from '../../support/sources/redis/harness.ts'
import { Rig, urlOf } from '../../support/sources/redis/rig.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import { connects, followed } from '../../support/traffic.ts'
import { tick, until } from '../../support/wait.ts'

ignoreStalls()

it('a cancel aborts the signal, although it came before the subscription, and that overtakes the claim', async () => {
  const rig = new Rig(onTestFinished)
  const server = await rig.use(startRedis())
  const relay = await rig.use(startRelay(server.port))
  const backend = rig.backend(urlOf(relay))
  // No renewal comes in time to report the cancel.
  const queue = rig.queue(backend, { leaseMs: 600_000 })
  const peer = rig.queue(rig.backend(server.url), {}, queue.name)
  await queue.enqueue('a', { id: 'a' })
  followed(rig.queue(backend))
  await until('there is a connection for hints', () => relay.subscribers === 1)

  const passSubscription = relay.hold('requests', ({ subscribes }) => subscribes)
  const passReply = relay.hold('replies', ({ subscribes }) => !subscribes)
  const receiving = queue.receive()
  await until('the server has granted the claim', async () => (await peer.stats()).claimed === 1)
  expect(await peer.cancel('a')).toBe('cancelling')
  passSubscription()
  // The server confirms subscriptions in their order.
  await firstValueFrom(new DriverClient(backend, 'later').driver.arrivals())
  await tick()
  passReply()

  const delivery = await receiving
  await until('the signal aborts', () => delivery?.signal.aborted === true)
  expect(await delivery?.release()).toBe('settled')
})

it('a request that dies into another backend rejects with its own error, although the hint carries an ack', async () => {
  const rig = new Rig(onTestFinished)
  const backend = rig.backend((await rig.use(startRedis())).url)
  const queue = rig.queue(backend)
  const error = queue.request('a', { timeoutMs: 600_000 }).catch((error) => error)
  await until('the request waits', async () => (await queue.size()) === 1)
  // The server confirms subscriptions in their order.
  await firstValueFrom(new DriverClient(backend, 'later').driver.arrivals())
  await failAll(queue, rig.queue(memoryBackend()))
  expect(await error).toEqual(new RequestFailedError('Error: no'))
})

describe('a lost hint', () => {
  /** Fulfils when a consumer has subscribed, and has found its queue empty after that. */
  async function waiting(prepare: (backend: Backend) => Backend = (backend) => backend) {
    const rig = new Rig(onTestFinished)
    const server = await rig.use(startRedis())
    const relay = await rig.use(startRelay(server.port))
    const { backend, clock } = backendByHand(urlOf(relay))
    const queue = rig.queue(prepare(backend))
    const consumer = followed(queue)
    await until('it listens', () => relay.subscribers === 1)
    await firstValueFrom(new DriverClient(backend, 'later').driver.arrivals())
    for (const _ of ['the first claim', 'the claim after the subscription']) await queue.stats()
    return { relay, clock, consumer, producer: rig.queue(rig.backend(server.url), {}, queue.name) }
  }

  it.each(['before', 'while'])(
    'that was published %s the client subscribed again is made up by a read after the subscription',
    async (when) => {
      const { relay, clock, consumer, producer } = await waiting(withoutPoll)
      relay.reset(({ subscribes }) => subscribes)
      await until('the client pauses', () => clock.delays.includes(50))
      const enqueuing = producer.enqueue('a', { id: 'a' })
      if (when === 'before') await enqueuing
      clock.advance(50)
      await until('it has come', () => consumer.seen.length === 1)
      await until('the source has reconnected', () => connects(consumer.events).length === 2)
      expect([consumer.seen, connects(consumer.events)]).toEqual([['a 1'], ['reconnecting', 'reconnected']])
      await enqueuing
    },
  )

  it('is made up by the poll until the client notices that its connection is half-open', async () => {
    const { relay, consumer, producer } = await waiting()
    expect(relay.deafen(({ subscribes }) => subscribes)).toBe(1)
    await producer.enqueue('a', { id: 'a' })
    await until('it has come', () => consumer.seen.length === 1)
    expect([consumer.seen, relay.made]).toEqual([['a 1'], 2])
  })
})
