/** Where the messages of a pipeline come from: a plain queue, a queue with limits, or the broker of the test kit. */
import type { Delivery, Queue, QueueOptions, QueueSource } from 'millrace'
import { type BrokerSourceOptions, brokerSource } from 'millrace/broker'
import type { Claim } from 'millrace/driver'
import { type OpenQueue, openQueueOf } from '../../../../src/engine/store/open-queue.ts'
import { queueBroker } from '../../../../src/testing/broker/queue-broker.ts'
import type { Random } from '../../../support/random.ts'
import { tenantOf } from '../../workload/pipelines/model.ts'

const MAX_DELIVERIES = 5

export interface Store {
  readonly isBroker?: true
  readonly settings?: Pick<QueueOptions<string>, 'perKey' | 'limits' | 'rate' | 'maxDeliveries'>
  /** The messages of each queue have so many keys. A broker source gets them from a function. */
  readonly keys?: number
}

export function drawStore(random: Random): Store {
  if (random.chance(0.5)) return {}
  if (random.chance(0.4)) return { isBroker: true }
  return random.pick<Store>([
    { settings: { perKey: { concurrency: random.pick([1, 1, 2]) } }, keys: 1 + random.span(12) },
    { settings: { limits: { maxClaimed: 1 + random.span(24) } } },
    { settings: { rate: { limit: 1 + random.span(12), perMs: random.pick([100, 1_000]) } } },
  ])
}

/** The queue behind a broker ends no message by itself. */
export function settingsOf({ isBroker, settings }: Store): Omit<QueueOptions<string>, 'backend'> {
  return { maxDeliveries: isBroker ? 1_000 : MAX_DELIVERIES, ...settings }
}

/** Shows a queue as a broker. The claim in that queue becomes `delivery.raw`. */
export function asBroker(
  queue: Queue<string>,
  options: BrokerSourceOptions<string>,
  { keys }: Store,
): QueueSource<string> {
  const broker = queueBroker(openQueueOf(queue) as OpenQueue<string>)
  const receive: typeof broker.receive = async (max, terms) =>
    (await broker.receive(max, terms)).map((message) => ({ ...message, raw: message.receipt }))
  const keyed = keys && { key: ({ payload }: { payload: string }) => tenantOf(payload, keys) }
  return brokerSource(queue.name, { ...broker, receive }, { ...options, ...keyed, maxDeliveries: MAX_DELIVERIES })
}

export function fenceOf({ fence, raw }: Delivery<string>): number {
  return (raw as Claim | undefined)?.fence ?? fence
}
