/**
 * Runs a marble diagram in virtual time, and draws it again from that run.
 *
 * The pipeline, the arrivals and the stop come from the diagram itself, so its first line cannot differ from the code that has run.
 */
import * as millrace from 'millrace'
import { type Arrival, type MarbleHelpers, marbles, type TestQueue } from 'millrace/testing'
import * as rx from 'rxjs'
import type { Diagram } from '../../../../site/diagram.ts'

const LAST_FRAME = 40

export interface Scene {
  /** The messages that need more than their letter as the payload. */
  readonly messages?: Readonly<Record<string, Arrival<string>>>
  /** The options of each queue. */
  readonly options?: Parameters<MarbleHelpers['testQueue']>[2]
  /** Returns the values of the names in the pipeline, besides the exports of Millrace and `rx`. */
  readonly names: (recorder: Recorder) => Record<string, unknown>
}

interface Behaviour {
  /** The frames of a call, for the values that differ from the others. */
  readonly takes?: Readonly<Record<string, number>>
  /** A value fails as often as it is listed. */
  readonly fails?: readonly string[]
}

/** A stage gets a payload, and a handler a delivery. */
type Value = string | millrace.Delivery<string>

export async function play(diagram: Diagram, scene: Scene): Promise<string> {
  let drawn = ''
  await marbles(
    async (helpers) => {
      const recorder = new Recorder(helpers, diagram, scene)
      await recorder.run()
      drawn = recorder.draw()
    },
    { maxFrames: LAST_FRAME },
  )
  return drawn
}

class Recorder {
  readonly helpers: MarbleHelpers
  readonly diagram: Diagram
  readonly scene: Scene
  readonly #queues = new Map<string, TestQueue<string>>()
  /** The marks of each lane, by the name of its function. */
  readonly #lanes = new Map<string, string[]>()
  readonly #settlements: { readonly id: string; readonly outcome: string }[] = []
  #output = ''

  constructor(helpers: MarbleHelpers, diagram: Diagram, scene: Scene) {
    this.helpers = helpers
    this.diagram = diagram
    this.scene = scene
  }

  /** Returns the source of a queue whose arrivals are the row with this label. */
  source(label: string): millrace.QueueSource<string> {
    const queue = this.helpers.testQueue(this.#marksOf(label), this.scene.messages, this.scene.options)
    this.#queues.set(label, queue)
    const outcomes = { acked: queue.acks, released: queue.released, requeued: queue.requeues, dead: queue.dead }
    for (const [outcome, ids] of Object.entries(outcomes))
      ids.subscribe((id) => this.#settlements.push({ id, outcome }))
    return queue.source()
  }

  /** Makes the function of a stage or a handler, which draws each call in the first free lane. It obeys its signal, and returns its input. */
  work(label: string, frames: number, { takes = {}, fails = [] }: Behaviour = {}) {
    const lanes: string[] = []
    const failures = [...fails]
    this.#lanes.set(label, lanes)
    return async (value: Value | Value[], ...others: unknown[]) => {
      const name = nameOf(value)
      const start = this.#frame
      const end = start + (takes[name] ?? frames)
      const lane = [...lanes, ''].findIndex((marks) => marks.length <= start)
      lanes[lane] = append(lanes[lane] ?? '', start, name).padEnd(end, '=')
      const signal = millrace.batchSignal([value, ...others].flat().filter((each) => typeof each === 'object'))
      await rx.firstValueFrom(rx.race(rx.timer(end - start), rx.fromEvent(signal, 'abort')))
      if (!signal.aborted && !failures.includes(name)) return value
      lanes[lane] = [...lanes[lane]]
        .toSpliced(this.#frame - 1, end - this.#frame + 1, signal.aborted ? '/' : '#')
        .join('')
      signal.throwIfAborted()
      failures.splice(failures.indexOf(name), 1)
      throw new Error(`${label} has failed`)
    }
  }

  async run(): Promise<void> {
    const names = { ...millrace, rx, ...this.scene.names(this) }
    const steps = new Function(...Object.keys(names), `return [${this.diagram.pipeline}]`)(...Object.values(names))
    if (!rx.isObservable(steps[0])) steps.unshift(this.source('queue'))
    if (this.#marksOf('output')) steps.push(rx.tap((value) => this.#onOutput(value.delivery ?? value)))
    const stop = new AbortController()
    const stopFrame = this.#marksOf('stop').indexOf('|')
    this.helpers.scheduler.schedule(() => stop.abort(), stopFrame < 0 ? LAST_FRAME : stopFrame)
    await millrace.run(millrace.pipe(...steps), { signal: stop.signal, onFailure: () => {} })
  }

  draw(): string {
    const rows = [
      ...[...this.#queues.keys()].map((label) => [label, this.#marksOf(label)]),
      ...[...this.#lanes].flatMap(([label, lanes]) => lanes.map((marks, lane) => [`${label} ${lane + 1}`, marks])),
      ['output', this.#output],
      ...[...this.#queues].flatMap(([label, queue]) =>
        [...this.#marksOf(label).matchAll(/\w/g)].map(([id]) => [`claim ${id}`, this.#drawClaims(queue, id)]),
      ),
      ['stop', this.#marksOf('stop')],
    ].filter(([, marks]) => marks)
    const width = Math.max(...rows.map(([label]) => label.length)) + 2
    return [this.diagram.pipeline, '', ...rows.map(([label, marks]) => label.padEnd(width) + marks)].join('\n')
  }

  #drawClaims(queue: TestQueue<string>, id: string): string {
    let marks = ''
    for (const { subscribedFrame, unsubscribedFrame } of queue.claimsOf(id))
      marks = append(append(marks, subscribedFrame, '^', ' '), unsubscribedFrame, '!')
    const outcomes = this.#settlements.filter((each) => each.id === id).map(({ outcome }) => outcome)
    return marks && `${marks} ${outcomes.join(', ')}`
  }

  #onOutput(value: Value): void {
    this.#output = append(this.#output, this.#frame, nameOf(value))
  }

  #marksOf(label: string): string {
    return this.diagram.rows.find((row) => row.label === label)?.marks ?? ''
  }

  get #frame(): number {
    return this.helpers.scheduler.frame
  }
}

function nameOf(value: Value | Value[]): string {
  if (Array.isArray(value)) return `(${value.map(nameOf).join('')})`
  if (typeof value === 'string') return value
  return typeof value.payload === 'string' ? value.payload : value.id
}

function append(marks: string, frame: number, mark: string, filler = '-'): string {
  if (marks.length > frame) throw new Error(`"${marks}" has no room for "${mark}" in frame ${frame}: change the scene`)
  return marks.padEnd(frame, filler) + mark
}
