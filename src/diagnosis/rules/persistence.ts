/**
 * The store's server may lose data: in a crash (`not-durable`), or when it is full (`may-evict`).
 */
import type { ServerAddress } from '../../contract/driver/driver.ts'
import type { StoreSpace } from '../../contract/driver/space.ts'
import type { Finding } from '../../contract/monitoring/finding.ts'

/** A loopback address, or the path of a socket. */
const LOCAL = /^(?:(?:.+\.)?localhost$|127\.\d|::1$|\/)/i

/** A server on this host gets no finding, because it is usually that of a developer. */
export function storeNotDurable({ howToPersist }: StoreSpace, server: ServerAddress | undefined): Finding | undefined {
  if (howToPersist === undefined || LOCAL.test(server?.address ?? '')) return undefined
  return {
    code: 'not-durable',
    isOfStore: true,
    severity: 'note',
    sentence:
      "A crash of the store's server would lose all messages and schedules since its last snapshot, if it takes any.",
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
