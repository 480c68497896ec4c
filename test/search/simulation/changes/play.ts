/** Plays a pipeline under `runWorker`, and compares each saved row with the result of one call of each step. */
import {
  batch,
  type Delivery,
  filter,
  flatMapPayload,
  mapBatch,
  mapPayload,
  mergeMap,
  Queue,
  RetryAfter,
  runWorker,
} from 'millrace'
import type { Observable } from 'rxjs'
import { sleep } from '../../workload/actor.ts'
import type { Violation } from '../../workload/checker/check.ts'
import { witnessed } from '../../workload/history.ts'
import { simulatedStore } from '../network.ts'
import type { Played } from '../play.ts'
import { Process, world } from '../world.ts'
import { OtherCode } from './other-code.ts'
import { describeRow, Entity, fileOf, PLACES, type Row, rowOf } from './rows.ts'
import type { ChangeScenario, ChangingStep } from './scenario.ts'

type Operator = (source: never) => Observable<unknown>

const TIMEOUT_MS = 1_000
const MAX_MS = 3_600_000

export class ChangePlay {
  readonly scenario: ChangeScenario
  readonly #backend = witnessed(simulatedStore(), () => {})
  readonly #violations: Violation[] = []
  readonly #lines: string[] = []
  readonly #saved = new Set<number>()
  readonly #troubleEnds = new Map<ChangingStep, number>()
  readonly #otherCode: OtherCode
  #failedChanges = 0

  constructor(scenario: ChangeScenario) {
    this.scenario = scenario
    world.reset()
    this.#otherCode = new OtherCode(scenario.otherCodeWritesTo)
  }

  async run(): Promise<Played> {
    const { scenario } = this
    let isOver = false
    world.after(0, new Process('worker', scenario.seed), () => void this.#work().finally(() => (isOver = true)))
    await world.play(() => isOver || world.elapsedMs > MAX_MS)
    if (this.#saved.size < scenario.rows)
      this.#violations.push({ rule: 'each row is saved', detail: `${this.#saved.size} of ${scenario.rows}` })
    const overwritten = this.#otherCode.countOverwritten()
    if (overwritten > 0)
      this.#violations.push({ rule: 'no write of other code is undone', detail: `${overwritten} objects` })
    return {
      violations: this.#violations,
      counts: {
        'saved rows': this.#saved.size,
        'changes in failed calls': this.#failedChanges,
        'writes of other code': this.#otherCode.writes,
      },
      lines: () => [JSON.stringify(scenario), ...this.#lines],
    }
  }

  async #work(): Promise<void> {
    const { source, rows, padding, changingSteps, hasInstances } = this.scenario
    const options = { backend: this.#backend, onWarning() {} }
    const queue = new Queue<unknown>('rows', { ...options, perKey: {}, maxDeliveries: 20 })
    const ids = Array.from({ length: rows }, (_, id) => id)
    const files = [ids.slice(0, rows / 2), ids.slice(rows / 2)]
    const subscribers = ids.map(() => ({}))
    const load = (id: number): Row =>
      Object.assign(hasInstances ? new Entity() : {}, rowOf(id, padding, subscribers[id]))
    const split = (more: object): Operator => flatMapPayload((file: number[]) => fileOf(file.map(load)), more)
    const starts: Record<typeof source, [unknown[], ...Operator[]]> = {
      messages: [ids.map((id) => rowOf(id, padding))],
      'a stage': [ids, mapPayload(load, { concurrency: 4 })],
      'a file': [files, split({})],
      'a resumable file': [files, split({ resumable: { by: ({ id }: Row) => id } })],
      'a file with setAside': [files, split({ setAside: { to: new Queue('bad-rows', options) } })],
    }
    const [payloads, ...start] = starts[source]
    await queue.enqueueAll(payloads.map((payload, at) => ({ payload, key: `tenant${at % 2}` })))
    let flow: Observable<unknown> = queue.source({ until: 'idle' })
    for (const operator of [...start, ...changingSteps.flatMap((step) => this.#operatorsOf(step))])
      flow = operator(flow as never)
    await runWorker(flow, { handleSignals: false, publishReports: false, onFailure() {} })
  }

  #operatorsOf(step: ChangingStep): Operator[] {
    const { kind, concurrency, isOrdered, batchSize } = step
    const lanes = { concurrency, timeoutMs: TIMEOUT_MS }
    const stage = { ...lanes, ordered: isOrdered }
    const batching = kind === 'batch' ? [batch({ size: batchSize, withinMs: 50 })] : []
    const callOne = (row: Row): Promise<Row> => this.#call(step, [row]).then(() => row)
    if (step === this.scenario.changingSteps.at(-1))
      return [
        ...batching,
        mergeMap((value: Delivery<Row> | Delivery<Row>[]) => this.#save(step, [value].flat()), lanes),
      ]
    if (kind === 'batch') return [...batching, mapBatch((rows: Row[]) => this.#call(step, rows), stage)]
    if (kind === 'filter') return [filter<Row>(({ payload }) => callOne(payload).then(Boolean), { otherwise: 'ack' })]
    return [kind === 'single' ? mapPayload(callOne, stage) : mapPayload(callOne)]
  }

  async #call(step: ChangingStep, rows: Row[]): Promise<Row[]> {
    for (const row of rows) void this.#otherCode.writeLater(row)
    await sleep(world.current.random.span(30))
    const changed = rows.filter((row) => this.#change(step, row))
    const begins = !this.#troubleEnds.has(step) && changed.some(({ id }) => id >= this.scenario.rows / 4)
    if (begins) this.#troubleEnds.set(step, world.now + step.troubleMs)
    const lasts = step.trouble !== 'one error' && world.now < (this.#troubleEnds.get(step) ?? 0)
    const fails = step.trouble !== 'none' && (begins || lasts)
    const number = this.scenario.changingSteps.indexOf(step)
    this.#lines.push(`${world.elapsedMs} step ${number} ${fails ? 'fails' : 'passes'} ${rows.map(({ id }) => id)}`)
    if (!fails) return rows
    this.#failedChanges += changed.length
    await sleep(step.trouble === 'timeout' ? TIMEOUT_MS : 5)
    throw this.#errorOf(step)
  }

  #errorOf({ trouble, kind }: ChangingStep): Error {
    // A single part that waits in its lane keeps its changes on purpose.
    const isSinglePart = kind !== 'batch' && this.scenario.source.includes('file')
    if (trouble === '429') return new RetryAfter(2_000, isSinglePart ? { inPlace: false } : {})
    if (trouble === 'one error') return new Error('a conflict')
    return Object.assign(new Error('no answer'), { code: trouble === 'outage' ? 'ECONNREFUSED' : 'ETIMEDOUT' })
  }

  /** Returns false if the step leaves this row alone. */
  #change({ changes, place }: ChangingStep, row: Row): boolean {
    if (changes === 'rare rows' && row.id % 50 !== 10) return false
    if (changes === 'late rows' && row.id < 0.9 * this.scenario.rows) return false
    PLACES[place](row)
    return true
  }

  async #save(step: ChangingStep, members: readonly Delivery<Row>[]): Promise<void> {
    const rows = members.map(({ payload }) => payload)
    for (const row of await this.#call(step, rows)) {
      const right = rowOf(row.id, this.scenario.padding)
      for (const each of this.scenario.changingSteps) this.#change(each, right)
      this.#saved.add(row.id)
      if (describeRow(row) !== describeRow(right))
        this.#violations.push({
          rule: 'no wrong row is saved',
          detail: `${describeRow(row)}, not ${describeRow(right)}`,
        })
    }
  }
}
