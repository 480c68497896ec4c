/** The program that `compare.ts` bundles with each release, and starts. It plays programs, and prints what their users would see. */
import '../world.js'
// A named import of `runWorker` would fail the bundle of a release that lacks it.
import * as millrace from 'millrace'
import { merge, Queue, run } from 'millrace'
import type { Observable } from 'rxjs'
import { Random } from '../../../support/random.js'
import { Link, simulatedStore } from '../network.js'
import { Process, world } from '../world.js'
import { drawProgram } from './draw.js'
import { PARTS, pipelineOf } from './pipeline.js'
import { type Call, type Item, itemOf, keyOf, type Program, pathOf, withoutKeyedLimits } from './program.js'
import type { End, Outcome } from './rules.js'
import { Service } from './service.js'

export interface Order {
  readonly seeds: readonly number[]
  /** Each program is played once with each of these seeds of its jitter. */
  readonly jitters: readonly number[]
  readonly hasKeyedLimits: boolean
  readonly hasRunWorker: boolean
}

export interface Played {
  readonly program: Program
  readonly outcomes: readonly Outcome[]
}

/** A message that has not ended by then counts as having waited until then. Under `runWorker`, a slower pace must not change an end. */
const END_MS = { run: 1_800_000, runWorker: 7_200_000 }
const NETWORK = { isOrdered: true, hasExactHints: true, loss: 0, lateness: 0, hintLoss: 0 }

class Play {
  readonly #store = simulatedStore()
  readonly #services = new Map<Call, Service>()
  readonly #endedAt = new Map<number, number>()
  /** The parts that the handler has finished, for each message. The messages stand in the order of their first parts. */
  readonly #handled = new Map<number, Set<Item['part']>>()
  readonly #dead = new Set<number>()
  #crash: string | undefined

  constructor(
    readonly program: Program,
    readonly jitter: Random,
  ) {}

  /** The workers never stop: the next play drops their timers. */
  async run(): Promise<Outcome> {
    const { workers, messages, sink } = this.program
    world.reset()
    world.after(0, world.outside, () => void this.#produce())
    for (let at = 0; at < workers; at += 1) {
      const worker = new Process(`worker ${at}`, this.jitter.below(2 ** 30))
      world.after(1, worker, () => void this.#work(worker).catch((error) => (this.#crash = String(error))))
    }
    await world.play(
      () => this.#endedAt.size === messages || world.elapsedMs > END_MS[sink] || this.#crash !== undefined,
    )
    return this.#outcome()
  }

  #open(process: Process, latencyMs: number) {
    const { queues, perKey } = this.program
    const backend = new Link(process, this.#store, { ...NETWORK, latencyMs }, this.jitter.split())
    // The releases differ in the default of `maxDeliveries`, which would hide each other difference of a failing message.
    const options = { backend, maxDeliveries: 5, ...(perKey && { perKey }), onWarning() {} }
    return { backend, queues: Array.from({ length: queues }, (_, at) => new Queue<Item>(`queue${at}`, options)) }
  }

  async #produce(): Promise<void> {
    const { program } = this
    const { queues } = this.#open(world.outside, 0)
    for (let n = 0; n < program.messages; n += 1) {
      const payload = itemOf(program, n)
      const options = { id: String(n), key: keyOf(program, payload) }
      const enqueue = () => void queues[payload.tenant % queues.length].enqueue(payload, options)
      world.after(n * program.everyMs, world.outside, enqueue)
    }
  }

  async #work(worker: Process): Promise<unknown> {
    const { backend, queues } = this.#open(worker, this.program.latencyMs)
    const sources = queues.map((queue) => queue.source())
    for (const { events } of sources)
      events.subscribe((event) => {
        if (event.type !== 'settled' || (event.as !== 'acked' && event.as !== 'dead-lettered')) return
        this.#endedAt.set(Number(event.id), world.elapsedMs)
        if (event.as === 'dead-lettered') this.#dead.add(Number(event.id))
      })
    const pipeline = pipelineOf(this.program.steps, {
      backend,
      call: (plan, items) => this.#serviceOf(plan).call(items),
      onHandled: (items) => {
        for (const { n, part } of items) this.#handled.set(n, (this.#handled.get(n) ?? new Set()).add(part))
      },
    })
    const flow = pipeline((sources.length > 1 ? merge(sources) : sources[0]) as Observable<never>)
    if (this.program.sink === 'run') return run(flow, { onFailure() {} })
    return millrace.runWorker(flow, { onFailure() {}, handleSignals: false })
  }

  #serviceOf(plan: Call): Service {
    if (!this.#services.has(plan)) this.#services.set(plan, new Service(plan, this.program, this.jitter.split()))
    return this.#services.get(plan) as Service
  }

  #outcome(): Outcome {
    const { program } = this
    const items = Array.from({ length: program.messages }, (_, n) => itemOf(program, n))
    const tenants = Array.from({ length: program.tenants }, (_, tenant) => {
      const own = items.filter((item) => item.tenant === tenant)
      const waits = own.map(({ n }) => (this.#endedAt.get(n) ?? END_MS[program.sink]) - n * program.everyMs)
      const meanMs = Math.round(waits.reduce((sum, ms) => sum + ms) / waits.length)
      return { meanMs, longestMs: Math.max(...waits), overtaken: this.#overtakenOf(tenant) }
    })
    const paid = [...this.#services.values()].reduce((sum, { paid }) => sum + paid, 0)
    const [dead, unfinished] = [this.#dead.size, items.length - this.#endedAt.size]
    return { dead, unfinished, paid, tenants, crash: this.#crash, ends: items.map((item) => this.#endOf(item)) }
  }

  #endOf({ n, tenant }: Item): End {
    if (!this.#endedAt.has(n)) return 'unfinished'
    if (this.#dead.has(n)) return 'dead'
    const isSplit = pathOf(this.program.steps, tenant).some(({ kind }) => kind === 'split')
    return this.#handled.get(n)?.size === (isSplit ? PARTS.length : 1) ? 'done' : 'lost'
  }

  /** Counts only where the program asks for an order. Elsewhere a release keeps an order by chance. */
  #overtakenOf(tenant: number): number {
    const { program } = this
    const path = pathOf(program.steps, tenant)
    const isAcrossKeys = path.some((step) => 'ordered' in step || (step.kind === 'oneAtATime' && step.by === 'tenant'))
    const isInKey = program.perKey?.concurrency === 1 || path.some(({ kind }) => kind === 'oneAtATime')
    if (!isAcrossKeys && (!isInKey || program.hasDistinctKeys)) return 0
    const order = [...this.#handled.keys()].filter((n) => itemOf(program, n).tenant === tenant)
    return order.filter((n, at) => order.slice(0, at).some((earlier) => earlier > n)).length
  }
}

// Stacks would take most of the time.
Error.stackTraceLimit = 0
const { seeds, jitters, hasKeyedLimits, hasRunWorker }: Order = JSON.parse(process.argv[2] as string)
const all: Played[] = []
for (const seed of seeds) {
  const drawn = drawProgram(seed, hasRunWorker)
  const program = hasKeyedLimits ? drawn : { ...drawn, steps: withoutKeyedLimits(drawn.steps) }
  const outcomes: Outcome[] = []
  for (const jitter of jitters) outcomes.push(await new Play(program, new Random(seed * 1_009 + jitter)).run())
  all.push({ program, outcomes })
}
process.stdout.write(JSON.stringify(all))
