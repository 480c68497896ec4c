/** The services that the code of one worker calls, with the troubles of its shift. */
import { RetryAfter } from 'millrace'
import { sleep } from '../../workload/actor.ts'
import { world } from '../world.ts'
import { isBad, type Line } from './file.ts'
import type { Journal, Note, Setting } from './journal.ts'
import type { ImportScenario } from './scenario.ts'

/** Calls this slow let a file outlast a renewal of its lease, so a kill finds a stored cursor. */
const MAX_CALL_MS = 400

export class BadRow extends Error {}

export class App {
  readonly setting: Setting
  readonly scenario: ImportScenario
  readonly journal: Journal
  readonly endShift: () => void
  #calls = 0
  #rows = 0
  #downUntil = 0

  constructor(setting: Setting, scenario: ImportScenario, journal: Journal, endShift: () => void) {
    this.setting = setting
    this.scenario = scenario
    this.journal = journal
    this.endShift = endShift
  }

  /** One call of the database. It takes all of `lines` or none. */
  async call(job: string, lines: readonly Line[]): Promise<void> {
    const { refusedCalls, outage, end } = this.setting.shift
    const { random } = world.current
    const number = ++this.#calls
    this.#rows += lines.length
    if (number === outage?.atCall) this.#downUntil = world.now + outage.ms
    if (end && this.#rows >= end.atRow) world.after(random.span(MAX_CALL_MS), world.outside, this.endShift)
    await sleep(random.span(MAX_CALL_MS))
    if (refusedCalls?.includes(number)) this.#fail(job, '429', new RetryAfter(this.scenario.retryAfterMs))
    if (world.now < this.#downUntil) this.#fail(job, 'outage', new Error('the database is down'))
    if (lines.some(isBad)) this.#fail(job, 'bad row', new BadRow('a price is negative'))
  }

  tellUploader(job: string): void {
    if (this.setting.shift.lastStepFails) this.#fail(job, 'last step', new Error('the mail server is down'))
  }

  note(note: Note): void {
    this.journal.note(this.setting, note)
  }

  #fail(job: string, why: Extract<Note, { type: 'failed' }>['why'], error: Error): never {
    this.note({ type: 'failed', job, why })
    throw Object.assign(error, { job })
  }
}
