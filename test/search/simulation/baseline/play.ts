/** Plays one service in one style, in virtual time. */
import { Queue } from 'millrace'
import { Random } from '../../../support/random.js'
import { sleep } from '../../workload/actor.js'
import { Link, simulatedStore } from '../network.js'
import { NETWORK, startWorker, type Worker, workerName } from '../scale/fleet.js'
import { MINUTE, SECOND } from '../scale/load.js'
import { Process, world } from '../world.js'
import { type Figures, Ledger } from './ledger.js'
import type { Run, Service } from './service.js'
import { Targets } from './targets.js'
import { type Style, work } from './worker.js'

export class Play {
  readonly #store = simulatedStore()
  readonly #random: Random
  readonly #ledger: Ledger
  readonly #targets: Targets
  readonly #producer: Queue<number>
  #workers: Worker[] = []

  constructor(
    readonly service: Service,
    readonly style: Style,
  ) {
    world.reset()
    this.#random = new Random(service.seed)
    this.#ledger = new Ledger(service)
    this.#targets = new Targets(this.#ledger)
    this.#producer = this.#connect(world.outside).queue
  }

  /** The workers never stop: the next play drops their timers. */
  async run(): Promise<Figures> {
    let isOver = false
    world.after(0, world.outside, () => void this.#direct().then(() => (isOver = true)))
    await world.play(() => isOver)
    return this.#ledger.figures()
  }

  async #direct(): Promise<void> {
    const { run, trouble, deployMs, ms } = this.service
    void this.#keepSending(this.#random.split())
    this.#deploy()
    if (run) setTimeout(() => this.#send(run.length, run), trouble.fromMs)
    if (deployMs) setTimeout(() => this.#deploy(), deployMs)
    await sleep(ms)
    while (!this.#ledger.isOver && world.elapsedMs < ms + Math.max(30 * MINUTE, 2 * ms)) {
      await sleep(10 * SECOND)
      for await (const { payload } of this.#producer.deadLetters) this.#ledger.messages[Number(payload)].isDead = true
    }
  }

  /** The traffic goes on until the measured messages have finished. After six minutes it gets thinner, to keep the play quick. */
  async #keepSending(random: Random): Promise<never> {
    const { perSecond, burstMs, rows, ms } = this.service
    for (;;) {
      const rate = world.elapsedMs > ms + 6 * MINUTE ? Math.min(perSecond, 0.5 / rows) : perSecond
      this.#send(burstMs ? Math.ceil((rate * burstMs) / SECOND) : 1)
      await sleep(burstMs ?? Math.ceil((-Math.log(1 - random.next()) * SECOND) / rate))
    }
  }

  #send(length: number, run?: Run): void {
    const messages = Array.from({ length }, () => this.#ledger.add(run))
    void this.#producer.enqueueAll(
      messages.map(({ id, tenant }) => ({ payload: id, ...(this.service.hasKeys && { key: `tenant-${tenant}` }) })),
    )
  }

  #deploy(): void {
    for (const worker of this.#workers) worker.stop()
    this.#workers = Array.from({ length: this.service.workers }, (_, index) => {
      const process = new Process(workerName(index), this.#random.below(2 ** 30))
      return startWorker(process, (signal) => {
        const { link, queue } = this.#connect(process)
        return { link, ended: work(this.style, queue, this.#targets, signal) }
      })
    })
  }

  #connect(process: Process) {
    const { latencyMs, hasKeys } = this.service
    const link = new Link(process, this.#store, { ...NETWORK, latencyMs }, this.#random.split())
    const options = { backend: link, maxDeliveries: 25, onWarning() {}, ...(hasKeys && { perKey: {} }) }
    return { link, queue: new Queue<number>('jobs', options) }
  }
}
