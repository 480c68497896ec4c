/**
 * Runs recipes side by side as services, through one outage of their store, and counts their calls. A recipe's jobs are numbered by
 * their `row`. They are few enough for a slow machine:
 *
 *     up to 25 %   run freely
 *     up to 45 %   wait until all recipes are this far. The store is killed while these rows run
 *     up to 50 %   end only after that kill
 *     the others   are sent after the kill. The store returns 12 s later
 */
import { randomUUID } from 'node:crypto'
import { beforeAll, expect, it } from 'vitest'
import { elapse, HANG_MS } from '../../../support/real-time.ts'
import { scaled } from '../../../support/scale.ts'
import { gate, until } from '../../../support/wait.ts'

export const LANES = 24
export const ROWS = Array.from({ length: scaled(400) }, (_, row) => row)
export const rowAt = (percent: number) => Math.round((ROWS.length * percent) / 100)
/** One job fails before the outage, one ends in it if a lane gets that far, and one fails afterwards. */
export const FAILING = [12, 45, 75].map(rowAt)
export const SUCCEEDING = ROWS.filter((row) => !FAILING.includes(row))
/** The outcome of a failing job. */
export const DEAD = { state: 'dead', reason: 'Error: no such user' }
export const DATE = new Date(0)
/** A server keeps real time, so on a busy machine the default lease could end during the outage. */
export const LEASE_MS = 600_000
/** More than the 10 s for which a call waits by default. */
const OUTAGE_MS = 12_000

interface Server {
  kill(): Promise<void>
  restart(): Promise<void>
}

class Outage {
  readonly allAreReady = gate()
  readonly isBusy = gate()
  readonly hasBegun = gate()
  readonly hasEnded = gate()

  /** `ends` fulfils when all recipes have passed or failed. */
  async play(server: Server, services: readonly Service[], ends: Promise<unknown>): Promise<void> {
    await Promise.allSettled(services.map(({ ready }) => ready))
    this.allAreReady.open()
    await Promise.race([this.isBusy.promise, ends])
    await server.kill()
    this.hasBegun.open()
    await elapse(OUTAGE_MS)
    await server.restart()
    this.hasEnded.open()
  }
}

/** The jobs of one recipe, and the record of their calls. */
export class Service {
  readonly outage: Outage
  /** For the recipe's queue. */
  readonly name = randomUUID()
  /** The row of each call. */
  readonly calls: number[] = []
  /** Each form in which the `Date` has arrived. */
  readonly dates = new Set<unknown>()
  isReady = false
  readonly ready = until('a quarter of the jobs have begun', () => this.isReady)
  readonly cleanUps: (() => unknown)[] = []

  constructor(outage: Outage) {
    this.outage = outage
  }

  /** Calls `send` for each row, from as many producers as there are lanes. */
  async produce(send: (job: { row: number; at: Date }) => Promise<unknown>): Promise<void> {
    const unsent = ROWS.values()
    await onLanes(async () => {
      for (const row of unsent) {
        if (row >= rowAt(50)) await this.outage.hasBegun.promise
        await send({ row, at: DATE })
      }
    })
  }

  /** Does the work of a job, or fails. */
  async perform({ row, at }): Promise<{ row: number; at: Date }> {
    this.calls.push(row)
    this.dates.add(at)
    if (row >= rowAt(25)) {
      this.isReady = true
      await this.outage.allAreReady.promise
    }
    if (row >= rowAt(30)) this.outage.isBusy.open()
    if (row >= rowAt(45)) await this.outage.hasBegun.promise
    if (FAILING.includes(row)) throw new Error('no such user')
    return { row, at: DATE }
  }

  /** Waits until the outage is over, and the queue has no open job. */
  async untilIdle(queue): Promise<void> {
    await this.outage.hasEnded.promise
    await until('no job is open', async () => {
      const { ready, delayed, claimed } = await queue.stats()
      return ready + delayed + claimed === 0
    })
  }

  /** Each job has run once with its `Date` as a string, and each failing job has had its attempts. */
  expectCalls(attempts: number): void {
    const expected = ROWS.flatMap((row) => Array(FAILING.includes(row) ? attempts : 1).fill(row))
    expect(sorted(this.calls)).toEqual(expected)
    expect([...this.dates]).toEqual([DATE.toJSON()])
  }
}

export function sorted(rows: Iterable<number>): number[] {
  return [...rows].sort((one, other) => one - other)
}

export async function onLanes(work: () => Promise<void>): Promise<void> {
  await Promise.all(Array.from({ length: LANES }, work))
}

/** Makes a test of each recipe. All recipes begin before the first test, so that they share the outage. */
export function runAsServices(server: Server, recipes: Record<string, (service: Service) => Promise<void>>): void {
  const runs = new Map<string, Promise<unknown>>()
  beforeAll(() => {
    const outage = new Outage()
    const services = Object.entries(recipes).map(([title, recipe]) => {
      const service = new Service(outage)
      // A recipe that fails early must not keep the others waiting.
      const run = recipe(service).finally(() => (service.isReady = true))
      runs.set(title, Promise.all([run, service.ready]))
      return service
    })
    const playing = outage.play(server, services, Promise.allSettled(runs.values()))
    return async () => {
      await playing
      await Promise.allSettled(services.flatMap(({ cleanUps }) => cleanUps).map(async (cleanUp) => cleanUp()))
    }
  })
  // The first test waits for nearly all the work of all recipes.
  for (const title of Object.keys(recipes)) it(title, { timeout: 6 * HANG_MS }, () => runs.get(title))
}
