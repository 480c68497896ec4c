/** Plays one load in virtual time. */
import type { Queue } from 'millrace'
import { Random } from '../../../support/random.ts'
import { sleep } from '../../workload/actor.ts'
import { Fleet, workerName } from '../fleet/fleet.ts'
import { HOUR, MINUTE, SECOND } from '../units.ts'
import { EPOCH, world } from '../world.ts'
import { Endpoints } from './endpoints.ts'
import { idIn, Ledger, type Message, urlOf } from './ledger.ts'
import { isActive, type Load, type Trouble } from './load.ts'
import { type Connection, connect, countWrites, work } from './worker.ts'

/** A worker that goes round in circles would take hours to play. So a play ends early after so many writes. A worker's share is a minute of its search. */
const MAX_WRITES = { base: 30_000, perMessage: 3, perSecond: 1, perWorker: 6_000 }

/** What is really wrong at one moment. */
export interface Truth {
  readonly atMs: number
  readonly troubles: readonly Trouble[]
  /** The tenants that are down, and have had a failed call. */
  readonly failingKeys: ReadonlySet<string>
  /** The `consumer` of the worker whose calls all fail. */
  readonly brokenWorker: string | undefined
  readonly isDownForAll: boolean
  /** The unfinished healthy messages, oldest first. */
  readonly backlog: readonly Message[]
}

/** Looks at the queue from another process, while the play goes on. */
export interface Watcher {
  readonly everyMs: number
  look(queue: Queue<string>, truth: Truth): Promise<void>
}

export class Play {
  readonly load: Load
  readonly watcher?: Watcher | undefined
  readonly #ledger: Ledger
  readonly #endpoints: Endpoints
  readonly #fleet: Fleet<Connection>
  readonly #client: Connection
  #isEnding = false

  constructor(load: Load, watcher?: Watcher) {
    this.load = load
    this.watcher = watcher
    const random = new Random(load.seed)
    this.#ledger = new Ledger(load)
    this.#endpoints = new Endpoints(this.#ledger, random.split())
    this.#fleet = new Fleet(random.split(), (backend) => connect(backend, this.#ledger))
    countWrites(this.#fleet.store, this.#ledger)
    this.#client = this.#fleet.connect()
  }

  async run(): Promise<Ledger> {
    await this.#fleet.play(() => this.#direct(), { onCrash: (error) => this.#ledger.crashes.push(String(error)) })
    return this.#ledger
  }

  async #direct(): Promise<void> {
    const { seed, troubles, deploys = [], kills = [], ms } = this.load
    const random = new Random(-seed)
    const ofHealthy = random.split()
    for (const trouble of troubles) await this.#startTraffic(trouble, random.split())
    await this.#startTraffic(undefined, ofHealthy)
    this.#deploy()
    for (const atMs of deploys) setTimeout(() => this.#deploy(), atMs)
    for (const atMs of kills) setTimeout(() => this.#deploy({ isKill: true }), atMs)
    if (this.watcher) void this.#watch(this.watcher)
    const edgeMs = Math.min(HOUR, ms / 3)
    for (const endMs of [edgeMs, ms - edgeMs, ms]) {
      while (world.elapsedMs < endMs && !this.#isChurning()) await sleep(Math.min(endMs - world.elapsedMs, ms / 500))
      this.#ledger.endPeriod(await this.#client.queue.stats())
      if (world.elapsedMs < endMs) break
    }
    this.#isEnding = true
    this.#fleet.killAll()
    await this.#readStore()
  }

  #deploy({ isKill = false } = {}): void {
    if (this.#isEnding) return
    if (isKill) this.#fleet.killAll()
    this.#fleet.deploy(this.load.workers, work(this.#endpoints))
  }

  /** Each traffic has its own chance, so two plays of one seed get the same messages. */
  async #startTraffic(trouble: Trouble | undefined, random: Random): Promise<void> {
    const { load } = this
    const { tenants = load.tenants ?? 1, backlog = 0, perSecond = 0 } = trouble ?? load
    const prefix = trouble?.of === 'tenants' ? `down${load.troubles.indexOf(trouble)}` : 'tenant'
    const entryOf = (tenant: number) => {
      const { id, key } = this.#ledger.add(`${prefix}-${tenant}`, trouble)
      return { id: String(id), payload: urlOf({ id, key }), ...(!load.isKeyless && { key }) }
    }
    const sendAfter = async (ms: number) => {
      await sleep(Math.ceil(ms))
      if (!this.#isEnding) void this.#client.queue.enqueueAll([entryOf(random.span(tenants - 1))])
    }
    const keepSending = async () => {
      while (!this.#isEnding) await sendAfter((-Math.log(1 - random.next()) * SECOND) / perSecond)
    }
    await this.#client.queue.enqueueAll(Array.from({ length: backlog }, (_, n) => entryOf(n % tenants)))
    if (perSecond > 0) void keepSending()
    if (trouble) return
    const { deploys = [], afterDeploy = 0 } = load
    for (const atMs of deploys) for (let n = 0; n < afterDeploy; n++) void sendAfter(atMs + (n * MINUTE) / afterDeploy)
  }

  #isChurning(): boolean {
    const { costs, messages } = this.#ledger
    const { base, perMessage, perSecond, perWorker } = MAX_WRITES
    return (
      costs.writes >
      base + perWorker * this.load.workers + perMessage * messages.length + (perSecond * world.elapsedMs) / SECOND
    )
  }

  async #watch(watcher: Watcher): Promise<void> {
    await sleep(watcher.everyMs)
    while (!this.#isEnding) await Promise.all([watcher.look(this.#client.queue, this.#truth()), sleep(watcher.everyMs)])
  }

  #truth(): Truth {
    const atMs = world.elapsedMs
    const { messages, healthy } = this.#ledger
    const troubles = this.load.troubles.filter((trouble) => isActive(trouble, atMs))
    const down = messages.filter(({ trouble }) => trouble?.of === 'tenants' && troubles.includes(trouble))
    return {
      atMs,
      troubles,
      failingKeys: new Set(down.filter(({ failedCalls }) => failedCalls > 0).map(({ key }) => key)),
      brokenWorker: troubles.some(({ of }) => of === 'worker') ? workerName(0) : undefined,
      isDownForAll: troubles.some(({ of }) => of === 'all') || this.#endpoints.hasFallen,
      backlog: healthy.filter(({ doneMs }) => doneMs === undefined),
    }
  }

  async #readStore(): Promise<void> {
    const { queue, badRows } = this.#client
    const { messages } = this.#ledger
    // The last requests of the workers arrive. After that, messages move only from earlier to later states of this list.
    await sleep(10)
    for (const state of ['claimed', 'delayed', 'ready'] as const)
      for await (const { id } of queue.peek({ state })) messages[Number(id)].isQueued = true
    for await (const { id, deadAt } of queue.deadLetters) messages[Number(id)].deadMs = deadAt - EPOCH
    for await (const { payload, enqueuedAt } of badRows?.peek() ?? [])
      messages[idIn(payload?.of)].deadMs = enqueuedAt - EPOCH
  }
}
