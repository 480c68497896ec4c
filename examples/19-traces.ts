/** One line gives a queue its traces. A trace follows the message through a retry and into the next queue. */
import { context, propagation, trace } from '@opentelemetry/api'
import { AsyncLocalStorageContextManager } from '@opentelemetry/context-async-hooks'
import { W3CTraceContextPropagator } from '@opentelemetry/core'
import { InMemorySpanExporter, SimpleSpanProcessor, TracerProvider } from '@opentelemetry/sdk-trace'
import { mergeMap, pipe, Queue, retryLater, runWorker } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { openTelemetry } from 'millrace/otel'

// Your application has an SDK already, with an exporter for its collector.
const exporter = new InMemorySpanExporter()
trace.setGlobalTracerProvider(new TracerProvider({ spanProcessors: [new SimpleSpanProcessor({ exporter })] }))
context.setGlobalContextManager(new AsyncLocalStorageContextManager())
propagation.setGlobalPropagator(new W3CTraceContextPropagator())

const options = { backend: memoryBackend(), middleware: [openTelemetry()] }
await using orders = new Queue<string>('orders', options)
await using parcels = new Queue<string>('parcels', options)

await orders.enqueue('tea')
const packing = pipe(
  orders.source({ until: 'idle' }),
  retryLater({ baseMs: 10 }),
  mergeMap(({ attempt, payload, forward }) => {
    if (attempt === 1) throw new RangeError('out of stock')
    return forward(parcels, payload)
  }, 1),
)
await runWorker(packing, { onFailure: () => {} })
await runWorker(parcels.source({ until: 'empty' }).pipe(mergeMap(() => {}, 1)))

function print(parentId: string | undefined, indent: string): void {
  for (const span of exporter.getFinishedSpans().filter((each) => each.parentSpanContext?.spanId === parentId)) {
    console.log(indent + span.name + (span.status.message ? ` (${span.status.message})` : ''))
    print(span.spanContext().spanId, `${indent}  `)
  }
}
print(undefined, '')

// Prints:
// send orders
//   process orders (RangeError: out of stock)
//   process orders
//     send parcels
//       process parcels
