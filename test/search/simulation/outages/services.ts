/** The services that a pipeline calls. One is paid and always up, and the other has the troubles. */

import { sleep } from '../../workload/actor.ts'
import { wait } from '../fleet/failures.ts'
import { MINUTE, SECOND } from '../units.ts'
import { world } from '../world.ts'
import type { Journal } from './journal.ts'
import { BEGIN_MS, type Item, type OutageScenario } from './scenario.ts'

const CALL_MS = 20
/** In a message with poison, only this row is bad. */
const BAD_ROW = 1

export class BadPayload extends Error {}

const errorWith = (message: string, fields: object) => Object.assign(new Error(message), fields)
export const ERRORS = {
  refused: () => new TypeError('fetch failed', { cause: errorWith('connect ECONNREFUSED', { code: 'ECONNREFUSED' }) }),
  503: () => errorWith('Service Unavailable', { status: 503 }),
  500: () => errorWith('Internal Server Error', { status: 500 }),
  throws: () => new BadPayload('the payload is invalid'),
}

export function isBad({ isPoison, row = BAD_ROW }: Item): boolean {
  return isPoison === true && row === BAD_ROW
}

export class Services {
  readonly scenario: OutageScenario
  readonly journal: Journal

  constructor(scenario: OutageScenario, journal: Journal) {
    this.scenario = scenario
    this.journal = journal
  }

  async pay(item: Item): Promise<Item> {
    this.journal.onCall('paid', [item])
    await sleep(CALL_MS)
    return item
  }

  /** A call for several items fails as a whole. */
  async save(items: readonly Item[], signal: AbortSignal): Promise<void> {
    const { outage, poison } = this.scenario
    const answer = items.some((item) => this.#isDownFor(item)) ? outage?.answer : items.some(isBad) && poison
    if (!answer) return this.saveElsewhere(items)
    this.journal.onCall('failed', items, answer)
    if (answer === 'hangs') {
      signal.throwIfAborted()
      return wait(Infinity, signal)
    }
    await sleep(CALL_MS)
    throw ERRORS[answer]()
  }

  /** A service without troubles. */
  async saveElsewhere(items: readonly Item[]): Promise<void> {
    await sleep(CALL_MS)
    this.journal.onCall('saved', items)
  }

  #isDownFor({ tenant }: Item): boolean {
    const { outage } = this.scenario
    const sinceMs = world.elapsedMs - BEGIN_MS
    if (!outage || sinceMs < 0 || sinceMs >= outage.ms) return false
    if (outage.kind === 'flapping') return sinceMs % MINUTE < 40 * SECOND
    return outage.kind === 'down' || tenant === 0
  }
}
