/**
 * A crash of the store's server would lose messages: `not-durable`.
 */
import type { ServerAddress } from '../../contract/driver.js'
import type { Finding } from '../../contract/finding.js'
import type { StoreSpace } from '../../contract/space.js'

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
