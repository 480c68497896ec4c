/** The program that `compare.ts` bundles with each release, and starts. It plays programs, and prints what their users would see. */
import '../world.ts'
import { type Failure, merge, Queue, run, runWorker } from 'millrace'
import type { Observable } from 'rxjs'
import { Random } from '../../../support/random.ts'
import { Link, RELIABLE, simulatedStore } from '../network.ts'
import { Process, world } from '../world.ts'
import { drawProgram } from './draw.ts'
import { PARTS, pipelineOf } from './pipeline.ts'
import { type Call, type Item, itemOf, keyOf, type Program, pathOf } from './program.ts'
import { Service } from './service.ts'

/** `'lost'`: the message is acked, but the handler has not finished it, or one of its parts. */
type End = 'done' | 'dead' | 'unfinished' | 'lost'

/** What the user of a program sees. The lists from `ends` to `endedAt` have an entry for each message. */
export interface Seen {
  /** The error that has ended a worker. */
  readonly error: string | undefined
  readonly ends: readonly End[]
  /** The highest attempt that has failed, or 0. */
  readonly attempts: readonly number[]
  /** The number of calls, of all steps together. */
  readonly calls: readonly number[]
  readonly calledAt: readonly (readonly number[])[]
  readonly endedAt: readonly (number | null)[]
  /** For each tenant, its messages in the order in which the handler has finished them. */
  readonly order: readonly (readonly number[])[]
  /** Their codes, sorted. */
  readonly warnings: readonly string[]
  readonly faults: readonly string[]
  /** For `bounds.ts`. */
  readonly totals: {
    /** The calls that a service has not refused with a 429. */
    readonly paid: number
    /** The mean and the longest wait of each tenant, from the enqueue to the ack or the dead letter. */
    readonly waitsMs: readonly number[]
    /** For each tenant, how many messages a later one has passed. */
    readonly overtaken: readonly number[]
  }
}

/** A message that has not ended by then counts as having waited until then. Under `runWorker`, a slower pace must not change an end. */
const END_MS = { run: 1_800_000, runWorker: 7_200_000 }

/** Always draws this share, so that one more draw or request of a release moves nothing else. Only ids stay random. */
function steady(share: number, ids = new Random(0)): Random {
  return Object.assign(new Random(0), { next: () => share, below: (limit: number) => ids.below(limit) })
}

class Play {
  readonly program: Program
  readonly #store = simulatedStore()
  readonly #services = new Map<Call, Service>()
  readonly #messages: { attempts: number; calledAt: number[]; endedAt?: number; isDead?: boolean }[]
  /** The parts that the handler has finished, for each message. The messages stand in the order of their first parts. */
  readonly #handled = new Map<number, Set<Item['part']>>()
  readonly #ended = new Set<string>()
  readonly #warnings: string[] = []
  #error: string | undefined

  constructor(program: Program) {
    this.program = program
    this.#messages = Array.from({ length: program.messages }, () => ({ attempts: 0, calledAt: [] }))
  }

  /** The workers never stop: the next play drops their timers. */
  async run(): Promise<Seen> {
    const { workers, messages, sink } = this.program
    world.reset()
    world.after(0, world.outside, () => this.#produce())
    for (let at = 1; at <= workers; at += 1) {
      const worker = Object.assign(new Process(`worker ${at}`, at), { random: steady(0.5, new Random(at)) })
      world.after(1, worker, () => void this.#work(worker).catch((error) => (this.#error = String(error))))
    }
    await world.play(() => this.#ended.size === messages || world.elapsedMs > END_MS[sink] || this.#error !== undefined)
    return this.#seen()
  }

  #open(process: Process, latencyMs: number) {
    const { queues, perKey, maxDeliveries, isPipelined } = this.program
    const backend = new Link(process, this.#store, { ...RELIABLE, latencyMs, isPipelined }, steady(0.999))
    const onWarning = ({ code }: { code: string }) => this.#warnings.push(code)
    const options = { backend, ...(maxDeliveries && { maxDeliveries }), ...(perKey && { perKey }), onWarning }
    return { backend, queues: Array.from({ length: queues }, (_, at) => new Queue<Item>(`queue${at}`, options)) }
  }

  #produce(): void {
    const { program } = this
    const { queues } = this.#open(world.outside, 0)
    for (let n = 0; n < program.messages; n += 1) {
      const payload = itemOf(program, n)
      const options = { id: String(n), key: keyOf(program, payload), ...(program.ttlMs && { ttlMs: program.ttlMs }) }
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
        this.#ended.add(event.id)
        Object.assign(this.#messages[event.id], { endedAt: world.elapsedMs, isDead: event.as === 'dead-lettered' })
      })
    const pipeline = pipelineOf(this.program.steps, {
      backend,
      call: (plan, items) => {
        for (const { n } of items) this.#messages[n].calledAt.push(world.elapsedMs)
        return this.#serviceOf(plan).call(items)
      },
      onHandled: (items) => {
        for (const { n, part } of items) this.#handled.set(n, (this.#handled.get(n) ?? new Set()).add(part))
      },
    })
    const flow = pipeline((sources.length > 1 ? merge(sources) : sources[0]) as Observable<never>)
    const onFailure = ({ id, attempt }: Failure) => {
      this.#messages[id].attempts = Math.max(this.#messages[id].attempts, attempt)
    }
    return this.program.sink === 'run' ? run(flow, { onFailure }) : runWorker(flow, { onFailure, handleSignals: false })
  }

  #serviceOf(plan: Call): Service {
    if (!this.#services.has(plan)) this.#services.set(plan, new Service(plan, this.program))
    return this.#services.get(plan) as Service
  }

  #seen(): Seen {
    const { program } = this
    const tenants = Array.from({ length: program.tenants }, (_, tenant) => tenant)
    const ends = this.#messages.map((_, n) => this.#endOf(itemOf(program, n)))
    const order = tenants.map((tenant) => [...this.#handled.keys()].filter((n) => itemOf(program, n).tenant === tenant))
    return {
      error: this.#error,
      ends,
      attempts: this.#messages.map(({ attempts }) => attempts),
      calls: this.#messages.map(({ calledAt }) => calledAt.length),
      calledAt: this.#messages.map(({ calledAt }) => calledAt),
      endedAt: this.#messages.map(({ endedAt }) => endedAt ?? null),
      order,
      warnings: this.#warnings.toSorted(),
      faults: ends.includes('lost') ? ['no message is lost'] : [],
      totals: {
        paid: [...this.#services.values()].reduce((sum, { paid }) => sum + paid, 0),
        waitsMs: tenants.flatMap((tenant) => this.#waitsOf(tenant)),
        overtaken: tenants.map((tenant) => this.#overtakenOf(tenant, order[tenant])),
      },
    }
  }

  #endOf({ n, tenant }: Item): End {
    const { endedAt, isDead } = this.#messages[n]
    if (endedAt === undefined) return 'unfinished'
    if (isDead) return 'dead'
    const isSplit = pathOf(this.program.steps, tenant).some(({ kind }) => kind === 'split')
    return this.#handled.get(n)?.size === (isSplit ? PARTS.length : 1) ? 'done' : 'lost'
  }

  #waitsOf(tenant: number): number[] {
    const { program } = this
    const waits = this.#messages
      .map(({ endedAt = END_MS[program.sink] }, n) => endedAt - n * program.everyMs)
      .filter((_, n) => itemOf(program, n).tenant === tenant)
    return [Math.round(waits.reduce((sum, ms) => sum + ms) / waits.length), Math.max(...waits)]
  }

  /** Counts only where the program asks for an order. Elsewhere a release keeps an order by chance. */
  #overtakenOf(tenant: number, order: readonly number[]): number {
    const { program } = this
    const path = pathOf(program.steps, tenant)
    const isAcrossKeys = path.some((step) => 'ordered' in step || (step.kind === 'oneAtATime' && step.by === 'tenant'))
    const isInKey = program.perKey?.concurrency === 1 || path.some(({ kind }) => kind === 'oneAtATime')
    if (!isAcrossKeys && (!isInKey || program.hasDistinctKeys)) return 0
    return order.filter((n, at) => order.slice(0, at).some((earlier) => earlier > n)).length
  }
}

// Stacks would take most of the time.
Error.stackTraceLimit = 0
const all: Seen[] = []
for (const seed of JSON.parse(process.argv[2] as string)) all.push(await new Play(drawProgram(seed)).run())
process.stdout.write(JSON.stringify(all))
