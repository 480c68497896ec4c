/**
 * The scenarios of `brokerConformance` (`conformance.ts`) that test an adapter under production troubles: a slow
 * reader, unusual messages, a blocked event loop and a bad network. They check the result, which is usually that each
 * message is handled once, in its first delivery.
 *
 * They use a lease that is longer than the test. A message that the adapter has dropped is therefore never redelivered,
 * and the test fails.
 */
import { deepStrictEqual, ok } from 'node:assert'
import { type BrokerSourceOptions, brokerSource } from '../../broker/source.ts'
import type { Delivery } from '../../contract/api/delivery.ts'
import type { QueueSource } from '../../contract/api/source.ts'
import { bytes, json } from '../../contract/codecs/codec.ts'
import type { Summary } from '../../contract/monitoring/events.ts'
import { REAL_CLOCK as clock, sleep, waitAtMost } from '../../contract/runtime/clock.ts'
import { deadLetter } from '../../operators/dead-letter.ts'
import { mergeMap } from '../../operators/merge-map.ts'
import { pipe } from '../../pipe.ts'
import { Queue } from '../../queue.ts'
import { run } from '../../sinks/run.ts'
import { toQueue } from '../../sinks/to-queue.ts'
import { MemoryBackend } from '../../sources/memory/backend.ts'
import type { OddMessage, Probe } from './fixture.ts'
import { BODY_BYTES, type Link } from './link.ts'

export const LONG_LEASE_MS = 120_000
/** How long a scenario waits for an expected event. Only a failing test waits this long. */
const PATIENCE_MS = 20_000
/**
 * How long a simulated network problem lasts. It is long enough to trigger a client timeout that counts from the start
 * of the request.
 */
const TROUBLE_MS = 3_000

const text = (body: string): Uint8Array => new TextEncoder().encode(body)

const ODD_MESSAGES: readonly OddMessage[] = [
  { bytes: text('plain text') },
  { bytes: text('') },
  { bytes: Uint8Array.of(0x4d, 0xfc, 0x00, 0xff) },
  { bytes: text('an id of 250 bytes'), id: 'ü'.repeat(125) },
  { bytes: text('a long id'), id: 'i'.repeat(600) },
  { bytes: text('an ill-formed id'), id: 'a\ud800' },
  { bytes: text('a reserved id'), id: '@request/1' },
  { bytes: text('a shared id'), id: 'order-7' },
  { bytes: text('the same id'), id: 'order-7' },
  { bytes: text('a long key'), key: 'k'.repeat(600) },
  { bytes: text('a long header'), headers: { long: 'h'.repeat(10_000) } },
  { bytes: text('odd headers'), headers: JSON.parse('{"__proto__":"a","constructor":"b","toString":"größer"}') },
]

export async function movesUndecodableBodies(probe: Probe): Promise<void> {
  const [good, bad] = [await sendNumbers(probe, 3), ['"a"', '"b"', '"c"']]
  for (const body of bad) await probe.fixture.send(body)
  const decode = (stored: Uint8Array): string => {
    if (stored[0] === 0x22) throw new Error('no number')
    return String(json().decode(stored))
  }
  await withQueue(async (dead) => {
    const worker = new Worker()
    const source = sourceOf(probe, { codec: { name: 'numbers', encode: text, decode } })
    const flow = pipe(source, deadLetter({ to: dead as Queue<never>, all: true }), mergeMap(worker.handle, 2))
    const isDone = async () => worker.count >= good.length && (await dead.stats()).ready >= bad.length
    await runUntil(isDone, (signal) => run(flow, { signal }))
    worker.expectEachOnce(good)
    deepStrictEqual(await bodiesIn(dead), bad.map(hexOf))
  })
}

export async function waitsForSlowReader(probe: Probe, pauseMs: number): Promise<void> {
  // First request four messages from the empty queue. An adapter may then subscribe, or leave a request open, for more
  // messages than the later calls want.
  const terms = { leaseMs: LONG_LEASE_MS, waitMs: 0, lanes: 4, signal: probe.signal }
  deepStrictEqual(await probe.broker.receive(4, terms), [])
  const bodies = await sendNumbers(probe, 3)
  await sleep(clock, pauseMs)
  const worker = new Worker()
  await waitUntil('all messages have arrived', async () => {
    for (const { receipt, bytes, deliveryCount = 1 } of await probe.broker.receive(1, terms)) {
      worker.handle({ payload: json().decode(bytes), deliveryCount })
      await probe.broker.ack(receipt)
    }
    return worker.count >= bodies.length
  })
  worker.expectEachOnce(bodies)
}

export async function movesOddMessages(probe: Probe): Promise<void> {
  const { fixture } = probe
  ok(fixture.sendOdd, 'with the option oddMessages, the fixture must have sendOdd')
  const sent: string[] = []
  for (const message of ODD_MESSAGES) if ((await fixture.sendOdd(message)) !== false) sent.push(hexOf(message.bytes))
  ok(sent.length > 0, 'sendOdd has refused all messages')
  await withQueue(async (queue) => {
    const source = sourceOf(probe, { codec: bytes() })
    const isDone = async () => (await queue.stats()).ready >= sent.length
    await runUntil(isDone, (signal) => toQueue(source, queue, ({ payload }) => payload, { signal }))
    deepStrictEqual(await bodiesIn(queue), sent.sort())
  })
}

export async function outlastsBlockedEventLoop(probe: Probe, blockMs: number): Promise<void> {
  await probe.fixture.send('0')
  const worker = new Worker()
  const block = async (delivery: Delivery<unknown>): Promise<void> => {
    worker.handle(delivery)
    if (delivery.payload !== 0) return
    // Wait until the second concurrency slot has requested a message, so that the response arrives while the event loop
    // is blocked.
    await sleep(clock, 100)
    const sending = probe.fixture.send('1')
    await clock.yieldToEventLoop()
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, blockMs)
    await sending
  }
  const flow = pipe(sourceOf(probe), mergeMap(block, 2))
  await runUntil(
    () => worker.count >= 2,
    (signal) => run(flow, { signal }),
  )
  worker.expectEachOnce(['0', '1'])
}

export async function receivesOverSlowLink(probe: Probe, link: Link): Promise<void> {
  const bodies = await sendOverSlowLink(probe, link)
  const worker = new Worker()
  await worker.runUntil(probe, () => worker.count >= bodies.length)
  worker.expectEachOnce(bodies)
}

export async function stopsOverSlowLink(probe: Probe, link: Link): Promise<void> {
  const bodies = await sendOverSlowLink(probe, link)
  const worker = new Worker()
  const stopsAt = clock.now() + TROUBLE_MS / 3
  await worker.runUntil(probe, () => clock.now() >= stopsAt)
  link.heal()
  await worker.runUntil(probe, () => worker.count >= bodies.length)
  // Do not check the delivery counts, because the shutdown has released some messages.
  deepStrictEqual(worker.payloads, bodies)
}

export async function outlastsHungRequest(probe: Probe, link: Link): Promise<void> {
  const bodies = await sendNumbers(probe, 40, BODY_BYTES)
  // Let some messages through before the hang, because an adapter may start concurrent requests only after it has seen
  // a backlog.
  const hang = link.hangAfter(14)
  const worker = new Worker()
  const hanging = async (): Promise<void> => {
    await waitAtMost(clock, PATIENCE_MS, hang.began.promise)
    ok(hang.connection, 'no message has passed the proxy: connect to the port that open() gets')
    const { count } = worker
    await sleep(clock, TROUBLE_MS)
    await waitUntil(
      'messages from other connections are handled while one connection hangs',
      () => !hang.hasOthers || worker.count > count,
    )
  }
  const ends = await Promise.allSettled([
    hanging().finally(() => link.heal()),
    worker.runUntil(probe, () => worker.count >= bodies.length),
  ])
  for (const end of ends) if (end.status === 'rejected') throw end.reason
  worker.expectEachOnce(bodies)
}

/** A test handler that records the payloads that it receives, and which of them were redelivered. */
class Worker {
  readonly #payloads: string[] = []
  readonly #repeated: string[] = []

  get count(): number {
    return this.#payloads.length
  }

  get payloads(): string[] {
    return this.#payloads.toSorted((one, other) => Number(one) - Number(other))
  }

  handle = ({ payload, deliveryCount }: Pick<Delivery<unknown>, 'payload' | 'deliveryCount'>): void => {
    this.#payloads.push(String(payload))
    if (deliveryCount > 1) this.#repeated.push(String(payload))
  }

  runUntil(probe: Probe, isDone: () => boolean): Promise<void> {
    return runUntil(isDone, (signal) => run(pipe(sourceOf(probe), mergeMap(this.handle, 32)), { signal }))
  }

  expectEachOnce(bodies: readonly string[]): void {
    deepStrictEqual(this.payloads, bodies)
    ok(
      this.#repeated.length === 0,
      `the messages ${this.#repeated} were redelivered, so the adapter has wasted a delivery of each`,
    )
  }
}

function sourceOf<T = unknown>({ broker }: Probe, options: BrokerSourceOptions<T> = {}): QueueSource<T> {
  return brokerSource('conformance', broker, { leaseMs: LONG_LEASE_MS, onWarning: () => {}, ...options })
}

/**
 * Sends `count` messages with the bodies 0, 1, 2 and so on, each padded with spaces to `size` bytes. Returns the
 * unpadded bodies.
 */
async function sendNumbers({ fixture }: Probe, count: number, size = 0): Promise<string[]> {
  const bodies = Array.from({ length: count }, (_, number) => String(number))
  for (const body of bodies) await fixture.send(body.padEnd(size))
  return bodies
}

async function sendOverSlowLink(probe: Probe, link: Link): Promise<string[]> {
  const [count, size] = [8, 100_000]
  const bodies = await sendNumbers(probe, count, size)
  link.bytesPerMs = (count * size) / TROUBLE_MS
  return bodies
}

/**
 * Runs a sink, and shuts it down when `isDone` returns true. Rejects if the sink fails, or if the shutdown leaves a
 * message claimed.
 */
async function runUntil(isDone: () => unknown, sink: (signal: AbortSignal) => Promise<Summary>): Promise<void> {
  const stop = new AbortController()
  const running = sink(stop.signal)
  const waiting = waitUntil('all messages have arrived', () => stop.signal.aborted || isDone())
  await Promise.race([running, waiting]).catch(() => {})
  stop.abort()
  const [{ abandoned }] = await Promise.all([running, running.then(() => waiting)])
  ok(abandoned === 0, `the stop has abandoned ${abandoned} messages`)
}

async function waitUntil(what: string, holds: () => unknown): Promise<void> {
  const endsAt = clock.now() + PATIENCE_MS
  while (!(await holds())) {
    ok(clock.now() < endsAt, `timed out after ${PATIENCE_MS} ms while waiting until ${what}`)
    await sleep(clock, 20)
  }
}

async function withQueue(use: (queue: Queue<Uint8Array>) => Promise<void>): Promise<void> {
  const backend = new MemoryBackend(undefined)
  await use(new Queue('moved', { backend, codec: bytes() })).finally(() => backend.close())
}

async function bodiesIn(queue: Queue<Uint8Array>): Promise<string[]> {
  const bodies: string[] = []
  for (let body = await queue.tryTake(); body; body = await queue.tryTake()) bodies.push(hexOf(body))
  return bodies.sort()
}

function hexOf(body: string | Uint8Array): string {
  return Buffer.from(body).toString('hex')
}
