import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Redis } from 'ioredis'
import { pathOf, REDIS } from '../../../scripts/programs.js'
import { until } from '../wait.ts'
import { type PortReservation, reservePort } from './free-ports.ts'
import { type GuardedProcess, spawnGuarded } from './guarded-process.ts'

const HOST = '127.0.0.1'
const FROZEN_TIMEOUT_MS = 5_000
const BUS_OFFSET = 10_000

export interface RedisServerOptions {
  /** More arguments, such as `['--maxmemory', '1mb']`. */
  readonly args?: readonly string[]
  /** The text of a configuration file, for what the command line cannot say. The server may write to the file. */
  readonly config?: string
  /** Default: a free port that is reserved for this server. */
  readonly port?: number
  /** Whether acknowledged changes outlast `kill` and `restart`. Default: the server comes back empty. */
  readonly appendOnly?: boolean
  /** Makes the server a node of a cluster. It then has a second port. */
  readonly cluster?: boolean
}

/**
 * Starts a Redis server of its own and fulfils when it answers. It ends with this process at the latest.
 *
 * @example
 * const server = await startRedis({ appendOnly: true })
 * await server.kill()
 * await server.restart()
 * await server.stop()
 */
export async function startRedis(options: RedisServerOptions = {}): Promise<RedisServer> {
  for (;;) {
    const reservation = options.port === undefined ? await reservePort(options.cluster ? [BUS_OFFSET] : []) : undefined
    const server = new RedisServer(options, reservation)
    try {
      await server.restart()
      return server
    } catch (error) {
      await server.stop()
      // Another program has taken the port.
      if (reservation !== undefined && /address already in use/i.test(String(error))) continue
      throw error
    }
  }
}

/** A Redis server in its own process. You can call its methods in any state. */
export class RedisServer {
  readonly port: number
  readonly url: string
  /** The data folder. */
  readonly dir: string
  readonly #options: RedisServerOptions
  readonly #reservation: PortReservation | undefined
  #process: GuardedProcess | undefined
  #isFrozen = false

  /** Use {@link startRedis}. This server is not running yet. */
  constructor(options: RedisServerOptions, reservation: PortReservation | undefined) {
    this.port = options.port ?? reservation?.port ?? 0
    this.url = `redis://${HOST}:${this.port}`
    this.dir = mkdtempSync(join(tmpdir(), 'millrace-redis-'))
    this.#options = options
    this.#reservation = reservation
  }

  get running(): boolean {
    return this.#process !== undefined && this.#process.exitCode === undefined
  }

  /** Kills the server, as `kill -9` does, and keeps the data. Fulfils when the process has exited. */
  async kill(): Promise<void> {
    // SIGKILL also ends a frozen process.
    this.#process?.signal('SIGKILL')
    this.#isFrozen = false
    await this.#process?.exited
  }

  /** Kills the server, and blocks the event loop until it is gone. So the next poll finds all its connections closed. */
  killAndBlock(): void {
    void this.kill()
    this.#process?.blockUntilGone()
  }

  /** Starts it again on the same port and data, having killed it if it runs. Fulfils when it answers. */
  async restart(): Promise<void> {
    await this.kill()
    const guarded = await spawnGuarded(pathOf(REDIS), this.#commandLine(), this.dir)
    this.#process = guarded
    await until(`redis-server on port ${this.port} answers`, () => this.#answers(guarded))
  }

  /** Stops the server and deletes its data. */
  async stop(): Promise<void> {
    // Acknowledged changes are written already, and a shutdown would wait for replicas.
    await this.kill()
    // A child that rewrites the append-only file may outlive it for a moment.
    rmSync(this.dir, { recursive: true, force: true, maxRetries: 10 })
    await this.#reservation?.release()
  }

  /** Freezes the process until `thaw`. Its connections stay open. */
  freeze(): void {
    this.#process?.signal('SIGSTOP')
    this.#isFrozen = true
  }

  thaw(): void {
    this.#process?.signal('SIGCONT')
    this.#isFrozen = false
  }

  /** Runs one command on a new connection. It has no time limit, unless the server is frozen: then it rejects after 5 s. */
  async command(name: string, ...args: readonly (string | number | Buffer)[]): Promise<unknown> {
    const client = new Redis(this.port, HOST, {
      ...(this.#isFrozen && { commandTimeout: FROZEN_TIMEOUT_MS }),
      connectTimeout: 0,
      enableReadyCheck: false,
      maxRetriesPerRequest: 0,
      retryStrategy: () => null,
    })
    // The command rejects with it.
    client.on('error', () => {})
    try {
      return await client.call(name, ...args)
    } finally {
      client.disconnect()
    }
  }

  #commandLine(): string[] {
    const { config, appendOnly = false, cluster = false, args = [] } = this.#options
    const file = join(this.dir, 'redis.conf')
    // Keeps an existing file, because sentinels save their state in it.
    if (config !== undefined && !existsSync(file)) writeFileSync(file, config)
    const settings = {
      port: this.port,
      bind: HOST,
      dir: this.dir,
      save: '',
      appendonly: appendOnly ? 'yes' : 'no',
      // Syncs each second make Redis put off its writes while the disk is busy. A kill then loses what it has acknowledged.
      appendfsync: 'no',
      ...(cluster && { 'cluster-enabled': 'yes' }),
    }
    const flags = Object.entries(settings).flatMap(([name, value]) => [`--${name}`, String(value)])
    return [...(config === undefined ? [] : [file]), ...flags, ...args]
  }

  /** Returns whether this process answers. Another one may have taken the port, which this one has not noticed yet. */
  async #answers(guarded: GuardedProcess): Promise<boolean> {
    if (guarded.exitCode !== undefined) {
      throw new Error(`${pathOf(REDIS)} ended with ${guarded.exitCode}: ${guarded.output().trim()}`)
    }
    const info = await Promise.race([this.command('INFO', 'server').catch(String), guarded.exited])
    const hasNoInfo = String(info).includes('unknown command')
    if (!hasNoInfo && !String(info).includes(`process_id:${guarded.pid}\r\n`)) return false
    const pong = await this.command('PING').catch(() => '')
    return pong === 'PONG'
  }
}
