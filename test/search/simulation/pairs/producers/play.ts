/**
 * Plays one option of a producer. The producer makes ten calls, and loses its store at about the first of them.
 * The worker keeps its link, so it gets each message as soon as the store allows.
 */
import { Queue, Topic } from 'millrace'
import { Random } from '../../../../support/random.ts'
import { sleep } from '../../../workload/actor.ts'
import type { Violation } from '../../../workload/checker/check.ts'
import { Fleet } from '../../fleet/fleet.ts'
import type { Link } from '../../network.ts'
import { MINUTE, SECOND } from '../../units.ts'
import { world } from '../../world.ts'
import type { Arrival, Call, Facts, Options, Scene } from './facts.ts'
import type { Row } from './options.ts'
import { PATIENCE_MS, RULES } from './rules.ts'

/** A call without `waitForStoreMs` outlasts only the first. */
export const OUTAGES_MS = [7 * SECOND, 30 * SECOND]
const CALLS = 10
const CALL_EVERY_MS = 400

type Send = (payload: string, options: Options) => Promise<unknown>

export class ProducerPlay implements Facts {
  readonly row: Row
  readonly scene: Scene
  readonly calls: Call[] = []
  readonly arrivals: Arrival[] = []
  readonly warnings: string[] = []
  outageEndsAt = 0
  readonly #fleet: Fleet<Link>
  readonly #random: Random

  constructor(row: Row, scene: Scene, seed: number) {
    this.row = row
    this.scene = scene
    this.#random = new Random(seed)
    const network = { isOrdered: seed % 2 === 1, latencyMs: 1 + this.#random.below(10) }
    this.#fleet = new Fleet(this.#random, (link) => link, network)
  }

  async run(): Promise<Violation[]> {
    if (!(await this.#fleet.play(() => this.#direct()))) throw new Error('the play has run out of events')
    return Object.entries(RULES).flatMap(([rule, check]) => {
      try {
        check(this, this.row)
        return []
      } catch (error) {
        return [{ rule, detail: (error as Error).message }]
      }
    })
  }

  async #direct(): Promise<void> {
    const { outageMs } = this.scene
    const source = await this.#openSource()
    const link = this.#fleet.connect()
    const send = await this.#openProducer(link)
    // The outage may swallow the first request, or its answer.
    setTimeout(
      () => link.strike(this.#random.pick(['cut', 'silence'] as const), outageMs),
      this.#random.below(2 * link.network.latencyMs),
    )
    this.outageEndsAt = world.now + outageMs
    setTimeout(() => void this.#work(source), this.row.hasLateWorker ? outageMs + 3 * SECOND : 0)
    for (let n = 0; n < CALLS; n++) {
      this.#call(send, n)
      await sleep(CALL_EVERY_MS)
    }
    await sleep(outageMs + 70 * SECOND)
  }

  #call(send: Send, n: number): void {
    const options = this.row.optionsOf(n)
    const call: Call = { id: `${n}`, options, calledAt: world.now, endedAt: Number.POSITIVE_INFINITY, deliveries: [] }
    this.calls.push(call)
    void send(call.id, options)
      .then(
        (answer) => (call.answer = answer),
        ({ name }) => (call.refusal = name),
      )
      .then(() => (call.endedAt = world.now))
  }

  async #openProducer(backend: Link): Promise<Send> {
    const { verb, isPatient, isNew } = this.scene
    const onWarning = ({ code }: { code: string }) => this.warnings.push(code)
    const settings = { backend, onWarning, ...(isPatient && { waitForStoreMs: PATIENCE_MS }) }
    if (verb === 'publish') {
      const topic = new Topic<string>('jobs', settings)
      if (!isNew) await topic.groups()
      return (payload, options) => topic.publish(payload, options)
    }
    const queue = new Queue<string>('jobs', settings)
    if (!isNew) await queue.size()
    if (verb === 'enqueue') return (payload, options) => queue.enqueue(payload, options)
    return (payload, options) => queue.request(payload, { timeoutMs: MINUTE, ...options })
  }

  async #openSource(): Promise<Queue<string>> {
    const { limits } = this.row
    const settings = { backend: this.#fleet.connect(), onWarning() {}, ...(limits && { limits }) }
    if (this.scene.verb === 'publish') return new Topic<string>('jobs', settings).group('workers')
    const queue = new Queue<string>('jobs', settings)
    await queue.size()
    return queue
  }

  async #work(queue: Queue<string>): Promise<void> {
    for await (const { payload, key, headers, priority, enqueuedAt, ack } of queue.source()) {
      const arrival = { payload, key, headers, priority, enqueuedAt, at: world.now }
      this.arrivals.push(arrival)
      this.calls[Number(payload)]?.deliveries.push(arrival)
      await ack(`reply ${payload}`)
    }
  }
}
