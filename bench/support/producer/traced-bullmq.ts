/** A producer of BullMQ with its own package for OpenTelemetry, traces and metrics. */
import { PAYLOAD, type Payload } from '../messages.js'
import { importPeer } from '../peers.js'
import type { Address } from '../redis/store.js'

interface BullQueue {
  add(name: string, data: Payload): Promise<{ readonly opts: object }>
  close(): Promise<void>
}

/** Call it after the SDK is registered. */
export async function openTracedBullmq(connection: Address, name: string): Promise<BullQueue> {
  const bullmq = await importPeer<{ Queue: new (name: string, options: object) => BullQueue }>('bullmq')
  const otel = await importPeer<{ BullMQOtel: new (options: object) => object }>('bullmq-otel')
  if (!bullmq || !otel) throw new Error('this scenario needs bullmq and bullmq-otel')
  const queue = new bullmq.Queue(name, { connection, telemetry: new otel.BullMQOtel({ enableMetrics: true }) })
  // A newer copy of the API ignores the providers of an older one, without an error.
  if (!JSON.stringify((await queue.add('bench', PAYLOAD)).opts).includes('traceparent'))
    throw new Error('BullMQ records no spans: give the peers the version of @opentelemetry/api that Millrace has')
  return queue
}
