/** Starts, stops and kills the workers of a play. Each worker is a process with its own link to the store. */
import { type Backend, Queue } from 'millrace'
import type { BackendOwner, QueueDriver } from 'millrace/driver'
import type { Random } from '../../../support/random.js'
import { sleep } from '../../workload/actor.js'
import { type Row, runProgram } from '../../workload/readme-programs.js'
import { Link, simulatedStore } from '../network.js'
import { Process, world } from '../world.js'
import type { Endpoints } from './endpoints.js'
import type { Ledger } from './ledger.js'

export const NETWORK = { isOrdered: true, hasExactHints: true, latencyMs: 2, loss: 0, lateness: 0, hintLoss: 0 }
const QUEUE = 'jobs'
const SAVE_MS = 20

/** The `consumer` of the worker at this index. A new worker takes the name of the one that it replaces. */
export function workerName(index: number): string {
  return `worker-${index + 1}.example`
}

export type Worker = Record<'stop' | 'kill', () => void>

/** Runs `main` in the process. A stop aborts its signal, and the process dies when `main` has ended. */
export function startWorker(
  process: Process,
  main: (signal: AbortSignal) => { link: Link; ended: Promise<unknown> },
): Worker {
  const control = new AbortController()
  let started: ReturnType<typeof main> | undefined
  const kill = () => {
    process.isDead = true
    // Otherwise the store would go on sending hints to the process, and keep it in the heap.
    for (const listener of started?.link.listeners ?? []) listener.close()
  }
  world.after(0, process, () => {
    started = main(control.signal)
    void started.ended.finally(kill)
  })
  return { kill, stop: () => void world.after(0, process, () => control.abort()) }
}

export class Fleet {
  readonly #store: Backend
  #workers: Worker[] = []

  constructor(
    readonly ledger: Ledger,
    readonly endpoints: Endpoints,
    readonly random: Random,
  ) {
    this.#store = countingWrites(simulatedStore(), ledger)
  }

  /** The new workers start while the old ones drain. */
  replaceAll(how: 'stop' | 'kill'): void {
    this.endAll(how)
    this.start()
  }

  endAll(how: 'stop' | 'kill'): void {
    for (const worker of this.#workers) worker[how]()
  }

  start(): void {
    this.#workers = Array.from({ length: this.ledger.load.workers }, (_, index) => this.#startWorker(index))
  }

  connect(process: Process) {
    const { isKeyless, ttlMs, setsAside } = this.ledger.load
    const backend = new Link(process, this.#store, NETWORK, this.random.split())
    const options = { backend, consumer: process.name, onWarning: () => void this.ledger.costs.warnings++ }
    return {
      backend,
      queue: new Queue<string>(QUEUE, {
        ...options,
        maxDeliveries: 5,
        ...(!isKeyless && { perKey: {} }),
        ...(ttlMs && { ttlMs }),
      }),
      badRows: setsAside ? new Queue<Row<string>>('bad-rows', options) : undefined,
    }
  }

  #startWorker(index: number): Worker {
    const process = new Process(workerName(index), this.random.below(2 ** 30))
    return startWorker(process, (signal) => {
      const connection = this.connect(process)
      return { link: connection.backend, ended: this.#work(connection, index === 0, signal) }
    })
  }

  async #work(connection: ReturnType<Fleet['connect']>, isFirst: boolean, signal: AbortSignal): Promise<void> {
    const { ledger, endpoints } = this
    const { program, isPlain, maxMs, reportEveryMs } = ledger.load
    const changes = { ...(maxMs && { outlastOutages: { maxMs } }), ...(reportEveryMs && { reportEveryMs }) }
    await runProgram(program, {
      ...connection,
      isPlain,
      options: isPlain ? { signal } : { signal, handleSignals: false, ...changes },
      async call(row, signal) {
        await endpoints.call(row, signal, isFirst)
        if (program === 'webhooks') ledger.finish(row)
      },
      async save(rows) {
        await sleep(SAVE_MS)
        for (const row of rows) ledger.finish(row)
      },
    })
  }
}

function countingWrites(store: Backend, ledger: Ledger): Backend {
  const open = store.open.bind(store)
  store.open = (name: string, owner: BackendOwner): QueueDriver => {
    const driver = open(name, owner)
    if (name !== QUEUE) return driver
    const { claim, renew, settle } = driver
    const counted = <T extends readonly unknown[]>(written: T): T => {
      ledger.costs.writes += written.length
      return written
    }
    driver.claim = (request) =>
      claim.call(driver, request).then((reply) => ({ ...reply, claims: counted(reply.claims) }))
    driver.renew = (renewals) => renew.call(driver, counted(renewals))
    driver.settle = (commands, token) => settle.call(driver, counted(commands), token)
    return driver
  }
  return store
}
