/** Handles the messages of a file of SQLite with an SDK of its own, and sends the parent of each span. */
import { InMemorySpanExporter, NodeTracerProvider, SimpleSpanProcessor } from '@opentelemetry/sdk-trace-node'
import { consume, Queue } from 'millrace'
import { openTelemetry } from 'millrace/otel'
import { sqliteBackend } from 'millrace/sqlite'

const exporter = new InMemorySpanExporter()
const provider = new NodeTracerProvider({ spanProcessors: [new SimpleSpanProcessor(exporter)] })
provider.register()
const orders = new Queue('orders', { backend: sqliteBackend(process.argv[2] as string), middleware: [openTelemetry()] })
await consume(orders.source({ until: 'empty' }), () => {})
await Promise.all([orders.close(), provider.forceFlush()])
process.send?.(exporter.getFinishedSpans().map(({ name, parentSpanContext }) => ({ name, ...parentSpanContext })))
