/** The documents of the ingest, in a store or on NATS. The test and its child open them in the same way. */
import { type Delivery, type Flow, Queue } from 'millrace'
import { brokerSource } from 'millrace/broker'
import type { Document } from '../../../../examples/ingest/pipeline.ts'
import { backendOf, type Target } from '../../campaign-target.ts'

export interface Address {
  readonly server: Target | { readonly kind: 'nats'; readonly port: number }
  readonly name: string
  readonly leaseMs: number
}

export interface Inbox {
  source(): Flow<Delivery<Document>>
  send(documents: readonly Document[]): Promise<unknown>
  /** The documents that are not acked. */
  left(): Promise<number>
  /** Absent on NATS, which counts a released message as it counts a claimed one. */
  claimed?(): Promise<number>
  close(): Promise<void>
}

export async function openInbox({ server, name, leaseMs }: Address): Promise<Inbox> {
  if (server.kind === 'nats') {
    const { openNats } = await import('../../broker/rigs/nats.ts')
    const { broker, send, left, close } = await openNats(server.port, name, leaseMs)
    return {
      source: () => brokerSource<Document>(name, broker, { leaseMs }),
      send: (documents) => send(documents.map((document) => JSON.stringify(document))),
      left,
      close,
    }
  }
  const backend = backendOf(server)
  const queue = new Queue<Document>(name, { backend, leaseMs, maxDeliveries: 1_000 })
  return {
    source: () => queue.source(),
    send: (documents) => queue.enqueueAll(documents.map((payload) => ({ payload }))),
    left: () => queue.stats().then(({ enqueuedTotal, ackedTotal }) => enqueuedTotal - ackedTotal),
    claimed: () => queue.stats().then(({ claimed }) => claimed),
    close: () => queue.close().then(() => backend.close()),
  }
}

/** Some documents are empty, and some need several calls of the API. */
export function paragraphsOf(number: number): string[] {
  const length = [12, 1, 50, 0, 7, 20, 3, 16, 5, 14][number % 10] as number
  return Array.from({ length }, (_, at) => `paragraph ${at} of ${number}`)
}

export function documentOf(number: number): Document {
  return { name: String(number), text: paragraphsOf(number).join('\n\n') }
}
