import assert from 'node:assert/strict'
import type { Backend } from 'millrace'
import type { Meter } from '../../../test/support/servers/meters.ts'
import { until } from '../../../test/support/wait.ts'
import { type Group, Scene } from './scene.ts'

/** Runs the cases of a group on two backends behind one meter, and keeps their bill. */
export class Site {
  readonly group: Group
  readonly name: string
  readonly scenes = new Map<string, Scene>()
  /** The bill of `count`: the real time, the requests, and the new connections. */
  seconds = 0
  requests: readonly string[] = []
  connections = 0
  #meter: Meter | undefined
  #workers: Backend[] = []

  constructor(group: Group, name: string) {
    this.group = group
    this.name = name
  }

  /** Fulfils when the workers of all cases wait. */
  async start(meter: Meter, backendAt: (port: number) => Backend, producer: Backend): Promise<void> {
    this.#meter = meter
    this.#workers = [backendAt(meter.port), backendAt(meter.port)]
    for (const [reason, begin] of Object.entries(this.group.cases)) {
      const scene = new Scene(`${this.name}-case${this.scenes.size}-`, producer, this.#workers)
      this.scenes.set(reason, scene)
      await begin(scene).catch((error) => scene.errors.push(error))
    }
  }

  async count(span: Promise<void>): Promise<void> {
    const meter = this.#meter as Meter
    const [beganAt, requests, connections] = [process.hrtime.bigint(), meter.requests.length, meter.connections]
    await span
    this.seconds = Number(process.hrtime.bigint() - beganAt) / 1e9
    this.requests = meter.requests.slice(requests)
    this.connections = meter.connections - connections
  }

  requestsOf({ name }: Scene): number {
    return this.requests.filter((text) => text.includes(name)).length
  }

  /** Ends the wait of each case. Rejects unless its workers have only been waiting, and the meter has seen them. */
  async wake(): Promise<void> {
    for (const [reason, scene] of this.scenes) {
      const where = `${this.group.title}, with ${reason}`
      assert.deepEqual(scene.errors, [], `${where}: a worker has ended`)
      assert(!scene.seen.includes('last'), `${where}: a worker has not waited`)
      const { requests } = this.#meter as Meter
      await until(`the meter has seen ${where}`, () => requests.some((text) => text.includes(scene.name)))
      await scene.endWait()
    }
  }

  async stop(): Promise<void> {
    for (const scene of this.scenes.values()) scene.stop()
    await Promise.all(this.#workers.map((backend) => backend.close()))
    await this.#meter?.stop()
  }
}
