/**
 * One round on a broker: two workers run a generated pipeline, first in peace and then through each fault.
 *
 *   plan.ts    the brokers, and what a seed draws for one
 *   round.ts   sends the messages, plays the faults, and waits until the queues are empty
 *   worker.ts  what each worker runs
 *   rules.ts   what must hold at the end
 */
import { mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import type { RigQueue } from '../../../support/broker/rigs/rig.ts'
import { Random } from '../../../support/random.ts'
import { pause } from '../../../support/real-time.ts'
import type { BrokerServer } from '../../../support/servers/brokers.ts'
import { sourceOf } from '../../workload/pipelines/source.ts'
import { Host } from '../host.ts'
import { keepIfBroken, notesIn, type Round } from '../record.ts'
import { strike } from '../strike.ts'
import { BROKERS, type BrokerName, drawPlan, LEASE_MS, openRefused, type Plan } from './plan.ts'
import { type DeadLetters, type Entry, idIn, Ledger, type Note } from './rules.ts'

/** It runs from its sources, because a bundle would not find the clients of the brokers. */
const PROGRAM = fileURLToPath(new URL('worker.ts', import.meta.url))

/** The time before the first fault. A wrong `attempt` shows in this time, so it lasts for several leases. */
const PEACE_MS = 4 * LEASE_MS
/** No more messages are sent to a queue that has so many. That keeps the load light. */
const BACKLOG = 12
/** Longer than a retry, a batch and a call can keep a message out of sight. */
const QUIET_MS = 4_000
/** Messages on which nobody has worked for so long are lost or stranded. */
const MAX_QUIET_MS = 45_000
const MAX_DRAIN_MS = 240_000

export async function playBrokerRound(broker: BrokerName, seed: number): Promise<Round> {
  const folder = mkdtempSync(join(tmpdir(), `millrace-campaign-${broker}-${seed}-`))
  const random = new Random(seed)
  const plan = drawPlan(broker, seed, random, join(folder, 'refused.db'))
  const server = await BROKERS[broker].rig.start()
  return new BrokerRound(plan, server, folder, random).play().finally(() => server.stop())
}

class BrokerRound {
  readonly plan: Plan
  readonly server: BrokerServer & { readonly nodes?: readonly BrokerServer[] }
  readonly folder: string
  readonly random: Random
  readonly #notes: Entry[] = []
  readonly #queues = new Map<string, RigQueue>()
  readonly #note = (note: Note, at = Date.now()): void => void this.#notes.push({ at, process: 'outside', ...note })
  #isSending = true

  constructor(
    plan: Plan,
    server: BrokerServer & { readonly nodes?: readonly BrokerServer[] },
    folder: string,
    random: Random,
  ) {
    this.plan = plan
    this.server = server
    this.folder = folder
    this.random = random
  }

  async play(): Promise<Round> {
    const { plan, server, folder } = this
    for (const [input, queue] of Object.entries(plan.queues))
      this.#queues.set(input, await BROKERS[plan.broker].rig.open(server.port, queue, LEASE_MS))
    await this.#work()
    const left = await this.#left()
    if (left !== 0) this.#note({ type: 'broken', rule: 'each message leaves the broker', detail: `${left} are left` })
    await Promise.all([...this.#queues.values()].map((queue) => queue.close()))
    const [history, refused] = [this.#history(), await this.#refused()]
    const { sent, undisturbedRuns, healthyDeadLetters, violations } = new Ledger(history, plan, refused)
    const lines = () => [
      JSON.stringify(plan.queues),
      sourceOf(plan.pipeline),
      JSON.stringify([...refused]),
      ...history.map((entry) => JSON.stringify(entry)),
    ]
    return {
      counts: {
        messages: sent.length,
        'dead letters': refused.size,
        'healthy dead letters': healthyDeadLetters.length,
        'undisturbed runs': undisturbedRuns.length,
        'releases by the engine': history.filter(({ type }) => type === 'released').length,
        'open circuits': history.filter(({ type }) => type === 'circuit-opened').length,
      },
      faults: history.flatMap((entry) => (entry.type === 'fault' ? [entry.kind] : [])),
      violations,
      history: keepIfBroken(folder, violations, lines),
    }
  }

  async #work(): Promise<void> {
    const { plan, server, folder, random } = this
    const nodes = server.nodes ?? [server]
    const stage = {
      program: PROGRAM,
      folder,
      ports: nodes.map(({ port }) => port),
      longestLeaseMs: LEASE_MS,
      note: this.#note,
    }
    const hosts = [0, 1].map((index) => {
      const port = random.pick(stage.ports)
      return new Host(stage, `worker${index}`, random.below(2 ** 30), (proxyOf) => ({ plan, port: proxyOf(port) }))
    })
    const faults = { 'server restart': (own: Random) => own.pick(nodes).restart() }
    try {
      await Promise.all(hosts.map((host) => host.start()))
      const sending = [...this.#queues].map(([input, queue]) => this.#send(input, queue, random.split()))
      await pause(PEACE_MS)
      await strike(stage, hosts, { faults, nudges: { stops: 3 } }, random)
      this.#isSending = false
      await Promise.all(sending)
      await this.#drain()
      await Promise.all(hosts.map((host) => host.end()))
    } finally {
      this.#isSending = false
      await Promise.all(hosts.map((host) => host.dispose()))
    }
  }

  /** One body in forty is no JSON. A message that the broker has not confirmed may be lost. */
  async #send(input: string, queue: RigQueue, random: Random): Promise<void> {
    for (let sent = 0; this.#isSending; await pause(random.below(800))) {
      if (((await answerOf(queue.left())) ?? BACKLOG) >= BACKLOG) continue
      const ids = Array.from({ length: 1 + random.below(10) }, () => `${input}${sent++}`)
      const bodies = ids.map((id) => (random.chance(1 / 40) ? id : JSON.stringify(id)))
      const at = Date.now()
      if (await answerOf(queue.send(bodies).then(() => true)))
        for (const [index, id] of ids.entries()) this.#note({ type: 'sent', id, isJson: bodies[index] !== id }, at)
    }
  }

  /** Fulfils when the work is over, or when it is plain that it never will be. */
  async #drain(): Promise<void> {
    const beganAt = Date.now()
    for (; Date.now() - beganAt < MAX_DRAIN_MS; await pause(1_000)) {
      const history = this.#history()
      const quietMs = Date.now() - Math.max(beganAt, history.findLast((entry) => 'items' in entry)?.at ?? 0)
      if (quietMs > MAX_QUIET_MS) return
      if (quietMs < QUIET_MS || (await this.#left()) !== 0) continue
      if (new Ledger(history, this.plan, await this.#refused()).open.length === 0) return
    }
  }

  async #left(): Promise<number | undefined> {
    const counts = await answerOf(Promise.all([...this.#queues.values()].map((queue) => queue.left())))
    return counts?.reduce((sum, count) => sum + count)
  }

  #history(): Entry[] {
    return [...this.#notes, ...notesIn<Entry>(this.folder)].sort((one, other) => one.at - other.at)
  }

  async #refused(): Promise<DeadLetters> {
    await using refused = openRefused(this.plan)
    const letters = new Map<string, { at: number; attempt: number }>()
    for await (const { payload, enqueuedAt, headers } of refused.peek()) {
      letters.set(idIn(payload), { at: enqueuedAt, attempt: Number(headers?.['millrace-attempts']) })
    }
    return letters
  }
}

/** While a broker is down, a call of its client fails or hangs. */
function answerOf<T>(call: Promise<T>): Promise<T | undefined> {
  return Promise.race([call.catch(() => undefined), setTimeout(10_000, undefined, { ref: false })])
}
