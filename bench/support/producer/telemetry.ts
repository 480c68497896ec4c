/** The real SDK of OpenTelemetry, with exporters that discard. */
import { metrics } from '@opentelemetry/api'
import { MeterProvider, PeriodicExportingMetricReader } from '@opentelemetry/sdk-metrics'
import { BatchSpanProcessor, NodeTracerProvider } from '@opentelemetry/sdk-trace-node'

export const SDK_NOTE =
  'The SDK samples every span, batches them, and collects the metrics each second. Its exporters discard what they get'

const discarding = {
  export: (_: unknown, done: (result: { code: 0 }) => void) => done({ code: 0 }),
  forceFlush: async () => {},
  shutdown: async () => {},
}

/** Registers the provider of metrics, and returns that of traces, which the caller registers. */
export function startSdk(): NodeTracerProvider {
  const reader = new PeriodicExportingMetricReader({ exporter: discarding, exportIntervalMillis: 1_000 })
  metrics.setGlobalMeterProvider(new MeterProvider({ readers: [reader] }))
  return new NodeTracerProvider({ spanProcessors: [new BatchSpanProcessor(discarding)] })
}
