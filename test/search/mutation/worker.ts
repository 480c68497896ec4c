/** Keeps one Vitest worker with the instrumented sources, and replaces that process when a mutant has damaged it. */
import { once } from 'node:events'
import { createServer, type Socket } from 'node:net'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { createInterface } from 'node:readline'
import { createVitest, type Vitest } from 'vitest/node'
import configOf from '../../../vitest.config.ts'
import { compiledSources } from '../../support/compiled-sources.ts'
import { HANG_MS } from '../../support/real-time.ts'
import { requiredSources } from '../../support/required-sources.ts'
import type { Reply, Request } from './runner.ts'

const RUNNER = resolve('test/search/mutation/runner.ts')

interface Connection {
  readonly socket: Socket
  readonly lines: AsyncIterator<string>
  readonly pid: number
  readonly ended: Promise<unknown>
}

export class Worker {
  readonly #path = join(tmpdir(), 'mutation.sock')
  readonly #server = createServer().listen(this.#path)
  readonly #vitest: Promise<Vitest>
  #connection: Connection | undefined

  /** `texts` has the instrumented sources, by their paths. */
  constructor(texts: ReadonlyMap<string, string>) {
    const config = configOf({ command: 'serve', mode: 'test' })
    const { projects: _, env, ...shared } = config.test ?? {}
    const test = {
      ...shared,
      runner: RUNNER,
      env: { ...env, MILLRACE_MUTATION_SOCKET: this.#path },
      reporters: [{}],
      // The runner has its own limits.
      testTimeout: 0,
      hookTimeout: 0,
    }
    const plugins = [requiredSources, compiledSources(texts)]
    this.#vitest = createVitest('test', { config: false, watch: false, update: 'none' }, { ...config, plugins, test })
  }

  /** Fulfils with `undefined` if the process has died or has not answered. */
  async play(request: Request): Promise<Reply | undefined> {
    this.#connection ??= await this.#start()
    const { socket, lines } = this.#connection
    socket.write(`${JSON.stringify({ ...request, file: resolve(request.file) })}\n`)
    const timer = setTimeout(() => this.#kill(), HANG_MS)
    const line = await lines.next().catch(() => undefined)
    clearTimeout(timer)
    const reply: Reply | undefined = line?.value && JSON.parse(line.value)
    if (!reply || reply.isStuck) await this.reset()
    return reply
  }

  /** The next play gets a new process. */
  async reset(): Promise<void> {
    this.#kill()
    await this.#connection?.ended
    this.#connection = undefined
  }

  async close(): Promise<void> {
    await this.reset()
    await (await this.#vitest).close()
    this.#server.close()
  }

  #kill(): void {
    if (this.#connection?.socket.readable) process.kill(this.#connection.pid, 'SIGKILL')
  }

  async #start(): Promise<Connection> {
    const vitest = await this.#vitest
    const ended = vitest.runTestSpecifications([vitest.getRootProject().createSpecification(RUNNER)])
    const first = await Promise.race([once(this.#server, 'connection'), ended])
    if (!Array.isArray(first)) throw new AggregateError(first.unhandledErrors, 'the Vitest worker has not started')
    const [socket] = first
    const lines = createInterface(socket)[Symbol.asyncIterator]()
    return { socket, lines, pid: Number((await lines.next()).value), ended }
  }
}
