/** The processes that run `worker-process.ts`, and the proxy that delays their requests. */
import { type ChildProcess, fork } from 'node:child_process'
import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import type { PostgresServer } from '../../../test/support/servers/postgres/server.js'
import type { Sample } from '../scenario.js'
import { scaled } from '../trial.js'
import { sum } from '../workflows/flows.js'
import { PRODUCTS, type ProductName } from './products.js'

export interface Shape {
  readonly processes: number
  readonly lanes: number
  /** With 10, each tenth call of the handler fails. */
  readonly failsEach?: number
  /** The handler waits for a random time in this range. */
  readonly handlerMs?: readonly [min: number, max: number]
}

export type Request =
  | ({ readonly kind: 'start'; readonly product: ProductName; readonly url: string } & Shape)
  | { readonly kind: 'count' | 'stop' }

export interface Counters {
  readonly handled: number
  readonly cpuUs: number
}

/** Also in a trial, one lane must not empty the queue before the measurement. */
export const DEPTH = Math.max(1_000, scaled(20_000))
const DELAY_MS = 1
const POLL_MS = 50

export class Workers {
  readonly #children: ChildProcess[] = []
  #working = 0

  static async start(server: PostgresServer): Promise<Workers> {
    const proxy = createServer({ noDelay: true }, (client) => relay(client, server.port)).listen(0, '127.0.0.1')
    await once(proxy, 'listening')
    return new Workers(server, proxy)
  }

  private constructor(
    readonly server: PostgresServer,
    readonly proxy: Server,
  ) {}

  /** Leads to the server through the proxy. */
  get url(): string {
    return Object.assign(new URL(this.server.url), { port: (this.proxy.address() as AddressInfo).port }).href
  }

  /** Fills the queue, and fulfils when each process is at work. */
  async begin(product: ProductName, { processes, lanes, ...rest }: Shape): Promise<void> {
    const shape = { processes: scaled(processes), lanes: scaled(lanes), ...rest }
    await PRODUCTS[product].fill(this.server, DEPTH)
    await vacuum(this.server, PRODUCTS[product].schema)
    while (this.#children.length < shape.processes)
      this.#children.push(fork(new URL('./worker-process.ts', import.meta.url)).on('exit', assertClean))
    this.#working = shape.processes
    await this.#ask({ kind: 'start', product, url: this.url, ...shape })
    while ((await this.#ask({ kind: 'count' })).some(({ handled }) => handled < shape.lanes)) await sleep(POLL_MS)
    await sleep(2 * POLL_MS)
  }

  /** Measures for `ms` and at least one job, or until the workers have handled `limit` jobs since they began. */
  async measure(ms: number, limit = Number.POSITIVE_INFINITY): Promise<Sample> {
    const [before, beganAt] = [await this.#total(), performance.now()]
    for (;;) {
      await sleep(POLL_MS)
      const [{ handled, cpuUs }, elapsedMs] = [await this.#total(), performance.now() - beganAt]
      if ((elapsedMs >= ms && handled > before.handled) || handled >= limit)
        return { operations: handled - before.handled, elapsedMs, cpuUs: cpuUs - before.cpuUs }
    }
  }

  async stop(): Promise<void> {
    await this.#ask({ kind: 'stop' })
  }

  async close(): Promise<void> {
    for (const child of this.#children) child.disconnect()
    await Promise.all(this.#children.map((child) => once(child, 'exit')))
    this.proxy.close()
  }

  async #total(): Promise<Counters> {
    const all = await this.#ask({ kind: 'count' })
    return { handled: sum(all.map(({ handled }) => handled)), cpuUs: sum(all.map(({ cpuUs }) => cpuUs)) }
  }

  #ask(request: Request): Promise<Counters[]> {
    const answers = this.#children.slice(0, this.#working).map(async (child) => {
      child.send(request)
      return (await once(child, 'message'))[0]
    })
    return Promise.all(answers)
  }
}

export async function vacuum(server: PostgresServer, schema: string): Promise<void> {
  const tables = await server.query('SELECT tablename FROM pg_tables WHERE schemaname = $1', [schema])
  if (tables.length > 0)
    await server.query(`VACUUM ANALYZE ${tables.map((table) => `${schema}.${table['tablename']}`)}`)
}

function assertClean(code: number | null): void {
  if (code !== 0) throw new Error('a worker process has failed')
}

function relay(client: Socket, port: number): void {
  const upstream = connect({ port, host: '127.0.0.1', noDelay: true })
  client.on('data', (data) => setTimeout(() => upstream.write(data), DELAY_MS))
  client.on('close', () => setTimeout(() => upstream.end(), DELAY_MS))
  for (const socket of [client, upstream]) socket.on('error', () => client.destroy())
  upstream.pipe(client)
}
