/** A flow with a concurrency of 0, on a real RabbitMQ. The test lets the adapter's minute pass at once. */
import { type Delivery, mergeMap, pipe, run } from 'millrace'
import { brokerSource, rabbitMq } from 'millrace/broker'
import { BehaviorSubject } from 'rxjs'
import { expect, it, onTestFinished, vi } from 'vitest'
import { REAL_CLOCK } from '../../src/contract/runtime/clock.ts'
import { numbers } from '../support/broker/rigs/rig.ts'
import { gate, until } from '../support/wait.ts'
import { type Connection, declareQueue } from './rabbit-mq-queue.ts'

const QUORUM = { 'x-queue-type': 'quorum', 'x-delivery-limit': 20 }

export function givesBackInPause(connection: Connection): void {
  it.for([
    { name: 'a quorum queue with a backlog', count: 90, args: QUORUM },
    { name: 'a quorum queue without one', count: 40, args: QUORUM },
    { name: 'a single active consumer', count: 90, args: { ...QUORUM, 'x-single-active-consumer': true } },
    { name: 'an auto-delete queue', count: 40, args: {}, declared: { autoDelete: true } },
  ])('a pause gives the prefetch back, and keeps the order of $name', async ({ count, args, declared }) => {
    const { name, channel, ready } = await declareQueue(connection, ['0'], args, declared)
    const { now, after } = REAL_CLOCK
    onTestFinished(() => void Object.assign(REAL_CLOCK, { now, after }))
    const minute = gate()
    REAL_CLOCK.after = (ms, run, options) => {
      if (ms === 60_000 && REAL_CLOCK.now === now) void minute.promise.then(run)
      return after(ms, run, options)
    }
    const lanes = new BehaviorSubject(50)
    const adapter = rabbitMq(connection, name, { deadLetters: 'reject' })
    const receive = vi.spyOn(adapter, 'receive')
    const source = brokerSource<number>(name, adapter, { leaseMs: 600_000, onWarning() {} })
    const payloads: number[] = []
    const work = ({ payload }: Delivery<number>) => payloads.push(payload) === 1 && lanes.next(0)
    const working = run(pipe(source, mergeMap(work, lanes)))
    await until('the flow has paused', () => lanes.value === 0)
    await receive.mock.results.at(-1)?.value
    for (const body of numbers(count).slice(1)) channel.sendToQueue(name, Buffer.from(`${body}`))
    await channel.waitForConfirms()
    await until('the messages have come', async () => (await ready()) === Math.max(0, count - 51))
    REAL_CLOCK.now = () => now() + 61_000
    minute.open()
    await until('all but one are back', async () => (await ready()) === count - 2)
    lanes.next(50)
    await until('all have run', () => payloads.length === count)
    await Promise.all([source.stop(), working])
    expect(payloads.map(String)).toEqual(numbers(count))
  })
}
