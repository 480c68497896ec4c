import { existsSync, mkdtempSync, rmSync, statfsSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { ETCD, pathOf } from '../../../scripts/programs.js'
import { until } from '../wait.ts'
import { EtcdGateway } from './etcd-gateway.ts'
import { type PortReservation, reservePort } from './free-ports.ts'
import { type GuardedProcess, spawnGuarded } from './guarded-process.ts'

const HOST = '127.0.0.1'
/** A folder in memory. There the server need not wait for a disk, and the data still outlast the server. */
const MEMORY = '/dev/shm'
/** Each server reserves 128 MB for its log, and several run at once. A container has only 64 MB by default. */
const MIN_FREE_BYTES = 1_000_000_000
/** The peer port follows the port for clients. */
const PEER_OFFSET = 1

/** The user that `auth` creates. It has all rights. */
export const ROOT = { name: 'root', password: 'secret' } as const

export interface EtcdServerOptions {
  /** More arguments, such as `['--max-txn-ops', '8']`. */
  readonly args?: readonly string[]
  /** More URLs at which it takes requests, such as one with TLS. */
  readonly moreClientUrls?: readonly string[]
  /** Keeps the data on a disk, and syncs each change. For measurements. */
  readonly onDisk?: boolean
  /** A tenth of etcd's default, so that elections and the loss of a leader are fast. */
  readonly heartbeatMs?: number
  readonly electionTimeoutMs?: number
  /** The largest size of the data. Beyond it, the server refuses writes and raises the alarm NOSPACE. */
  readonly quotaBytes?: number
  /** Creates {@link ROOT} and turns on authentication. Tokens end so many seconds after their last use. */
  readonly auth?: { readonly tokenTtlS?: number }
  /** The name in a cluster. A single server needs none. */
  readonly membership?: EtcdMembership
}

export interface EtcdMembership {
  readonly token: string
  readonly name: string
  /** The URL at which the other members reach this one. */
  readonly peerUrl: string
  /** `name=url` of all members. */
  readonly initialCluster: string
}

/** Two ports, the second of them for peers. */
export function reserveEtcdPorts(): Promise<PortReservation> {
  return reservePort([PEER_OFFSET])
}

export function peerPortOf(port: number): number {
  return port + PEER_OFFSET
}

/**
 * Starts an etcd server of its own and fulfils when it takes requests. It ends with this process at the latest.
 *
 * @example
 * const server = await startEtcd({ quotaBytes: 16 * 1024 * 1024 })
 * await server.gateway.put('a', '1')
 * await server.restart()
 * await server.stop()
 */
export async function startEtcd(options: EtcdServerOptions = {}): Promise<EtcdServer> {
  for (;;) {
    const server = new EtcdServer(options, await reserveEtcdPorts())
    try {
      await server.restart()
      if (options.auth !== undefined) await turnAuthOn(server.gateway)
      return server
    } catch (error) {
      await server.stop()
      // Another program has taken the port.
      if (!/address already in use/i.test(String(error))) throw error
    }
  }
}

/** An etcd server in its own process. You can call its methods in any state. */
export class EtcdServer {
  readonly port: number
  /** For clients: `etcdBackend({ hosts: server.url })`. */
  readonly url: string
  /** The data folder. */
  readonly dir: string
  /** Sends requests to this server. */
  readonly gateway: EtcdGateway
  readonly #options: EtcdServerOptions
  readonly #reservation: PortReservation
  #process: GuardedProcess | undefined

  /** Use {@link startEtcd}. This server is not running yet. */
  constructor(options: EtcdServerOptions, reservation: PortReservation) {
    this.port = reservation.port
    this.url = `http://${HOST}:${this.port}`
    const folder = !options.onDisk && hasRoomIn(MEMORY) ? MEMORY : tmpdir()
    this.dir = mkdtempSync(join(folder, 'millrace-etcd-'))
    this.gateway = new EtcdGateway(this.port)
    this.#options = options
    this.#reservation = reservation
  }

  get running(): boolean {
    return this.#process !== undefined && this.#process.exitCode === undefined
  }

  get name(): string {
    return this.#options.membership?.name ?? basename(this.dir)
  }

  /** Kills the server, as `kill -9` does, and keeps the data. Fulfils when the process has exited. */
  async kill(): Promise<void> {
    // SIGKILL also ends a frozen process.
    this.#process?.signal('SIGKILL')
    await this.#process?.exited
  }

  /**
   * Starts it again on the same ports and data, having killed it if it runs. Fulfils when it takes requests, so not
   * before there is a majority.
   */
  async restart(): Promise<void> {
    await this.kill()
    const guarded = await spawnGuarded(pathOf(ETCD), this.#commandLine(), this.dir)
    this.#process = guarded
    await until(`etcd on port ${this.port} takes requests`, () => this.#serves(guarded))
  }

  /** Stops the server and deletes its data. */
  async stop(): Promise<void> {
    await this.kill()
    rmSync(this.dir, { recursive: true, force: true, maxRetries: 10 })
    await this.#reservation.release()
  }

  /** Freezes the process until `thaw`. Its connections stay open. */
  freeze(): void {
    this.#process?.signal('SIGSTOP')
  }

  thaw(): void {
    this.#process?.signal('SIGCONT')
  }

  #commandLine(): string[] {
    const { heartbeatMs = 10, electionTimeoutMs = 100, quotaBytes, auth, membership } = this.#options
    const ownPeerUrl = `http://${HOST}:${peerPortOf(this.port)}`
    const peerUrl = membership?.peerUrl ?? ownPeerUrl
    const settings = {
      name: this.name,
      'data-dir': this.dir,
      'listen-client-urls': [this.url, ...(this.#options.moreClientUrls ?? [])].join(),
      'advertise-client-urls': this.url,
      'listen-peer-urls': ownPeerUrl,
      'initial-advertise-peer-urls': peerUrl,
      'initial-cluster': membership?.initialCluster ?? `${this.name}=${peerUrl}`,
      'initial-cluster-token': membership?.token ?? this.name,
      'heartbeat-interval': heartbeatMs,
      'election-timeout': electionTimeoutMs,
      ...(quotaBytes !== undefined && { 'quota-backend-bytes': quotaBytes }),
      ...(auth !== undefined && { 'bcrypt-cost': 4 }),
      ...(auth?.tokenTtlS !== undefined && { 'auth-token-ttl': auth.tokenTtlS }),
    }
    const flags = Object.entries(settings).flatMap(([name, value]) => [`--${name}`, String(value)])
    return [...flags, ...(this.#options.args ?? [])]
  }

  /** Returns whether this process answers with the consent of a majority. */
  async #serves(guarded: GuardedProcess): Promise<boolean> {
    if (guarded.exitCode !== undefined) {
      throw new Error(`${pathOf(ETCD)} ended with ${guarded.exitCode}: ${guarded.output().trim()}`)
    }
    // Another process may have taken the port, which this one has not noticed yet.
    const { members = [] } = await this.gateway.call('cluster/member/list').catch(() => ({}))
    if (!members.some(({ name }: { name?: string }) => name === this.name)) return false
    return this.gateway.count('?').then(() => true, asksForUser)
  }
}

function hasRoomIn(folder: string): boolean {
  if (!existsSync(folder)) return false
  const { bavail, bsize } = statfsSync(folder)
  return bavail * bsize >= MIN_FREE_BYTES
}

/** A member that requires a login is ready for requests. */
export function asksForUser(error: Error): boolean {
  return /user name is empty|invalid auth token/.test(error.message)
}

/** Creates {@link ROOT}, and logs the gateway in. */
export async function turnAuthOn(gateway: EtcdGateway): Promise<void> {
  await gateway.call('auth/user/add', ROOT)
  await gateway.call('auth/role/add', { name: 'root' })
  await gateway.call('auth/user/grant', { user: ROOT.name, role: 'root' })
  await gateway.call('auth/enable')
  await gateway.authenticate(ROOT.name, ROOT.password)
}
