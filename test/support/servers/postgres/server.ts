import { type ChildProcess, spawn } from 'node:child_process'
import { realpathSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import pg from 'pg'
import { POSTGRES, pathOf } from '../../../../scripts/programs.js'
import { until } from '../../wait.ts'
import { writeCertificate } from '../certificate.ts'
import { type PortReservation, reservePort } from '../free-ports.ts'
import { type GuardedProcess, spawnGuarded } from '../guarded-process.ts'
import { fillAsPrimary, fillAsStandby } from './data-folder.ts'
import { handOver, reachable, unprivileged, unprivilegedFolder } from './unprivileged.ts'

const HOST = '127.0.0.1'
const SETTINGS = {
  listen_addresses: HOST,
  unix_socket_directories: '',
  password_encryption: 'scram-sha-256',
  // A commit still waits for its write, so it outlasts `kill`. Only a crash of the machine needs these two.
  fsync: 'off',
  full_page_writes: 'off',
  // With the default, a killed server would leave files in /dev/shm.
  dynamic_shared_memory_type: 'mmap',
}
const SESSIONS = `SELECT * FROM pg_stat_activity WHERE backend_type = 'client backend' AND pid <> pg_backend_pid()`
/** Stops a process and its children until the input closes. So they also go on, and can exit, when the tests are killed. */
const FREEZE = 'kill -STOP $0; children=$(pgrep -P $0); kill -STOP $children; read -r _; kill -CONT $children $0'

/** The URL of the superuser, for a server or a proxy on a local port. */
export function postgresUrl({ port }: { readonly port: number }): string {
  return `postgres://postgres@${HOST}:${port}/postgres`
}

export interface PostgresServerOptions {
  /** More settings, such as `{ max_connections: 5 }`. */
  readonly settings?: Readonly<Record<string, string | number>>
  /** Gives the server a certificate for `localhost`. Each role but `postgres` must then use TLS. Needs `openssl`. */
  readonly tls?: boolean
  /** Makes the server a read-only copy that follows this primary, until `promote`. */
  readonly standbyOf?: PostgresServer
}

/**
 * Starts a PostgreSQL server of its own and fulfils when it answers. It ends with this process at the latest.
 *
 * @example
 * const server = await startPostgres()
 * await server.kill()
 * await server.restart()
 * await server.stop()
 */
export async function startPostgres(options: PostgresServerOptions = {}): Promise<PostgresServer> {
  const server = new PostgresServer(options, await reservePort())
  try {
    await server.create()
    await server.restart()
    return server
  } catch (error) {
    await server.stop()
    throw error
  }
}

/** A PostgreSQL server in its own processes. You can call its methods in any state. */
export class PostgresServer {
  readonly port: number
  /** The URL of the superuser `postgres`, who needs no password. Each other role needs one. */
  readonly url: string
  /** The data folder. */
  readonly dir = unprivilegedFolder()
  /** With `tls`: the file of the certificate, which is its own authority. */
  readonly certificate = join(this.dir, 'cert.pem')
  readonly #binary: string
  readonly #options: PostgresServerOptions
  readonly #reservation: PortReservation
  #process: GuardedProcess | undefined
  #freezer: ChildProcess | undefined

  /** Use {@link startPostgres}. This server is not running yet. */
  constructor(options: PostgresServerOptions, reservation: PortReservation) {
    this.port = reservation.port
    this.url = postgresUrl(this)
    // The other programs of PostgreSQL lie beside the real file.
    this.#binary = realpathSync(reachable(pathOf(POSTGRES)))
    this.#options = options
    this.#reservation = reservation
  }

  get running(): boolean {
    return this.#process !== undefined && this.#process.exitCode === undefined
  }

  /** The end of the server's log. */
  get log(): string {
    return this.#process?.output() ?? ''
  }

  /** Fills the data folder. */
  async create(): Promise<void> {
    const { standbyOf, tls } = this.#options
    await (standbyOf ? fillAsStandby(this.dir, this.#binary, standbyOf.url) : fillAsPrimary(this.dir, this.#binary))
    if (tls) for (const file of Object.values(writeCertificate(this.dir))) handOver(file)
    const rules = [
      'local all postgres trust',
      `host all,replication postgres ${HOST}/32 trust`,
      `${tls ? 'hostssl' : 'host'} all all ${HOST}/32 scram-sha-256`,
    ]
    writeFileSync(join(this.dir, 'pg_hba.conf'), `${rules.join('\n')}\n`)
  }

  /** Crashes the server: all its processes exit at once, and the next start must replay the log. */
  kill(): Promise<void> {
    // SIGKILL would hit only the first process, and leave its shared memory behind.
    return this.#end('SIGQUIT')
  }

  /** Ends the server as `pg_ctl stop` does: clients get an error, and the server writes a checkpoint. */
  shutDown(): Promise<void> {
    return this.#end('SIGINT')
  }

  /** Starts it again on the same port and data, having killed it if it runs. Fulfils when it answers. */
  async restart(): Promise<void> {
    await this.kill()
    this.#process = await spawnGuarded(...unprivileged(this.#binary, '-D', this.dir, ...this.#flags()), this.dir)
    await until(`postgres on port ${this.port} answers`, () => {
      if (!this.running) throw new Error(`postgres has ended: ${this.log}`)
      return this.query('SELECT').then(Boolean, () => false)
    })
  }

  /** Freezes all processes of the server in a moment, until `thaw`. Their connections stay open. */
  freeze(): void {
    if (!this.running) return
    this.#freezer ??= spawn('sh', ['-c', FREEZE, String(this.#process?.pid)], {
      stdio: ['pipe', 'ignore', 'ignore'],
      detached: true,
    })
  }

  thaw(): void {
    this.#freezer?.stdin?.end()
    this.#freezer = undefined
  }

  /** Ends the session of each client, as an administrator can. */
  async endSessions(): Promise<void> {
    await this.query(`SELECT pg_terminate_backend(pid) FROM (${SESSIONS}) sessions`)
  }

  /** Lists the sessions of the clients. */
  sessions(): Promise<{ query: string; state: string; wait_event_type: string; application_name: string }[]> {
    return this.query(SESSIONS)
  }

  /** Makes a standby a primary. Fulfils when it takes writes. */
  async promote(): Promise<void> {
    await this.query('SELECT pg_promote(wait_seconds => 100)')
  }

  /** Stops the server and deletes its data. */
  async stop(): Promise<void> {
    await this.kill()
    rmSync(this.dir, { recursive: true, force: true })
    await this.#reservation.release()
  }

  /** Runs SQL as the superuser, on a new connection. Fulfils with the rows of the last statement. */
  async query<Row = Record<string, unknown>>(text: string, values?: unknown[]): Promise<Row[]> {
    const client = new pg.Client(this.url)
    // The query rejects with it.
    client.on('error', () => {})
    try {
      await client.connect()
      return [await client.query(text, values)].flat().at(-1)?.rows ?? []
    } finally {
      await client.end()
    }
  }

  /** Fulfils with a text such as `15.14`. */
  async version(): Promise<string> {
    const [row] = await this.query(`SELECT split_part(current_setting('server_version'), ' ', 1) AS version`)
    return String(row?.['version'])
  }

  async #end(signal: NodeJS.Signals): Promise<void> {
    this.thaw()
    this.#process?.signal(signal)
    await this.#process?.exited
  }

  #flags(): string[] {
    const tls = this.#options.tls && { ssl: 'on', ssl_cert_file: 'cert.pem', ssl_key_file: 'key.pem' }
    const settings = { ...SETTINGS, port: this.port, ...tls, ...this.#options.settings }
    return Object.entries(settings).map(([name, value]) => `--${name}=${value}`)
  }
}
