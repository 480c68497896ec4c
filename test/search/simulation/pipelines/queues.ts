/** The world around a pipeline: it fills the input queues, and reads the queues that the pipeline writes to. */
import { type Backend, Queue } from 'millrace'
import { Random } from '../../../support/random.ts'
import { sleep } from '../../workload/actor.ts'
import { witnessed } from '../../workload/history.ts'
import { FIRST_TROUBLED, TROUBLED_KEY, tenantOf } from '../../workload/pipelines/model.ts'
import type { Journal } from './journal.ts'
import type { PipelineScenario } from './scenario.ts'
import { settingsOf } from './store.ts'

/** The reader of a target takes this long for each message, so a burst fills the target. */
const READ_MS = 20

export class Queues {
  readonly store: Backend
  readonly scenario: PipelineScenario
  readonly journal: Journal
  readonly #inputs: Queue<string>[] = []

  constructor(store: Backend, scenario: PipelineScenario, journal: Journal) {
    this.store = store
    this.scenario = scenario
    this.journal = journal
  }

  async produce(): Promise<void> {
    const { pipeline, troubled } = this.scenario
    const options = { backend: this.journal.watchStore('outside', this.store), ...settingsOf(this.scenario) }
    this.#inputs.push(...pipeline.inputs.map(({ queue }) => new Queue<string>(queue, options)))
    const [first] = this.#inputs as [Queue<string>]
    if (troubled?.isPaused) await first.pause({ key: TROUBLED_KEY })
    if (troubled) await first.enqueueAll(this.#entriesOf(first, FIRST_TROUBLED, troubled.messages))
    await Promise.all(this.#inputs.map((queue) => this.#fill(queue)))
  }

  async pause(ms: number): Promise<void> {
    await Promise.all(this.#inputs.map((queue) => queue.pause()))
    await sleep(ms)
    await Promise.all(this.#inputs.map((queue) => queue.resume()))
  }

  async readTargets(): Promise<void> {
    // The wrapper hides the store's scheduler, which has no timers.
    const backend = witnessed(this.store, () => {})
    for (const { name, maxLength } of this.scenario.pipeline.targets ?? []) {
      const queue = new Queue<string>(name, { backend, limits: { maxLength } })
      await queue.stats()
      void queue.work(({ payload }) => {
        this.journal.note('outside', { type: 'received', queue: name, payload })
        return sleep(READ_MS)
      })
    }
  }

  async #fill(queue: Queue<string>): Promise<void> {
    const { messages, gapMs, seed } = this.scenario
    const entries = this.#entriesOf(queue, 0, messages)
    if (gapMs === undefined) return void (await queue.enqueueAll(entries))
    const random = new Random(seed + queue.name.charCodeAt(0))
    for (const { id, key } of entries) await sleep(random.span(gapMs)).then(() => queue.enqueue(id, { id, key }))
  }

  #entriesOf({ name }: Queue<string>, first: number, length: number) {
    const { keys, isBroker } = this.scenario
    const ids = Array.from({ length }, (_, index) => `${name}${first + index}`)
    return ids.map((id) => ({ id, payload: id, key: keys && !isBroker ? tenantOf(id, keys) : undefined }))
  }
}
