/** Runs the sample "Send each event of a job to a client" of `topics.md`. */
import { Topic } from 'millrace'
import { expect } from 'vitest'
import type { Application } from './application.real-time.ts'
import { evaluate, replaced } from './samples.ts'
import { DATE, DEAD, FAILING, LANES, LEASE_MS, ROWS } from './service.real-time.ts'

const EVENTS = ROWS.slice(0, 30).map((number) => ({ number, at: DATE }))
const END = 'the end\n'

class LeasedTopic extends Topic {
  constructor(name: string, options) {
    super(name, { ...options, leaseMs: LEASE_MS })
  }
}

/** Stands for the HTTP responses of a web server. */
class Clients {
  readonly bodies = ROWS.map(() => '')
  mostWritesInOneTick = 0
  #writes = 0

  responseTo(row: number) {
    const write = (text: string) => {
      this.bodies[row] += text
      if (this.#writes === 0) setImmediate(() => (this.#writes = 0))
      this.#writes += 1
      this.mostWritesInOneTick = Math.max(this.mostWritesInOneTick, this.#writes)
    }
    return { write, end: () => write(END) }
  }
}

/** The web server and the workers share only Redis. All clients wait at once, so the workers publish as fast as they can. */
export async function streamEvents(app: Application, sample: string): Promise<void> {
  const { service } = app
  const [topic, inWorker, inWebServer] = sample.split(/^(?=\/\/ In )/m)
  async function* render(job) {
    if (!('at' in job)) return
    yield* EVENTS.slice(0, 15)
    await service.perform(job)
    yield* EVENTS.slice(15)
  }
  await app.start({
    edit: (program) => replaced(program, 'const jobs', `${topic}${inWorker}const jobs`),
    names: { Topic: LeasedTopic, render },
  })
  const stop = new AbortController()
  service.cleanUps.unshift(() => stop.abort())
  const inScope = { Topic: LeasedTopic, backend: app.backend(), jobs: app.jobs, stop }
  const { stream, group, listener } = await evaluate(
    `${topic}${inWebServer}return { stream, group, listener }`,
    inScope,
  )

  // A busy web server gets no turn for a while: here, until a quarter of the jobs have published their events.
  await group.pause()
  const resume = () => group.resume()
  const resuming = service.ready.then(resume, resume)

  const [clients, streams] = [new Clients(), []]
  await app.run(async (job) => {
    const response = clients.responseTo(job.row)
    streams.push(stream({ kind: 'pdf', ...job }, response).catch((error) => response.write(String(error))))
  })
  await Promise.all([resuming, ...streams])
  await service.untilIdle(group)

  const bodyOf = (lines) => `${lines.map((line) => `${JSON.stringify(line)}\n`).join('')}${END}`
  const [whole, failed] = [bodyOf([...EVENTS, { state: 'done' }]), bodyOf([...EVENTS.slice(0, 15), DEAD])]
  const wrong = ROWS.filter((row) => clients.bodies[row] !== (FAILING.includes(row) ? failed : whole))
  expect(wrong.length, `the response to job ${wrong[0]} is:\n${clients.bodies[wrong[0]]}`).toBe(0)
  // Each lane of the workers publishes one event in a round trip, so a listener that takes no more never catches up.
  expect(clients.mostWritesInOneTick).toBeGreaterThan(LANES)
  stop.abort()
  await Promise.all([listener, app.stop()])
}
