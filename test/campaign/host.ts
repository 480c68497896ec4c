/** One machine of a campaign: a process, the proxies between it and the servers, and the faults that can meet both. */
import { type ChildProcess, fork } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { pause } from '../support/real-time.js'
import { startTcpProxy, type TcpProxy } from '../support/servers/tcp-proxy.js'
import { until } from '../support/wait.js'
import type { Note } from '../workload/history.js'
import type { Plan } from '../workload/plan.js'
import type { Random } from '../workload/random.js'
import type { Orders, Role } from './children/program.js'
import type { Deployment } from './deployments.js'

/** The parts of a round that all its hosts share. */
export interface Stage {
  readonly program: string
  readonly folder: string
  readonly plan: Plan
  readonly deployment: Deployment
  note(note: Note, at?: number): void
}

export class Host {
  #proxies: TcpProxy[] = []
  #child: ChildProcess | undefined
  #starts = 0

  constructor(
    readonly stage: Stage,
    readonly role: Role,
    readonly index: number,
    readonly seed: number,
  ) {}

  /** The name of the present process. */
  get name(): string {
    return `${this.role}${this.index}.${this.#starts}`
  }

  /** Starts a process. Fulfils when the store has answered it. */
  async start(): Promise<void> {
    const { program, folder, plan, deployment, note } = this.stage
    const { ports } = deployment
    if (this.#starts++ === 0) this.#proxies = await Promise.all(ports.map((port) => startTcpProxy(port)))
    const { role, name } = this
    const target = deployment.targetOf((port) => this.#proxies[ports.indexOf(port)]?.port as number)
    const orders: Orders = {
      role,
      name,
      plan,
      target,
      seed: this.seed + this.#starts,
      notes: join(folder, `${name}.jsonl`),
    }
    const child = fork(program, [JSON.stringify(orders)], {
      execArgv: ['--no-warnings'],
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

  /** Tells the process to end. Fulfils when it has exited by itself, which a finisher does when all work is done. */
  async end(): Promise<void> {
    if (this.role !== 'finisher') this.#child?.send('end', () => {})
    await until(`${this.name} exits`, () => !this.#isRunning).catch(({ message }) =>
      this.stage.note({ type: 'broken', rule: 'all work ends when the faults end', detail: message }),
    )
  }

  async dispose(): Promise<void> {
    await this.#kill()
    await Promise.all(this.#proxies.map((proxy) => proxy.stop()))
  }

  /** The faults of the process, and those of its network where the store has a server. Each fulfils when it is over. */
  get faults(): Record<string, (random: Random) => Promise<void>> {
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
      ...(this.stage.deployment.sharesPool && { 'leaked transactions': (random) => this.#leak(random) }),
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
    await pause(Math.max(...this.stage.plan.leases) + 1_000 + random.below(1_000))
    this.#child?.kill('SIGCONT')
  }

  /** At each signal, the application leaves a connection of its pool inside a transaction. */
  async #leak(random: Random): Promise<void> {
    for (let left = 10; left > 0; left--) {
      this.#child?.kill('SIGUSR2')
      await pause(random.below(300))
    }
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
