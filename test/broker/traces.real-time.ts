/** Checks that a handler continues a trace that another program has begun. */
import { trace } from '@opentelemetry/api'
import { consume, type Delivery } from 'millrace'
import { type Broker, brokerSource } from 'millrace/broker'
import { openTelemetry } from 'millrace/otel'
import { expect } from 'vitest'
import { startSdk } from '../support/otel/sdk.ts'
import { LONG_LEASE_MS } from './promises.real-time.ts'

const PRODUCER = { traceId: '7e57ab1e7e57ab1e7e57ab1e7e57ab1e', spanId: '00000000000000a1' }
export const traceparent = `00-${PRODUCER.traceId}-${PRODUCER.spanId}-01`

/** Handles one message, which must have the header `traceparent`. */
export async function consumeInTrace(broker: Broker, handle: (delivery: Delivery<number>) => unknown): Promise<void> {
  startSdk()
  const source = brokerSource<number>('requests', broker, { middleware: [openTelemetry()], leaseMs: LONG_LEASE_MS })
  let span: unknown
  const summary = await consume(source, (delivery) => {
    span = trace.getActiveSpan()
    void source.stop({ drainMs: LONG_LEASE_MS })
    return handle(delivery)
  })
  expect(summary).toMatchObject({ acked: 1 })
  expect(span).toHaveProperty('parentSpanContext', expect.objectContaining(PRODUCER))
}
