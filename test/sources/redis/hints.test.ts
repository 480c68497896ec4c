/** Hints and replies travel on two connections, so either may overtake the other. */
import { firstValueFrom } from 'rxjs'
import { expect, it, onTestFinished } from 'vitest'
import { DriverClient } from '../../support/driver-client.js'
import { startRedis } from '../../support/servers/redis-server.js'
import { startRelay } from '../../support/servers/relay.js'
import { followed } from '../../support/traffic.js'
import { turn, until } from '../../support/wait.js'
import { Rig, urlOf } from './rig.js'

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
  await turn()
  passReply()

  const delivery = await receiving
  await until('the signal aborts', () => delivery?.signal.aborted === true)
  expect(await delivery?.release()).toBe('settled')
})
