/**
 * Plays the import of one file by one worker after the other, with the mistakes of ordinary programs and people:
 *
 *   scenario.ts      the splits and the shifts of the workers, and draw-scenario.ts draws them
 *   file.ts          the rows, and the edits of the file
 *   worker.ts        one process. It runs the operators of pipeline.ts, which call reader.ts and app.ts
 *   journal.ts       the notes of the workers and the people
 *   rules.ts         what must hold for the rows. A rule reports a breach.ts
 *   death-rules.ts   when a file may become a dead letter, and when it must
 *   count-rules.ts   what must hold for the counts
 *   repeat-rules.ts  what Millrace must not repeat, and not warn of
 *   mistakes.ts      the mistakes that excuse a wrong result: those that Millrace warns of, and those that it cannot see
 *   seeks.ts         the edits that a checkpoint has hidden
 *
 * planted-faults.ts lists the faults that test these rules.
 */
import { Queue } from 'millrace'
import { Random } from '../../../support/random.ts'
import { sleep } from '../../workload/actor.ts'
import { witnessed } from '../../workload/history.ts'
import { Link, RELIABLE, simulatedStore } from '../network.ts'
import type { Played } from '../play.ts'
import { Process, world } from '../world.ts'
import { edited, fileOf, type Item, rowsIn } from './file.ts'
import { Journal, type Setting } from './journal.ts'
import { judge } from './rules.ts'
import type { ImportScenario, Shift } from './scenario.ts'
import { Worker } from './worker.ts'

const FILE = 'articles.csv'
const LOOK_EVERY_MS = 1_000
/** A worker that opens the file more often goes round in circles. Three splits of 60 rows that break off each third row need 120. */
const MAX_READS = 300
/** So does a play with more events. A play that only waits reaches this number too, because the people keep looking. */
const MAX_STEPS = 200_000

export class ImportPlay {
  readonly scenario: ImportScenario
  readonly #journal = new Journal()
  readonly #store = simulatedStore()
  /** The wrapper hides the store's scheduler, which has no timers. */
  readonly #backend = witnessed(this.#store, () => {})
  #setting: Setting
  #isOver = false

  constructor(scenario: ImportScenario) {
    this.scenario = scenario
    world.reset()
    this.#setting = { number: 0, shift: {}, splits: [], lines: fileOf(scenario.rows, scenario.badRows) }
  }

  async run(): Promise<Played> {
    const onError = (error: Error): void => this.#break('no error is unhandled', `${error?.stack}`)
    world.after(0, world.outside, () => void this.#conduct().finally(() => (this.#isOver = true)))
    process.on('unhandledRejection', onError).on('uncaughtException', onError)
    await world.play(() => this.#isOver || world.steps > MAX_STEPS)
    process.off('unhandledRejection', onError).off('uncaughtException', onError)
    if (!this.#isOver) this.#break('each file is acked or dies', 'the play does not end')
    const lines = () => [JSON.stringify(this.scenario), ...this.#journal.lines()]
    return { ...judge(this.#journal, this.scenario), lines }
  }

  async #conduct(): Promise<void> {
    const { shifts, maxDeliveries } = this.scenario
    const files = new Queue<string>('files', { backend: this.#backend, maxDeliveries })
    await files.enqueue(FILE, { id: FILE })
    for (const shift of shifts) if (!(await this.#playShift(shift, files))) break
    await this.#readBadRows()
  }

  async #readBadRows(): Promise<void> {
    const badRows = new Queue<Item>('bad-rows', { backend: this.#backend })
    for await (const { id, payload, headers } of badRows.peek()) {
      const lines = rowsIn(payload as Item)
      this.#journal.note(this.#setting, { type: 'set aside', id, lines, converted: headers['millrace-converted'] })
    }
    const wanted = this.#journal.all('counted').at(-1)?.counts.setAsideIds ?? []
    const ids: string[] = []
    if (wanted.length > 0) for await (const { id } of badRows.peek({ ids: wanted })) ids.push(id)
    this.#journal.note(this.#setting, { type: 'listed', wanted, ids })
  }

  /** Fulfils with true if the file needs another worker. */
  async #playShift(shift: Shift, files: Queue<string>): Promise<boolean> {
    const worker = this.#start(shift)
    const isOpen = async () => !['done', 'dead'].includes((await files.explain(FILE)).state)
    const isCircling = () =>
      this.#journal.all('opened').filter(({ setting }) => setting === worker.app.setting).length > MAX_READS
    while (!worker.hasEnded && !isCircling() && (await isOpen())) await sleep(LOOK_EVERY_MS)
    worker.end()
    // The last requests of a killed worker may still be on their way.
    do await sleep(LOOK_EVERY_MS)
    while (!worker.hasEnded)
    if (isCircling()) {
      worker.app.note({ type: 'circling' })
      return false
    }
    const explained = await files.explain(FILE)
    if (explained.state === 'done') {
      worker.app.note({ type: 'acked' })
      return false
    }
    worker.app.note({ type: 'looked', state: explained.state, parts: explained.parts })
    if (explained.state !== 'dead') return true
    worker.app.note({ type: 'died', reason: explained.reason })
    await files.retry(FILE)
    return true
  }

  #start(shift: Shift): Worker {
    const { seed, splits, latencyMs = 0 } = this.scenario
    const before = this.#setting
    const number = before.number + 1
    this.#setting = {
      number,
      shift,
      splits: shift.deploy?.flatMap((job) => splits.filter((split) => split.job === job)) ?? before.splits,
      lines: edited(before.lines, shift.edit),
    }
    const process = new Process(`worker${number}`, seed + 2 * number)
    const link = new Link(process, this.#store, { ...RELIABLE, latencyMs }, new Random(seed + 2 * number + 1))
    const worker = new Worker(link, this.#setting, this.scenario, this.#journal)
    worker.app.note({ type: 'started', jobs: this.#setting.splits.map(({ job }) => job), edit: shift.edit?.kind })
    world.after(0, process, () => void worker.work())
    return worker
  }

  #break(rule: string, detail: string): void {
    this.#journal.note(this.#setting, { type: 'broken', rule, detail })
  }
}
