/**
 * Makes pools and clients from the caller's URL or pool.
 */
import { Socket } from 'node:net'
import type { Client, ClientConfig, Pool } from 'pg'
import type { ServerAddress } from '../../../contract/driver/driver.ts'
import { type Clock, REAL_CLOCK } from '../../../contract/runtime/clock.ts'
import { NEEDS_GLOBALS, withCommonJsGlobals } from '../../backend/client-package.ts'
import { badTarget } from '../../backend/store-url.ts'
import { flawOfTlsFiles } from '../../backend/tls-files.ts'
import { Charset } from './charset.ts'
import { ignore } from './errors.ts'

/** Shorter than the 10 s of a call, so that the call's error can name the cause. */
export const CONNECT_MS = 8_000
const POOL_SIZE = 4

type Pg = Pick<typeof import('pg'), 'Client' | 'Pool'>

export interface OpenPool {
  readonly pool: Pool
  /** Ends the connections, unless the pool is the caller's. */
  close(): void
}

export class Target {
  readonly clock: Clock
  /** The server has accepted a login and takes writes, so the target is right. */
  hasWorked = false
  /** Names the server in errors. */
  readonly name: string
  readonly address: ServerAddress
  readonly database: string | undefined
  readonly hasTls: boolean
  /** It only explains a failed login. `pg` may not need the file, or may find a new one at its next connection. */
  readonly tlsFlaw: string | undefined
  readonly charset = new Charset()
  readonly #pg: Pg
  readonly #clientClass: typeof Client
  readonly #callersPool: Pool | undefined
  readonly #config: ClientConfig

  /** `field` names the option in the error for a URL that `pg` refuses. */
  constructor(pg: Pg, given: string | Pool, field = 'target', clock: Clock = REAL_CLOCK) {
    this.clock = clock
    this.#pg = pg
    this.#clientClass = new Proxy(pg.Client, { construct: (_, [config]) => newBundleSafeClient(pg, config) })
    this.#callersPool = typeof given === 'string' ? undefined : given
    // A copy of a pool's options would lack the password, which is not enumerable.
    this.#config = typeof given === 'string' ? configOf(given) : given.options
    try {
      // The caller's `stream` may connect at once, as the connector of Cloud SQL does.
      const { host, port, ssl, database } = new this.#clientClass({ ...this.#config, stream: () => new Socket() })
      // `pg` would throw later, in an event of its socket, and end the process.
      if (ssl && typeof ssl === 'string')
        throw new Error('ssl has an unknown value. Write sslmode=verify-full or sslmode=disable')
      if (typeof given === 'string') this.tlsFlaw = flawOfSsl(Object(ssl))
      this.address = { address: host, port }
      this.database = database
      this.hasTls = Boolean(ssl)
      this.name = `the PostgreSQL server at ${host.includes(':') ? `[${host}]` : host}:${port}`
    } catch (error) {
      throw badTarget(`is refused by the package pg: ${(error as Error).message}`, field)
    }
  }

  get isCallersPool(): boolean {
    return this.#callersPool !== undefined
  }

  get poolSize(): number {
    return this.#callersPool?.options.max ?? POOL_SIZE
  }

  /** A client outside the pool. It has not connected yet. */
  newClient(): Client {
    return new this.#clientClass(this.#config).on('error', ignore)
  }

  openPool(): OpenPool {
    const open = this.#callersPool ? { pool: this.#callersPool, close: ignore } : this.#newPool()
    // Otherwise a restart of the server would end the process, through a connection that the backend has left idle.
    if (open.pool.listenerCount('error') === 0) open.pool.on('error', ignore)
    return open
  }

  /** Keeps a list of the sockets, because `pool.end()` alone would wait for a silent server. */
  #newPool(): OpenPool {
    const sockets = new Set<Socket>()
    const stream = (): Socket => {
      const socket: Socket = new Socket().unref().once('close', () => sockets.delete(socket))
      sockets.add(socket)
      return socket
    }
    const limits = { max: POOL_SIZE, connectionTimeoutMillis: CONNECT_MS, allowExitOnIdle: true }
    const pool = new this.#pg.Pool({ ...this.#config, ...limits, stream, Client: this.#clientClass })
    const close = (): void => {
      pool.end(ignore)
      for (const socket of sockets) socket.destroy()
    }
    return { pool, close }
  }
}

/** `pg` calls `require` in the constructor of a client, and again when TLS begins: at the server's first answer at the latest. */
function newBundleSafeClient(pg: Pg, config: ClientConfig): Client {
  const client = withCommonJsGlobals(() => new pg.Client(config))
  const socket = client.connection?.stream
  if (!NEEDS_GLOBALS || !socket) return client
  const emit = socket.emit.bind(socket)
  socket.emit = (event: string, ...values: unknown[]): boolean => {
    if (event === 'data') socket.emit = emit
    return withCommonJsGlobals(() => emit(event, ...values))
  }
  return client
}

/** `pg` has read the files of the URL as text. */
function flawOfSsl(ssl: {
  ca?: string
  cert?: string
  key?: string
  rejectUnauthorized?: boolean
}): string | undefined {
  const [ca, cert, key] = [ssl.ca, ssl.cert, ssl.key].map((text) => (text === undefined ? text : Buffer.from(text)))
  return flawOfTlsFiles({ ...ssl, ca, cert, key }, { ca: 'sslrootcert', cert: 'sslcert', key: 'sslkey' })
}

/** Has no setting of the server, because PgBouncer refuses those in a login. */
function configOf(connectionString: string): ClientConfig {
  return {
    connectionString,
    fallback_application_name: 'millrace',
    keepAlive: true,
    keepAliveInitialDelayMillis: 10_000,
  }
}
