import { randomUUID } from 'node:crypto'
import { type BrokerSourceOptions, brokerSource, type RabbitMqOptions, rabbitMq } from 'millrace/broker'
import { onTestFinished, vi } from 'vitest'
import type { clients } from '../support/clients/index.js'

export type Connection = Awaited<ReturnType<typeof clients.connectAmqp>>

/** Declares a queue, fills it, and makes sources that count their subscriptions and keep their warnings. */
export async function declareQueue(
  connection: Connection,
  bodies: readonly string[],
  args: object = {},
  declared: object = {},
) {
  const name = randomUUID()
  const channel = await connection.createConfirmChannel()
  onTestFinished(() => channel.close())
  await channel.assertQueue(name, { arguments: args, ...declared })
  for (const body of bodies) channel.sendToQueue(name, Buffer.from(body))
  await channel.waitForConfirms()
  const [cancels, fetches, pushes] = [vi.fn(), vi.fn(), vi.fn()]
  /** Returns how many subscriptions are open. */
  const subscribes = vi.fn((): number => subscribes.mock.calls.length - cancels.mock.calls.length)
  const confirmedCancels = vi.fn()
  const warnings: string[] = []
  async function createChannel() {
    const opened = await connection.createChannel()
    const counted =
      (count: () => void, call: (...all: unknown[]) => unknown) =>
      (...all: unknown[]) => {
        count()
        return call.apply(opened, all)
      }
    const { cancel } = opened
    opened.on('delivery', pushes)
    return Object.assign(opened, {
      consume: counted(subscribes, opened.consume),
      cancel: counted(cancels, (tag) => cancel.call(opened, tag).finally(confirmedCancels)),
      get: counted(fetches, opened.get),
    })
  }
  function sourceOf(options: BrokerSourceOptions<number> = {}, ofAdapter: RabbitMqOptions = {}) {
    const onWarning = ({ code }) => warnings.push(code)
    // Most tests end no message, and count subscriptions. So the adapter must not subscribe to learn the queue's type.
    const adapter = rabbitMq({ createChannel }, name, { deliveryLimit: -1, ...ofAdapter })
    const source = brokerSource<number>(name, adapter, { onWarning, ...options })
    onTestFinished(async () => void (await source.stop()))
    return source
  }
  const ready = async () => (await channel.checkQueue(name)).messageCount
  return { name, channel, subscribes, confirmedCancels, fetches, pushes, warnings, sourceOf, ready }
}
