import { type Broker, type BrokerMessage, type BrokerSourceOptions, brokerSource } from 'millrace/broker'
import { vi } from 'vitest'
import { pass } from '../support/fake-clock.ts'

/** A broker with leases and long polls, which deletes a message after `limit` deliveries. */
export function setUp(
  given: Partial<BrokerMessage>[],
  limit = 21,
  options: BrokerSourceOptions<string> = {},
  more = {},
) {
  const stored = given.map((fields, index) => ({
    id: `${index}`,
    bytes: Buffer.from('"a"'),
    count: 0,
    at: 0,
    ...fields,
  }))
  type Stored = (typeof stored)[number]
  const acked: Stored[] = []
  const isLeft = (each: Stored) => !acked.includes(each) && (each.count < limit || each.at > Date.now())
  const hide = (each: Stored, ms: number) => Object.assign(each, { at: Date.now() + ms })
  const ready = () => stored.filter((each) => each.at <= Date.now() && isLeft(each))
  const broker = {
    async receive(max, { leaseMs, waitMs }) {
      for (let waited = 0; waited < waitMs && ready().length === 0; waited += 50) await pass(50)
      return ready()
        .slice(0, max)
        .map((each) => ({ deliveryCount: ++hide(each, leaseMs).count, ...each, receipt: each }))
    },
    ack: (each) => acked.push(each),
    release: vi.fn(hide),
    extend: vi.fn(hide),
    deliveryLimit: () => ({ deliveries: limit, allowsLoss: true }),
    ...more,
  } satisfies Broker<Stored>
  const warnings: string[] = []
  const onWarning = ({ code, message }) => warnings.push(`${code}: ${message}`)
  const source = brokerSource<string>('orders', broker, { onWarning, ...options })
  const stopAfter = async (ms: number, work: Promise<unknown>) => {
    await pass(ms)
    await Promise.all([source.stop(), work])
  }
  return { broker, source, stored, acked, warnings, stopAfter }
}
