/** The endpoints of the customers, and the calls to them. A hash of Redis stands for a table of your database. */
import type { Redis } from 'ioredis'

export interface Endpoint {
  readonly url: string
  /** The mail address that gets a notice when we give up. */
  readonly owner: string
}

export class Endpoints {
  readonly redis: Redis

  constructor(redis: Redis) {
    this.redis = redis
  }

  async find(name: string): Promise<Endpoint | undefined> {
    const stored = await this.redis.hget('endpoints', name)
    return stored === null ? undefined : JSON.parse(stored)
  }

  async save(name: string, endpoint: Endpoint): Promise<void> {
    await this.redis.hset('endpoints', name, JSON.stringify(endpoint))
  }

  async remove(name: string): Promise<void> {
    await this.redis.hdel('endpoints', name)
  }
}

/** An event may arrive twice. Its `id` lets the receiver notice that. */
export async function post({ url }: Endpoint, id: string, body: string, signal: AbortSignal): Promise<Response> {
  const headers = { 'content-type': 'application/json', 'webhook-id': id }
  const response = await fetch(url, { method: 'POST', headers, body, signal, redirect: 'manual' })
  await response.body?.cancel() // An unread body would keep its connection.
  return response
}
