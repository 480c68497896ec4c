/** The suite that holds an adapter to the contract of `Broker`. */
import { deepStrictEqual, ok } from 'node:assert'
import { checkMessages } from '../../broker/answers.js'
import type { Broker, BrokerMessage } from '../../broker/broker.js'
import { WAIT_MS } from '../../broker/receiver.js'
import { REAL_CLOCK as clock, sleep } from '../../contract/clock.js'
import { callable, checkOptions, duration, name } from '../../contract/options.js'
import type { TestRunner } from '../conformance/kit.js'

/** An adapter on an empty queue of its own. */
export interface BrokerFixture {
  readonly broker: Broker
  /** Puts a message with this body into the queue. May be async. */
  send(body: string): unknown
  /** Runs after the test. May be async. */
  close?(): unknown
}

export interface BrokerConformanceOptions extends TestRunner {
  /** The adapter's name in the test titles. */
  readonly name: string
  readonly open: (leaseMs: number) => BrokerFixture | Promise<BrokerFixture>
  /** The lease of all claims. A test takes two leases at most. Default 2,000. Raise it on a slow machine. */
  readonly leaseMs?: number
}

const SCENARIOS: Readonly<Record<string, (probe: Probe) => Promise<void>>> = {
  async 'delivers each body with an id of its own, and no more messages than it was asked for'(probe) {
    const bodies = ['"a"', '"a"', '"b"', '"größer"']
    for (const body of bodies) await probe.fixture.send(body)
    const messages: BrokerMessage[] = []
    while (messages.length < bodies.length) messages.push(await probe.next())
    deepStrictEqual(messages.map(({ bytes }) => Buffer.from(bytes).toString()).sort(), bodies)
    ok(new Set(messages.map(({ id }) => id)).size === bodies.length, 'two messages have the same id')
  },
  async 'never delivers an acked message again'(probe) {
    const { receipt } = await probe.claimNew()
    ok((await probe.broker.ack(receipt)) !== false, 'ack answered false for a live claim')
    await probe.expectNone(1.5)
  },
  async 'delivers a released message again before its lease ends, as the same message'(probe) {
    const first = await probe.claimNew()
    await probe.broker.release(first.receipt, 0)
    const { id, enqueuedAt, deliveryCount } = await probe.next(0.7)
    deepStrictEqual({ id, enqueuedAt }, { id: first.id, enqueuedAt: first.enqueuedAt })
    if (deliveryCount !== undefined) deepStrictEqual([first.deliveryCount, deliveryCount], [1, 2])
  },
  async 'hides a released message for its delay'(probe) {
    await probe.broker.release((await probe.claimNew()).receipt, probe.leaseMs)
    await probe.expectNone(0.5)
    await probe.next()
  },
  async 'hides a claimed message until its lease ends'(probe) {
    await probe.claimNew()
    await probe.expectNone(0.5)
    await probe.next()
  },
  async 'hides a message while its lease is extended'(probe) {
    const { receipt } = await probe.claimNew()
    for (let round = 0; round < 6; round += 1) {
      ok((await probe.broker.extend(receipt, probe.leaseMs)) !== false, 'extend answered false for a live claim')
      await probe.expectNone(0.25)
    }
  },
  async 'ends a wait without a message, and receives again after a close'(probe) {
    deepStrictEqual(await probe.receive(WAIT_MS), undefined)
    await probe.broker.close?.()
    await probe.claimNew()
  },
}

/**
 * Registers the tests of an adapter with your test runner. They wait for leases in real time, and may run side by side.
 *
 * @example
 * ```ts
 * brokerConformance({ name: 'mine', describe, it, open: () => ({ broker: myAdapter(queue), send: (body) => queue.send(body) }) })
 * ```
 */
export function brokerConformance(options: BrokerConformanceOptions): void {
  const rules = { name, describe: callable, it: callable, open: callable, leaseMs: duration(1) }
  for (const field of ['name', 'describe', 'it', 'open'] as const)
    rules[field](options?.[field], `brokerConformance.${field}`)
  const { describe, it, open, leaseMs = 2_000 } = checkOptions(options, 'brokerConformance', rules)
  describe(`the adapter for ${options.name}`, () => {
    for (const [title, scenario] of Object.entries(SCENARIOS)) {
      it(title, async () => {
        const probe = new Probe(await open(leaseMs), leaseMs)
        await scenario(probe).finally(() => probe.close())
      })
    }
  })
}

/** Receives one message at a time. Its waits are measured in leases. */
class Probe {
  readonly broker: Broker
  readonly #stop = new AbortController()

  constructor(
    readonly fixture: BrokerFixture,
    readonly leaseMs: number,
  ) {
    this.broker = fixture.broker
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

  async next(leases = 2): Promise<BrokerMessage> {
    const message = await this.#poll(leases)
    ok(message, `no message came within ${leases * this.leaseMs} ms`)
    return message
  }

  async expectNone(leases: number): Promise<void> {
    ok(!(await this.#poll(leases)), 'a message came that should be hidden or gone')
  }

  async close(): Promise<void> {
    this.#stop.abort()
    await this.broker.close?.()
    await this.fixture.close?.()
  }

  async #poll(leases: number): Promise<BrokerMessage | undefined> {
    const endsAt = clock.now() + leases * this.leaseMs
    for (; clock.now() < endsAt; await sleep(clock, this.leaseMs / 20)) {
      const message = await this.receive(0)
      if (message) return message
    }
    return undefined
  }
}
