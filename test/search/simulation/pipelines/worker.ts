/** One process that runs the pipeline until it is told to stop. */
import { type MillraceWarning, Queue, type QueueSource } from 'millrace'
import { sleep } from '../../workload/actor.ts'
import { App, isOwnStop } from '../../workload/pipelines/app.ts'
import type { Main } from '../../workload/pipelines/source.ts'
import type { Link } from '../network.ts'
import { world } from '../world.ts'
import type { Journal, Note } from './journal.ts'
import type { PipelineScenario } from './scenario.ts'
import { asBroker, fenceOf, settingsOf } from './store.ts'

/** No stop takes longer than this, by the page on guarantees. */
export function stopBoundMs({ source }: PipelineScenario): number {
  return source.drainMs + source.graceMs + 5_000
}

export class Worker {
  readonly link: Link
  readonly scenario: PipelineScenario
  readonly journal: Journal
  readonly #shutdown = new AbortController()
  readonly #sources: QueueSource<string>[] = []
  #app: App | undefined
  #hasEnded = false
  #isGone = false

  constructor(link: Link, scenario: PipelineScenario, journal: Journal) {
    this.link = link
    this.scenario = scenario
    this.journal = journal
  }

  get name(): string {
    return this.link.process.name
  }

  /** It runs, and nobody has told it to stop. */
  get isWanted(): boolean {
    return !this.#shutdown.signal.aborted && !this.#hasEnded && !this.link.process.isDead
  }

  get isGone(): boolean {
    return this.#isGone || this.link.process.isDead
  }

  /** A loop that breaks and a writer that fails need a value to do so. */
  get #stopsAtNextValue(): boolean {
    return ['break', 'writer fails'].includes(this.scenario.pipeline.stop)
  }

  stop(): void {
    world.after(0, this.link.process, () => {
      if (!this.#stopsAtNextValue && this.isWanted) this.#note({ type: 'stopping' })
      this.#shutdown.abort()
    })
  }

  /** Takes the lanes from each handler that can pause. */
  pause(ms: number): void {
    world.after(0, this.link.process, () => this.#app?.setPaused(true))
    world.after(ms, this.link.process, () => this.#app?.setPaused(false))
  }

  /** Also stops a worker to which no value will come any more. */
  stopForGood(): void {
    this.stop()
    if (!this.#stopsAtNextValue) return
    world.after(0, this.link.process, () => {
      this.#note({ type: 'stopping' })
      for (const source of this.#sources) void source.stop()
    })
  }

  async work(main: Main): Promise<void> {
    const { signal } = this.#shutdown
    this.#app = this.#makeApp()
    if (!signal.aborted)
      await main(this.#app, signal).catch((error) => {
        if (!isOwnStop(error, signal)) this.#break('a flow fails only by its stop', `${error?.stack ?? error}`)
      })
    this.#hasEnded = true
    this.#note({ type: 'ended' })
    // An unsubscribe and a destroyed stream do not wait for the stop. And work that ignores its signal may outlast each stop.
    await sleep(stopBoundMs(this.scenario))
    const timer = [...this.link.process.timers].find(({ keepsProcessAlive }) => keepsProcessAlive)
    if (timer) this.#break('a program that has ended leaves no timer', `${this.name} ${timer.origin ?? ''}`)
    this.#note({ type: 'gone' })
    this.#isGone = true
  }

  #makeApp(): App {
    const { scenario } = this
    const backend = this.journal.watchLink(this.name, this.link)
    const onWarning = ({ code, message }: MillraceWarning): void => this.#note({ type: 'warned', code, message })
    return new App({
      random: this.link.process.random.split(),
      refused: new Queue<string>('refused', { backend, onWarning }),
      queue: (name) => new Queue<string>(name, { backend, onWarning }),
      source: (name, options) => {
        const queue = new Queue<string>(name, { backend, onWarning, ...settingsOf(scenario) })
        const all = { ...scenario.source, ...options }
        const source = scenario.isBroker ? asBroker(queue, { ...all, onWarning }, scenario) : queue.source(all)
        this.#sources.push(source)
        return source
      },
      note: (note) => this.#note(note),
      isDown: () =>
        this.journal.all('fault').some(({ kind, at, ms }) => kind === 'outage' && world.elapsedMs < at + ms),
      fenceOf,
    })
  }

  #break(rule: string, detail: string): void {
    this.#note({ type: 'broken', rule, detail })
  }

  #note(note: Note): void {
    this.journal.note(this.name, note)
  }
}
