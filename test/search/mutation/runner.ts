/**
 * Runs in a Vitest worker, and plays the tests that `worker.ts` requests. The process serves many mutants, because its start takes
 * a hundred times as long as a test.
 */
import { connect } from 'node:net'
import { createInterface } from 'node:readline'
import { type RunnerTask, type RunnerTestFile, TestRunner, vi } from 'vitest'
import { startTests } from 'vitest/internal/browser'
import { gate, tick } from '../../support/wait.ts'
import { Switches } from './switches.ts'

export interface Request {
  readonly file: string
  readonly mutant?: number
  /** The tests to run, by their index in the file, each with the milliseconds after which it hangs. A survey has none, and runs all tests. */
  readonly limits?: Record<number, number>
}

export interface Passed {
  readonly ms: number
  readonly index: number
  readonly title: string
  readonly reached: readonly number[]
}

export interface Reply {
  readonly passed: readonly Passed[]
  /** A test still runs, so this process can play no other. */
  readonly isStuck: boolean
  /** The first failure ends the play. */
  readonly failure?: { readonly hangs: boolean; readonly message: string }
}

const BEAT_MS = 10
// Tests replace these functions with fakes.
const { setInterval, clearInterval } = globalThis
const { cpuUsage } = process
const now = performance.now.bind(performance)
const cpuMs = (): number => cpuUsage().user / 1_000
const switches = new Switches()

function getTasks(tasks: readonly RunnerTask[]): RunnerTask[] {
  return tasks.flatMap((task) => (task.type === 'suite' ? [task, ...getTasks(task.tasks)] : [task]))
}

/** Plays one request. */
class Play extends TestRunner {
  readonly #request: Request
  readonly #passed: Passed[] = []
  #failure: Reply['failure']
  #tests: RunnerTask[] = []
  /** A table of cases may build its operators before any test runs. */
  readonly #reachedByFile = new Set<number>()
  #startedAt = 0
  #msLeft = Number.POSITIVE_INFINITY
  #maxCpuMs = Number.POSITIVE_INFINITY

  constructor(host: TestRunner, request: Request) {
    super(host.config)
    this.#request = request
    // Vitest evaluates only a set-up file more than once.
    this.importFile = (file) => host.importFile(file, 'setup')
    this.trace = host.trace
  }

  async run(): Promise<Reply> {
    const { file, mutant, limits } = this.#request
    switches.mutant = mutant
    switches.reached = limits ? undefined : this.#reachedByFile
    switches.isOverdue = () => this.#isOverdue()
    const timeIsUp = gate()
    // Counts beats instead of reading a clock, so a stall of the machine costs only one beat.
    const watchdog = setInterval(() => {
      this.#msLeft -= BEAT_MS
      if (this.#msLeft < 0) timeIsUp.open()
    }, BEAT_MS)
    const files = await Promise.race([startTests([file], this), timeIsUp.promise])
    if (!files) this.#onHang()
    for (const task of getTasks(files ?? [])) this.#check(task)
    clearInterval(watchdog)
    switches.mutant = undefined
    vi.useRealTimers()
    vi.restoreAllMocks()
    await tick()
    return { passed: this.#passed, isStuck: !files, ...(this.#failure && { failure: this.#failure }) }
  }

  fail(message: string, hangs = false): void {
    this.#failure ??= { message, hangs }
    for (const test of this.#tests) test.mode = 'skip'
  }

  onCollected(files: RunnerTestFile[]): void {
    const { limits } = this.#request
    this.#tests = getTasks(files).filter(({ type }) => type === 'test')
    for (const task of getTasks(files)) task.concurrent = false
    for (const [index, test] of this.#tests.entries()) if (limits && !limits[index]) test.mode = 'skip'
  }

  override async onBeforeRunTask(test: RunnerTask): Promise<void> {
    await super.onBeforeRunTask(test)
    if (test.mode !== 'run') return
    const limit = this.#request.limits?.[this.#tests.indexOf(test)]
    this.#startedAt = now()
    if (limit) [this.#msLeft, this.#maxCpuMs] = [limit, cpuMs() + limit]
    else switches.reached = new Set(this.#reachedByFile)
  }

  override async onAfterRunTask(test: RunnerTask): Promise<void> {
    super.onAfterRunTask(test)
    this.#check(test)
    // Node reports the test's unhandled rejections in this tick.
    await tick()
    if (this.#failure) return
    const { reached = [] } = switches
    const index = this.#tests.indexOf(test)
    this.#passed.push({ index, title: test.name, ms: now() - this.#startedAt, reached: [...reached] })
  }

  #check({ name, result }: RunnerTask): void {
    if (result?.errors?.[0]) this.fail(`${name}: ${result.errors[0].message}`)
  }

  #isOverdue(): boolean {
    if (cpuMs() <= this.#maxCpuMs) return false
    this.#onHang()
    return true
  }

  #onHang(): void {
    switches.mutant = undefined
    this.fail('the test does not end', true)
  }
}

// biome-ignore lint/style/noDefaultExport: Vitest loads a runner by its default export
export default class Host extends TestRunner {
  /** Serves requests instead of running the file that Vitest has passed. */
  async onBeforeCollect(): Promise<void> {
    let play: Play | undefined
    Object.assign(globalThis, { $switches: switches })
    for (const event of ['uncaughtException', 'unhandledRejection'])
      process.on(event, (error) => play?.fail(String(error)))
    const socket = connect(process.env['MILLRACE_MUTATION_SOCKET'] as string)
    socket.on('close', () => process.kill(process.pid, 'SIGKILL')).write(`${process.pid}\n`)
    for await (const line of createInterface(socket)) {
      play = new Play(this, JSON.parse(line))
      socket.write(`${JSON.stringify(await play.run())}\n`)
    }
  }
}
