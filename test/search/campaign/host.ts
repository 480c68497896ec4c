/** One machine of a campaign: a process, the proxies between it and the servers, and the faults that can meet both. */
import { type ChildProcess, fork } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { FROM_SOURCES } from '../../support/entry-files.ts'
import type { Random } from '../../support/random.ts'
import { pause } from '../../support/real-time.ts'
import { startTcpProxy, type TcpProxy } from '../../support/servers/tcp-proxy.ts'
import { until } from '../../support/wait.ts'
import type { Note } from '../workload/history.ts'

/** The parts of a round that all its hosts share. */
export interface Stage {
  readonly program: string
  readonly folder: string
  /** Each process reaches these ports through proxies of its own. */
  readonly ports: readonly number[]
  readonly longestLeaseMs: number
  note(note: Extract<Note, { type: 'fault' | 'broken' }>, at?: number): void
}

/** Each process gets these, beside the orders of its host. */
export interface ProcessOrders {
  readonly name: string
  readonly seed: number
  /** The file for its notes. */
  readonly notes: string
}

/** Fulfils when the fault is over. */
export type Fault = (random: Random) => Promise<void>

export class Host {
  readonly stage: Stage
  readonly label: string
  readonly seed: number
  readonly ordersOf: (proxyOf: (port: number) => number) => object
  #proxies: TcpProxy[] = []
  #child: ChildProcess | undefined
  #starts = 0

  constructor(stage: Stage, label: string, seed: number, ordersOf: (proxyOf: (port: number) => number) => object) {
    this.stage = stage
    this.label = label
    this.seed = seed
    this.ordersOf = ordersOf
  }

  /** The name of the present process. */
  get name(): string {
    return `${this.label}.${this.#starts}`
  }

  /** Starts a process. Fulfils when the store has answered it. */
  async start(): Promise<void> {
    const { program, folder, ports, note } = this.stage
    if (this.#starts++ === 0) this.#proxies = await Promise.all(ports.map((port) => startTcpProxy(port)))
    const { name } = this
    const orders: ProcessOrders = {
      ...this.ordersOf((port) => this.#proxies[ports.indexOf(port)]?.port as number),
      name,
      seed: this.seed + this.#starts,
      notes: join(folder, `${name}.jsonl`),
    }
    const child = fork(program, [JSON.stringify(orders)], {
      execArgv: ['--no-warnings', ...(program.endsWith('.ts') ? [FROM_SOURCES] : [])],
      stdio: ['ignore', 'inherit', 'pipe', 'ipc'],
    })
    this.#child = child
    let errors = ''
    let isReady = false
    child.stderr?.on('data', (chunk) => (errors += chunk))
    child.once('message', () => (isReady = true))
    child.once(
      'close',
      (code) => code && note({ type: 'broken', rule: 'no process crashes', detail: `${name}: ${errors}` }),
    )
    await until(`${name} is ready`, () => isReady || !this.#isRunning)
  }

  /** Tells the process to end. Fulfils when it has exited. */
  end(): Promise<void> {
    this.#child?.send('end', () => {})
    return this.exited()
  }

  /** Fulfils when the process has exited by itself. */
  async exited(): Promise<void> {
    await until(`${this.name} exits`, () => !this.#isRunning).catch(({ message }) =>
      this.stage.note({ type: 'broken', rule: 'all work ends when the faults end', detail: message }),
    )
  }

  async dispose(): Promise<void> {
    await this.#kill()
    await Promise.all(this.#proxies.map((proxy) => proxy.stop()))
  }

  /** The faults of the process, and those of its network where the store has a server. Each fulfils when it is over. */
  get faults(): Record<string, Fault> {
    const ofProcess = {
      kill: () => this.#kill().then(() => this.start()),
      freeze: (random: Random) => this.#freeze(random),
    }
    if (this.#proxies.length === 0) return ofProcess
    return {
      ...ofProcess,
      reset: (random) => this.#reset(random),
      'black hole': (random) => this.#holdBack(undefined, 500 + random.below(4_000), random.chance(0.5)),
      'dropped reply': (random) => this.#dropReplies(random),
    }
  }

  /** Sends SIGUSR2 so many times. The program decides what happens to it then. */
  async nudge(times: number, random: Random): Promise<void> {
    for (let left = times; left > 0; left--) {
      this.#child?.kill('SIGUSR2')
      await pause(random.below(3_000 / times))
    }
  }

  get #isRunning(): boolean {
    return this.#child?.exitCode === null && this.#child.signalCode === null
  }

  async #kill(): Promise<void> {
    if (this.#isRunning && this.#child?.kill('SIGKILL')) await once(this.#child, 'exit')
  }

  /** Stops the process for longer than any of its leases. */
  async #freeze(random: Random): Promise<void> {
    this.#child?.kill('SIGSTOP')
    await pause(this.stage.longestLeaseMs + 1_000 + random.below(1_000))
    this.#child?.kill('SIGCONT')
  }

  /** One reset, or a burst of them that also meets the connections that replace the first. */
  async #reset(random: Random): Promise<void> {
    for (let left = 1 + random.span(40); left > 0; left--) {
      for (const proxy of this.#proxies) proxy.resetAll()
      await pause(50 + random.below(100))
    }
  }

  /** The server carries out the requests, and their replies go down with the connection. */
  async #dropReplies(random: Random): Promise<void> {
    for (let left = 5; left > 0; left--) {
      await this.#holdBack('replies', 20 + random.below(200), true)
      await pause(random.below(300))
    }
  }

  /** Holds back the data for `ms`. Then it is lost, or it arrives late. */
  async #holdBack(direction: 'replies' | undefined, ms: number, isLost: boolean): Promise<void> {
    for (const proxy of this.#proxies) proxy.hold(direction)
    await pause(ms)
    for (const proxy of this.#proxies) {
      if (isLost) proxy.resetAll()
      proxy.resume(direction)
    }
  }
}
