/** Plays the README's webhook sender and the guide's import as they are printed. A test supplies only the store and the services. */
import { Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { faultyBackend, marbles } from 'millrace/testing'
import { asyncScheduler } from 'rxjs'
import { expect } from 'vitest'
import { programOf } from '../../support/examples/recipes/excerpt.ts'
import { upTo, wait } from '../../support/pipelines.ts'

export const MINUTE_MS = 60_000
export const HOUR_MS = 60 * MINUTE_MS
const now = () => asyncScheduler.now()

/** The status with which the service answers a row, or the body of a webhook. */
type Answer = (text: string) => number | Promise<number>

export const SENDER = {
  queue: 'hooks',
  run: programOf({ page: '../README', from: 'await using hooks' }),
  payloadOf: (body: string) => ({ url: 'https://acme.example', body }),
}
const GUIDE = { page: 'guide/5-production', until: 'await backend.close()' }
const deploy = programOf({ ...GUIDE, from: 'await files.configure' })
const importFiles = programOf({ ...GUIDE, from: 'await runWorker' })
export const IMPORT = {
  queue: 'files',
  async run(names) {
    await using files = new Queue('files', { backend: names.backend })
    await deploy({ files })
    await files.enqueue('tea\nrice', { key: 'ada' })
    await importFiles({ ...names, files })
  },
  payloadOf: (row: string) => `${row}\n${row}`,
}
export const PROGRAMS = [
  ['webhook sender', SENDER],
  ['import', IMPORT],
] as const

class Scene {
  readonly program: typeof SENDER | typeof IMPORT
  readonly backend = faultyBackend(memoryBackend())
  readonly queue: Queue
  answer: Answer = () => 200
  save = (_rows: string[]): Promise<unknown> => wait(10)
  #running: Promise<unknown> | undefined

  constructor(program: typeof SENDER | typeof IMPORT) {
    this.program = program
    this.queue = new Queue(program.queue, { backend: this.backend })
  }

  /** Fulfils when the program has had the time to finish its own message. */
  async start(): Promise<void> {
    const call = async (text: string) => {
      await wait(50)
      return new Response(null, { status: await this.answer(text), headers: { 'retry-after': '60' } })
    }
    this.#running = this.program.run({
      backend: this.backend,
      fetch: (_url, { body }) => call(body),
      async enrich(row) {
        const response = await call(row)
        if (!response.ok) throw new Error('the API has failed', { cause: response })
        return row
      },
      save: (rows) => this.save(rows),
    })
    await wait(2_000)
  }

  /** Fulfils with the time until the program's end. Calls only the worker's listener, because the test runner has its own. */
  async terminate(): Promise<number> {
    const [running, began] = [this.#running, now()]
    this.#running = undefined
    if (running !== undefined) process.listeners('SIGTERM').at(-1)('SIGTERM')
    await running
    return now() - began
  }

  send(key: string, count = 1) {
    return this.queue.enqueueAll(upTo(count).map(() => ({ payload: this.program.payloadOf(key), key })))
  }

  /** Sends one message, whose text is its key. Fulfils with how and when it has ended. */
  async finish(key: string): Promise<{ state: string; ms: number }> {
    const began = now()
    const [{ id }] = await this.send(key)
    return { state: (await this.queue.outcome(id)).state, ms: now() - began }
  }

  answerFor(ms: number, status: number): void {
    const endsAt = now() + ms
    this.answer = () => (now() < endsAt ? status : 200)
  }
}

export function play(program: Scene['program'], body: (scene: Scene) => Promise<void>): Promise<void> {
  const whole = async () => {
    const scene = new Scene(program)
    await scene.start()
    await body(scene).finally(() => scene.terminate())
  }
  return marbles(whole, { maxFrames: 65 * HOUR_MS })
}

export const ended = (state: string, minMs: number, maxMs: number) => ({
  state,
  ms: expect.toSatisfy((ms) => ms >= minMs && ms <= maxMs),
})
