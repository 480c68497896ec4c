/** Closes backends before, while and after they connect. */
import { Cluster, Redis } from 'ioredis'
import { type Backend, Queue } from 'millrace'
import type { RedisServer } from '../../support/servers/redis-server.ts'
import { tick } from '../../support/wait.ts'

export const TARGETS = [
  ['a URL', ({ url }: RedisServer) => url],
  ['options', ({ port }: RedisServer) => ({ host: '127.0.0.1', port })],
  ['a client', ({ url }: RedisServer) => new Redis(url, { lazyConnect: true })],
  ['a cluster', ({ port }: RedisServer) => new Cluster([{ host: '127.0.0.1', port }], { lazyConnect: true })],
] as const

/** Each backend gets a source, an enqueue, both or neither, and closes some turns later. */
export async function closeEarly<B extends Backend>(make: () => B, onClosed?: (backend: B) => void): Promise<void> {
  for (let round = 0; round < 24; round += 1) {
    const backend = make()
    const queue = new Queue<string>(`early-${round}`, { backend })
    if (round % 2 === 1) queue.source().subscribe({ error: () => {} })
    if (round % 4 > 1) queue.enqueue('a').catch(() => {})
    for (let ticks = 0; ticks < round % 8; ticks += 1) await tick()
    await queue.close({ graceMs: 0 })
    await backend.close()
    onClosed?.(backend)
  }
}
