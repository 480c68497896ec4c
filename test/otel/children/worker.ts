/** Handles the messages of a file of SQLite with an SDK of its own, and sends the parent of each span. */
import { consume, Queue } from 'millrace'
import { openTelemetry } from 'millrace/otel'
import { sqliteBackend } from 'millrace/sqlite'
import { startTracing } from '../../support/otel/tracing.ts'

const { exporter, tracerProvider } = startTracing()
const orders = new Queue('orders', { backend: sqliteBackend(process.argv[2] as string), middleware: [openTelemetry()] })
await consume(orders.source({ until: 'empty' }), () => {})
await Promise.all([orders.close(), tracerProvider.forceFlush()])
process.send?.(exporter.getFinishedSpans().map(({ name, parentSpanContext }) => ({ name, ...parentSpanContext })))
