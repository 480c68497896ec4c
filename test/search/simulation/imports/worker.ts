/** One process that imports the file until its stop or its kill. */
import { type Failure, type MillraceWarning, pipe, Queue, run } from 'millrace'
import type { Link } from '../network.ts'
import { world } from '../world.ts'
import { App } from './app.ts'
import type { Item } from './file.ts'
import type { Journal, Setting } from './journal.ts'
import { operatorsOf } from './pipeline.ts'
import type { ImportScenario } from './scenario.ts'

export class Worker {
  readonly link: Link
  readonly app: App
  hasEnded = false
  readonly #shutdown = new AbortController()
  #isEnding = false

  constructor(link: Link, setting: Setting, scenario: ImportScenario, journal: Journal) {
    this.link = link
    this.app = new App(setting, scenario, journal, () => this.end(setting.shift.end?.isKill))
  }

  async work(): Promise<void> {
    const { app, link: backend } = this
    const { maxDeliveries, drainMs } = app.scenario
    const onWarning = ({ code, message }: MillraceWarning): void =>
      app.note({ type: 'warned', message: `${code} ${message}` })
    const onFailure = ({ error, setAsideTo }: Failure): void => {
      if (setAsideTo) app.note({ type: 'rejected', job: (error as { job: string }).job })
    }
    const files = new Queue<string>('files', { backend, maxDeliveries, onWarning })
    const badRows = new Queue<Item>('bad-rows', { backend, onWarning })
    const flow = pipe(files.source(), ...operatorsOf(app, badRows))
    await run(flow, { signal: this.#shutdown.signal, drainMs, onFailure }).catch((error) =>
      app.note({ type: 'broken', rule: 'a flow fails only by its stop', detail: `${error?.stack ?? error}` }),
    )
    this.hasEnded = true
  }

  /** Does nothing after the first call. */
  end(isKill = false): void {
    if (this.#isEnding) return
    this.#isEnding = true
    this.app.note({ type: isKill ? 'killed' : 'stopped' })
    if (!isKill) return void world.after(0, this.link.process, () => this.#shutdown.abort())
    this.link.strike('kill', 0)
    this.hasEnded = true
  }
}
