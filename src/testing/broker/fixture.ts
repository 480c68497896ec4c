/** The fixture that an adapter's author gives to `brokerConformance`, and the probe with which the scenarios read a queue. */
import { ok } from 'node:assert'
import { checkMessages } from '../../broker/answers.ts'
import type { Broker, BrokerMessage } from '../../broker/broker.ts'
import { REAL_CLOCK as clock, sleep } from '../../contract/runtime/clock.ts'

/** A message as a producer in any language may send it. */
export interface OddMessage {
  readonly bytes: Uint8Array
  /** Leave it out if the broker chooses the ids, or drops a message whose id it knows. */
  readonly id?: string
  readonly key?: string
  readonly headers?: Readonly<Record<string, string>>
}

export interface BrokerAddress {
  /** Default `'127.0.0.1'`. */
  readonly host?: string
  readonly port: number
}

/** An adapter on an empty queue of its own. */
export interface BrokerFixture {
  readonly broker: Broker
  /** Puts a message with this body into the queue. The body is JSON. May be async. */
  send(body: string): unknown
  /**
   * For the option `oddMessages`. Puts a message into the queue, with those of its fields that the broker has. Returns `false` if the
   * broker or its client refuses the message. May be async.
   */
  sendOdd?(message: OddMessage): unknown
  /** Runs after the test. May be async. */
  close?(): unknown
}

/** A probe polls so many times in one span. */
const POLLS = 20

/**
 * Receives one message at a time. Its waits are measured in spans, and a span is the lease of the tests that wait for one.
 *
 * The machine may stand still for longer than a lease. So the probe counts its polls, and blames the adapter for a message only if
 * that message has come too early by the wall clock.
 */
export class Probe {
  readonly fixture: BrokerFixture
  readonly leaseMs: number
  readonly spanMs: number
  readonly broker: Broker
  readonly #stop = new AbortController()

  constructor(fixture: BrokerFixture, leaseMs: number, spanMs: number) {
    this.fixture = fixture
    this.leaseMs = leaseMs
    this.spanMs = spanMs
    this.broker = fixture.broker
  }

  get signal(): AbortSignal {
    return this.#stop.signal
  }

  async receive(waitMs: number): Promise<BrokerMessage | undefined> {
    const messages = await this.broker.receive(1, { leaseMs: this.leaseMs, waitMs, signal: this.#stop.signal })
    checkMessages('the test', messages, 1)
    return messages[0]
  }

  async claimNew(): Promise<BrokerMessage> {
    await this.fixture.send('"a"')
    return this.next()
  }

  async next(): Promise<BrokerMessage> {
    let polls = 0
    const message = await this.#poll(() => polls++ < 2.5 * POLLS)
    ok(message, `no message came within ${2.5 * this.spanMs} ms`)
    return message
  }

  /** Resolves to the first message that comes within so many spans. */
  watch(spans: number): Promise<BrokerMessage | undefined> {
    return this.#poll(this.begin(spans))
  }

  /** Begins a time of so many spans. The returned function tells whether that time still lasts. */
  begin(spans: number): () => boolean {
    const endsAt = Date.now() + spans * this.spanMs
    return () => Date.now() < endsAt
  }

  async close(): Promise<void> {
    this.#stop.abort()
    await this.broker.close?.()
    await this.fixture.close?.()
  }

  async #poll(goesOn: () => boolean): Promise<BrokerMessage | undefined> {
    for (; goesOn(); await sleep(clock, this.spanMs / POLLS)) {
      const message = await this.receive(0)
      if (message) return message
    }
    return undefined
  }
}
