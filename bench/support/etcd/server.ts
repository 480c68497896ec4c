/** A throwaway server that all contenders of a run share. */
import { type EtcdServer, startEtcd } from '../../../test/support/servers/etcd-server.ts'

/** More than the default, because the history of the runs would fill the server. */
const QUOTA_BYTES = 4 * 1024 * 1024 * 1024

export class Server {
  readonly url: string
  readonly #server: EtcdServer

  /** It ends with this process at the latest. */
  static async start(): Promise<Server> {
    return new Server(
      await startEtcd({ onDisk: true, heartbeatMs: 100, electionTimeoutMs: 1_000, quotaBytes: QUOTA_BYTES }),
    )
  }

  private constructor(server: EtcdServer) {
    this.#server = server
    this.url = server.url
  }

  /** Empties the server and its history. */
  async clear(): Promise<void> {
    const { gateway } = this.#server
    await gateway.deletePrefix()
    for (const lease of await gateway.leases()) await gateway.revoke(lease)
    await this.compact()
  }

  async compact(): Promise<void> {
    await this.#server.gateway.compact()
  }

  /** The processor time of the server so far. */
  async cpuUs(): Promise<number> {
    return 1e6 * (await this.#server.gateway.metric('process_cpu_seconds_total'))
  }

  /** Counts the requests of all clients so far. */
  requests(): Promise<number> {
    return this.#server.gateway.metric('grpc_server_started_total')
  }

  /** The version, for the head of the report. */
  async version(): Promise<string> {
    return (await this.#server.gateway.call('maintenance/status')).version
  }

  async stop(): Promise<void> {
    await this.#server.stop()
  }
}
