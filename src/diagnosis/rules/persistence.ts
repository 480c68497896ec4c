/**
 * The diagnosis rules for a store server that is configured so that it may lose data: in a crash (`not-durable`), or by
 * eviction when it is full (`may-evict`). `store/findings.ts` calls them.
 */
import type { ServerAddress } from '../../contract/driver/driver.ts'
import type { StoreSpace } from '../../contract/driver/space.ts'
import type { Finding } from '../../contract/monitoring/finding.ts'

/** Matches a loopback address, or the path of a Unix socket. */
const LOCAL = /^(?:(?:.+\.)?localhost$|127\.\d|::1$|\/)/i

/**
 * Reports a server that would lose data in a crash. A server on this host is not reported, because it is usually a
 * development server.
 */
export function storeNotDurable({ howToPersist }: StoreSpace, server: ServerAddress | undefined): Finding | undefined {
  if (howToPersist === undefined || LOCAL.test(server?.address ?? '')) return undefined
  return {
    code: 'not-durable',
    isOfStore: true,
    severity: 'note',
    sentence:
      "A crash of the store's server would lose all messages and schedules since its last snapshot, or all of " +
      'them if the server takes no snapshots.',
    remedy: { text: howToPersist },
  }
}

export function storeMayEvict({ howToStopEviction }: StoreSpace): Finding | undefined {
  if (howToStopEviction === undefined) return undefined
  return {
    code: 'may-evict',
    isOfStore: true,
    severity: 'note',
    sentence:
      "When the store's server is full, it may delete histories, ephemeral queues and the outcomes of closed queues. " +
      'A repeated enqueue may then run a finished message again.',
    remedy: { text: howToStopEviction },
  }
}
