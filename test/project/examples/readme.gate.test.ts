/** Each promise for production, on the README's webhook sender and the guide's import as they are printed. The test supplies only the store and the services. */
import { Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { faultyBackend, marbles } from 'millrace/testing'
import { asyncScheduler } from 'rxjs'
import { describe, expect, it } from 'vitest'
import { programOf } from '../../support/examples/recipes/excerpt.js'
import { upTo, wait } from '../../support/pipelines.js'

const MINUTE_MS = 60_000
const HOUR_MS = 60 * MINUTE_MS
const now = () => asyncScheduler.now()
const never = () => new Promise<number>(() => {})

/** The status with which the service answers a row, or the body of a webhook. */
type Answer = (text: string) => number | Promise<number>

const SENDER = {
  queue: 'hooks',
  run: programOf({ page: '../README', from: 'await using hooks' }),
  payloadOf: (body: string) => ({ url: 'https://acme.example', body }),
}
const GUIDE = { page: 'guide/5-production', until: 'await backend.close()' }
const deploy = programOf({ ...GUIDE, from: 'await files.configure' })
const importFiles = programOf({ ...GUIDE, from: 'await runWorker' })
const IMPORT = {
  queue: 'files',
  async run(names) {
    await using files = new Queue('files', { backend: names.backend })
    await deploy({ files })
    await files.enqueue('tea\nrice', { key: 'ada' })
    await importFiles({ ...names, files })
  },
  payloadOf: (row: string) => `${row}\n${row}`,
}

class Scene {
  readonly backend = faultyBackend(memoryBackend())
  readonly queue: Queue
  answer: Answer = () => 200
  save = (_rows: string[]): Promise<unknown> => wait(10)
  #running: Promise<unknown> | undefined

  constructor(readonly program: typeof SENDER | typeof IMPORT) {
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

function play(program: Scene['program'], body: (scene: Scene) => Promise<void>): Promise<void> {
  const whole = async () => {
    const scene = new Scene(program)
    await scene.start()
    await body(scene).finally(() => scene.terminate())
  }
  return marbles(whole, { maxFrames: 65 * HOUR_MS })
}

const ended = (state: string, minMs: number, maxMs: number) => ({
  state,
  ms: expect.toSatisfy((ms) => ms >= minMs && ms <= maxMs),
})

describe.each([
  ['webhook sender', SENDER],
  ['import', IMPORT],
])('the %s', (_, program) => {
  it('outlasts an outage that is longer than its attempts', () =>
    play(program, async (scene) => {
      scene.answerFor(90 * MINUTE_MS, 503)
      for (const end of await Promise.all([scene.finish('anna'), scene.finish('ben')]))
        expect(end).toEqual(ended('done', 90 * MINUTE_MS, 97 * MINUTE_MS))
    }))

  it.each([
    ['hangs', never],
    ['floods the queue', () => wait(2_000).then(() => 200)],
  ])('serves other tenants while one %s', (_, answer) =>
    play(program, async (scene) => {
      scene.answer = (text) => (text === 'loud' ? answer() : 200)
      await scene.send('loud', 500)
      for (const _ of upTo(5)) {
        await wait(3_000)
        expect(await scene.finish('anna')).toEqual(ended('done', 0, 2_000))
      }
    }),
  )

  it('returns its messages seven seconds after SIGTERM, and the next worker finishes them', () =>
    play(program, async (scene) => {
      scene.answer = never
      await scene.send('anna', 3)
      await wait(500)
      expect(await scene.terminate()).toBe(7_000)
      expect(await scene.queue.stats()).toMatchObject({ ready: 3, claimed: 0 })
      scene.answer = () => 200
      await scene.start()
      expect(await scene.queue.stats()).toMatchObject({ ready: 0, claimed: 0, delayed: 0, dead: 0 })
    }))

  it('ends after 13 s if the store is silent, and the leases return its messages', () =>
    play(program, async (scene) => {
      scene.answer = never
      await scene.send('anna', 3)
      await wait(500)
      const silence = scene.backend.inject({ verb: '*', kind: 'drop-request', times: Number.POSITIVE_INFINITY })
      expect(await scene.terminate()).toBe(13_000)
      silence.remove()
      await wait(17_000)
      expect(await scene.queue.stats()).toMatchObject({ ready: 3, claimed: 0 })
    }))

  it('makes a dead letter after more than two days of 400s, while a message that causes 500s waits on', () =>
    play(program, async (scene) => {
      scene.answer = Number
      await scene.send('500')
      await scene.send('400')
      await wait(50 * HOUR_MS)
      expect(await scene.queue.stats()).toMatchObject({ delayed: 2, dead: 0 })
      await wait(14 * HOUR_MS)
      expect(await scene.queue.stats()).toMatchObject({ delayed: 1, dead: 1 })
    }))

  it('loses no message to an expired key, if you pause the queue within ten minutes', () =>
    play(program, async (scene) => {
      scene.answerFor(20 * MINUTE_MS, 401)
      const ends = Promise.all(upTo(8).map((n) => scene.finish(`tenant ${n % 4}`)))
      await wait(10 * MINUTE_MS)
      await scene.queue.pause()
      await wait(10 * MINUTE_MS)
      await scene.queue.resume()
      expect((await ends).filter(({ state }) => state !== 'done')).toEqual([])
    }))
})

it('a 429 pauses only its key in the webhook sender', () =>
  play(SENDER, async (scene) => {
    scene.answerFor(100, 429)
    await scene.send('anna')
    await wait(1_000)
    const ends = await Promise.all([scene.finish('anna'), scene.finish('ben')])
    expect(ends).toEqual([ended('done', 59_000, 70_000), ended('done', 0, 100)])
  }))

it('the tenants of the import share the delay of a batch', () =>
  play(IMPORT, async (scene) => {
    scene.save = (rows) => wait(rows.includes('slow') ? 8_000 : 10)
    await scene.send('slow')
    expect(await scene.finish('anna')).toEqual(ended('done', 8_000, 9_000))
  }))

it('the import saves 50 rows a second, and after a deploy skips the finished rows', () =>
  play(IMPORT, async (scene) => {
    const [rows, saved] = [upTo(1_000).map(String), []]
    scene.save = async (batch) => saved.push(...batch.filter((row) => rows.includes(row)))
    const { id } = await scene.queue.enqueue(rows.join('\n'), { key: 'anna' })
    await wait(4_900)
    expect(saved.length).toSatisfy((count) => count >= 200 && count <= 250)
    await scene.terminate()
    expect(saved.length).toBeLessThan(rows.length)
    await scene.start()
    await scene.queue.outcome(id)
    expect(saved.toSorted()).toEqual(rows.toSorted())
  }))
