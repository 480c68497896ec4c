/** Sends the messages of 10,000 tenants to the queue of one program. A few of the tenants send most messages. */
import { type Backend, Queue } from 'millrace'
import type { Random } from '../../../support/random.ts'
import type { ProgramName } from '../../workload/readme-programs.ts'
import type { Behaviour, Endpoints } from './endpoints.ts'
import type { Job } from './worker.ts'

const TENANTS = { healthy: 9_800, down: 200 }
const PER_SECOND = { webhooks: 10, import: 1 }
const TROUBLES: readonly Behaviour[] = ['hangs', '503', 'hangs', '500', 'hangs', 'resets', 'hangs', '429']

let lastId = 0

export class Producer {
  readonly program: ProgramName
  readonly endpoints: Endpoints
  readonly random: Random
  readonly queue: Queue<Job>
  /** When the enqueue of each healthy message began, by its id. */
  readonly sentAt = new Map<number, number>()
  /** When each enqueue began that has failed. */
  readonly refusedAt: number[] = []
  readonly #enqueues: Promise<unknown>[] = []
  #timer: NodeJS.Timeout | undefined

  constructor(program: ProgramName, backend: Backend, endpoints: Endpoints, random: Random) {
    this.program = program
    this.endpoints = endpoints
    this.random = random
    this.queue = new Queue(program, { backend, perKey: {}, onWarning() {} })
  }

  start(): void {
    const { random } = this
    const { healthy, down } = TENANTS
    this.#timer = setInterval(() => {
      if (random.below(healthy + down) < down) this.#sendTroubled(random.span(down - 1))
      else this.#send(`tenant-${random.span(healthy - 1)}`, '200')
    }, 1_000 / PER_SECOND[this.program])
  }

  /** Sends one message for each of so many hanging tenants. */
  sendHanging(tenants: number): void {
    for (let tenant = 0; tenant < tenants; tenant++) this.#sendTroubled(tenant * TROUBLES.length)
  }

  async stop(): Promise<void> {
    clearInterval(this.#timer)
    await Promise.all(this.#enqueues)
  }

  #sendTroubled(tenant: number): void {
    this.#send(`down-${tenant}`, TROUBLES[tenant % TROUBLES.length])
  }

  #send(key: string, behaviour: Behaviour): void {
    const [id, at] = [++lastId, Date.now()]
    const enqueue = this.queue.enqueue({ id, url: this.endpoints.urlOf(behaviour) }, { key }).then(
      () => behaviour === '200' && this.sentAt.set(id, at),
      () => this.refusedAt.push(at),
    )
    this.#enqueues.push(enqueue)
  }
}
