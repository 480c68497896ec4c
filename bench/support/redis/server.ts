/** A throwaway server that all contenders of a run share. */
import { Redis } from 'ioredis'
import { cpuUsOf, type Info, infoOf } from '../../../test/support/servers/redis-info.ts'
import { type RedisServer, startRedis } from '../../../test/support/servers/redis-server.ts'
import { type Sample, timed } from '../scenario.ts'
import type { Address } from './store.ts'

export class Server {
  readonly address: Address
  readonly admin: Redis
  readonly #server: RedisServer

  /** It ends with this process at the latest. */
  static async start(): Promise<Server> {
    return new Server(await startRedis())
  }

  private constructor(server: RedisServer) {
    this.#server = server
    this.address = { host: '127.0.0.1', port: server.port }
    this.admin = new Redis({ ...this.address, maxRetriesPerRequest: null })
    this.admin.on('error', () => {})
  }

  /** Empties the server. It keeps its scripts. */
  async clear(): Promise<void> {
    await this.admin.flushall('SYNC')
  }

  async info(): Promise<Info> {
    return infoOf(await this.admin.info())
  }

  /** The version, for the head of the report. */
  async version(): Promise<string> {
    return (await this.info()).get('redis_version') ?? 'unknown'
  }

  async stop(): Promise<void> {
    this.admin.disconnect()
    await this.#server.stop()
  }
}

/** Times a piece of work, and adds the processor time of the server. */
export async function timedWith(server: Server, operations: number, work: () => Promise<unknown>): Promise<Sample> {
  const before = await server.info()
  const sample = await timed(operations, work)
  const serverUs = cpuUsOf(await server.info()) - cpuUsOf(before)
  return { ...sample, amounts: { 'server CPU µs per message': serverUs / operations } }
}
