/**
 * Declares `BrokerFixture`, which an adapter's author passes to `brokerConformance`. Also defines `Probe`, the helper
 * with which the suite's scenarios receive messages from that fixture.
 */
import { ok } from 'node:assert'
import { checkMessages } from '../../broker/answers.ts'
import type { Broker, BrokerMessage } from '../../broker/broker.ts'
import { REAL_CLOCK as clock, sleep } from '../../contract/runtime/clock.ts'

/**
 * An unusual message, such as a producer in another language might send. `brokerConformance` passes it to your
 * fixture's `sendOdd`.
 */
export interface OddMessage {
  readonly bytes: Uint8Array
  /** The message's id. Do not send it if the broker assigns ids itself, or if it drops messages with a duplicate id. */
  readonly id?: string
  readonly key?: string
  readonly headers?: Readonly<Record<string, string>>
}

export interface BrokerAddress {
  /** The broker's host name or IP address. Default `'127.0.0.1'`. */
  readonly host?: string
  readonly port: number
}

/**
 * What `brokerConformance` needs for one test: your adapter, connected to a new and empty queue, and a way to send
 * messages to that queue.
 */
export interface BrokerFixture {
  readonly broker: Broker
  /** Sends a message with this JSON text as its body to the queue. May be async. */
  send(body: string): unknown
  /**
   * Sends an unusual message to the queue. Required with the `oddMessages` option. Leave out the fields that your
   * broker does not support. Return `false` if the broker or its client rejects the message. May be async.
   */
  sendOdd?(message: OddMessage): unknown
  /** Cleans up after the test, for example by deleting the queue. May be async. */
  close?(): unknown
}

/** How many times the test helper `Probe` polls the adapter during one lease period (`spanMs`). */
const POLLS = 20

/**
 * A test helper that receives one message at a time from the adapter. It measures its waits in *spans*, where one span
 * is the suite's `leaseMs` option.
 *
 * The test machine may stall for longer than a lease. So a wait for a message times out after a number of polls, not
 * after a duration. And a message counts as too early only if the wall clock confirms it.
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

  /**
   * Polls for the given number of lease periods (spans). Resolves to the first message, or to `undefined` if none
   * arrives.
   */
  watch(spans: number): Promise<BrokerMessage | undefined> {
    return this.#poll(this.begin(spans))
  }

  /**
   * Starts a countdown of the given number of lease periods (spans). The returned function returns true until that time
   * has elapsed.
   */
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
