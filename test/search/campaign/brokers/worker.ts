/** One process of a round on a broker. At SIGUSR2 it stops its pipeline and starts it again. It exits by itself after `end`. */
import { openSync, writeSync } from 'node:fs'
import type { MillraceWarning, QueueSource } from 'millrace'
import { type Broker, brokerSource } from 'millrace/broker'
import type { RigQueue } from '../../../support/broker/rigs/rig.ts'
import { Random } from '../../../support/random.ts'
import { pause } from '../../../support/real-time.ts'
import { App, isOwnStop } from '../../workload/pipelines/app.ts'
import { compile } from '../../workload/pipelines/source.ts'
import type { ProcessOrders } from '../host.ts'
import { BROKERS, LEASE_MS, MAX_DELIVERIES, openRefused, type Plan } from './plan.ts'
import { idIn, type Note } from './rules.ts'

interface Orders extends ProcessOrders {
  readonly plan: Plan
  readonly port: number
}

const { name, seed, notes, plan, port }: Orders = JSON.parse(process.argv[2] as string)
const file = openSync(notes, 'w')
// The write blocks. So `kill -9` cannot come between the end of a call and its note.
const note = (each: Note): void =>
  void writeSync(file, `${JSON.stringify({ at: Date.now(), process: name, ...each })}\n`)
const onWarning = ({ code, message }: MillraceWarning): void => note({ type: 'warned', code, message })
const random = new Random(seed)

let shutdown = new AbortController()
let sources: QueueSource<string>[] = []
let hasEnded = false
const exitAsOrphan = () => process.exit(1)
process.on('disconnect', exitAsOrphan)
process.on('SIGUSR2', () => shutdown.abort())
process.on('message', () => {
  hasEnded = true
  shutdown.abort()
  // A loop that stops at its next value would wait for ever.
  for (const source of sources) void source.stop()
})

const queues = new Map<string, RigQueue>()
for (const [input, queue] of Object.entries(plan.queues)) queues.set(input, await open(queue))
const adapters = new Map([...queues].map(([input, { broker }]) => [input, withNotes(broker, input)]))
const refused = openRefused(plan)
const main = compile(plan.pipeline)
const app = new App({ random, refused, source: openSource, note })
process.send?.('ready')
const pausing = pauseNowAndThen(random.split())

while (!hasEnded) {
  shutdown = new AbortController()
  await main(app, shutdown.signal).catch((error) => {
    if (!isOwnStop(error, shutdown.signal)) throw error
  })
  // An unsubscribe and a destroyed stream do not wait for the stop.
  await Promise.all(sources.map((source) => source.stop()))
  sources = []
  note({ type: 'ended' })
}
await pausing
await Promise.all([refused, ...queues.values()].map((queue) => queue.close()))
process.off('disconnect', exitAsOrphan)
process.disconnect()

/** The broker may be down when a process starts. */
function open(queue: string): Promise<RigQueue> {
  return BROKERS[plan.broker].rig.open(port, queue, LEASE_MS).catch(() => pause(300).then(() => open(queue)))
}

/** A pause is no fault, so pauses come in peace too. */
async function pauseNowAndThen(own: Random): Promise<void> {
  while (!hasEnded) {
    await pause(own.below(2_000))
    app.setPaused(true)
    await pause(own.span(1_000))
    app.setPaused(false)
  }
}

function withNotes(broker: Broker, input: string): Broker {
  async function receive(...call: Parameters<Broker['receive']>) {
    const messages = await broker.receive(...call)
    for (const { bytes, deliveryCount } of messages)
      if (deliveryCount === 1) note({ type: 'arrived', input, id: idIn(bytes) })
    return messages
  }
  return { ...broker, receive }
}

function openSource(input: string, options: object | undefined): QueueSource<string> {
  const bounds = { drainMs: random.pick([0, 0, 1_000]), graceMs: random.pick([0, 2_000]) }
  const settings = { leaseMs: LEASE_MS, maxDeliveries: MAX_DELIVERIES, onWarning, ...bounds, ...options }
  const source = brokerSource<string>(input, adapters.get(input) as Broker, settings)
  source.events.subscribe(({ type }) => (type === 'released' || type === 'circuit-opened') && note({ type }))
  sources.push(source)
  return source
}
