/**
 * Plays one pair with a producer and two workers. A backlog arrives, and the trouble begins among its first calls.
 * Further messages trickle in until the work should be back to normal.
 */
import { type Backend, type Delivery, Queue, type QueueStats } from 'millrace'
import type { QueueDriver } from 'millrace/driver'
import { Random } from '../../../support/random.ts'
import { sleep } from '../../workload/actor.ts'
import type { Violation } from '../../workload/checker/check.ts'
import { Fleet } from '../fleet/fleet.ts'
import type { Link } from '../network.ts'
import { SECOND } from '../units.ts'
import { world } from '../world.ts'
import { CONSUMERS, type Consumer } from './consumers.ts'
import { type Call, type Facts, type Grant, type Message, RUN_LENGTH, type Trouble } from './facts.ts'
import { PROMPT_MS, RECOVERY_MS, RULES } from './rules.ts'
import type { Row } from './settings.ts'

/** As long as a lease, so an outage of the store ends the open claims. */
const TROUBLE_MS = 30 * SECOND
const TRICKLE_MS = 2 * SECOND
const BAD_MESSAGES = [3, 10, 17, 42]
const STATUS: Partial<Record<Trouble, number>> = {
  '503s': 503,
  '502s': 502,
  'a run of 503s': 503,
  'a run of 502s': 502,
}
const TEXT = 'x'.repeat(998)

export class Play implements Facts {
  readonly row: Row
  readonly consumer: Consumer
  readonly trouble: Trouble
  readonly messages: Message[] = []
  readonly grants = new Map<number, Grant>()
  readonly samples: QueueStats[] = []
  readonly crashes: string[] = []
  readonly queue: Queue<unknown>
  troubleEndsAt = 0
  readonly #fleet: Fleet<Queue<unknown>>
  readonly #random: Random
  readonly #links: Link[] = []

  constructor(row: Row, consumer: Consumer, trouble: Trouble, seed: number) {
    this.row = row
    this.consumer = consumer
    this.trouble = trouble
    this.#random = new Random(seed)
    const network = { isOrdered: seed % 2 === 1, latencyMs: 1 + this.#random.below(10) }
    this.#fleet = new Fleet(this.#random, (backend) => this.#open(backend), network)
    this.#watch(this.#fleet.store)
    this.queue = this.#fleet.connect()
  }

  async run(rules = RULES): Promise<Violation[]> {
    let violations: Violation[] | undefined
    await this.#fleet.play(async () => {
      await this.#direct()
      violations = await this.#check(rules)
    })
    if (!violations) throw new Error('the play has run out of events')
    return violations
  }

  send(count: number): void {
    for (let left = count; left > 0; left--) {
      const n = this.messages.length
      const { payload = TEXT, ...options } = { id: `${n}`, ...this.row.entryOf?.(n) }
      const isBad = this.trouble === 'bad messages' && BAD_MESSAGES.includes(n)
      const message: Message = { ...options, payload, isBad, sentAt: world.now, calls: [] }
      this.messages.push(message)
      this.queue.enqueue(payload, options).catch(({ name }) => (message.refusal = name))
    }
  }

  stopWorkers(): void {
    void this.#fleet.stopAll()
  }

  async #direct(): Promise<void> {
    this.#startWorkers()
    await sleep(SECOND)
    this.send(this.row.backlog ?? 40)
    await this.queue.stats()
    await sleep(this.#random.below(200))
    this.#beginTrouble()
    while (world.now < this.troubleEndsAt + RECOVERY_MS + 5 * TRICKLE_MS) {
      await sleep(TRICKLE_MS)
      this.send(1)
    }
    await sleep(PROMPT_MS)
  }

  #beginTrouble(): void {
    this.troubleEndsAt = world.now + TROUBLE_MS
    if (this.trouble === 'an outage of the store') for (const link of this.#links) link.strike('cut', TROUBLE_MS)
    if (this.trouble !== 'a stop') return
    this.stopWorkers()
    setTimeout(() => this.#startWorkers(), TROUBLE_MS)
  }

  async #check(rules: typeof RULES): Promise<Violation[]> {
    const violations: Violation[] = []
    for (const [rule, check] of Object.entries(rules))
      await check(this, this.row).catch(({ message }) => violations.push({ rule, detail: message }))
    return violations
  }

  #startWorkers(): void {
    this.#fleet.deploy(2, async (queue, signal) => {
      const job = { queue, signal, call: this.#call, expectsOutage: this.trouble in STATUS }
      await CONSUMERS[this.consumer](job).catch(
        (error) => (signal.aborted && error.name === 'AbortError') || this.crashes.push(String(error)),
      )
      await queue.close()
    })
  }

  /** The service. When its outage begins, it still finishes its open calls. */
  readonly #call = async ({ id, fence, payload, signal }: Delivery<unknown>): Promise<void> => {
    const { calls, isBad } = this.messages[Number(id)]
    const isSpared = this.trouble.startsWith('a run') && Number(id) >= RUN_LENGTH
    const status = world.now < this.troubleEndsAt && !isSpared && STATUS[this.trouble]
    const ms = status ? 20 : 50 + this.#random.below(100)
    const times = { beganAt: world.now, endedAt: world.now + ms }
    const call: Call = { ...(this.grants.get(fence) as Grant), ...times, payload, hasSucceeded: false }
    calls.push(call)
    await sleep(ms)
    signal.throwIfAborted()
    if (status) throw Object.assign(new Error('the service is down'), { status })
    if (isBad) throw new TypeError('the message has no user')
    call.hasSucceeded = true
  }

  #open(backend: Link): Queue<unknown> {
    this.#links.push(backend)
    return new Queue('jobs', { maxDeliveries: 5, ...this.row.options, backend, onWarning() {} })
  }

  #watchDrops(driver: QueueDriver): void {
    const { enqueue } = driver
    driver.enqueue = async (batch, token) => {
      const [ready, statuses] = await Promise.all([driver.list('ready', { limit: 1_000 }), enqueue(batch, token)])
      for (const { id } of [...ready.items, ...batch])
        if ((await driver.explain(id)).state === 'unknown') this.messages[Number(id)].droppedAt ??= world.now
      return statuses
    }
  }

  /** Records the claims and the counts at the store itself, where no latency blurs them. */
  #watch(store: Backend): void {
    const open = store.open.bind(store)
    store.open = (name, owner) => {
      const driver = open(name, owner)
      const { claim, enqueue } = driver
      const sample = async () => void this.samples.push(await driver.stats())
      driver.enqueue = (...args) => enqueue.apply(driver, args).finally(sample)
      if (this.row.options.limits?.whenFull === 'dropOldest') this.#watchDrops(driver)
      driver.claim = async (request) => {
        const reply = await claim.call(driver, request)
        for (const { fence, id, priority, enqueuedAt } of reply.claims)
          if (!this.grants.has(fence)) this.grants.set(fence, { id, priority, enqueuedAt, claimedAt: world.now })
        if (reply.claims.length > 0) await sample()
        return reply
      }
      return driver
    }
  }
}
