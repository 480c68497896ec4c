/** The real SDK with its in-memory exporters, registered globally for one test. */
import { type Attributes, context, metrics, propagation, trace } from '@opentelemetry/api'
import {
  AggregationTemporality,
  InMemoryMetricExporter,
  MeterProvider,
  PeriodicExportingMetricReader,
} from '@opentelemetry/sdk-metrics'
import type { ReadableSpan } from '@opentelemetry/sdk-trace'
import { onTestFinished } from 'vitest'
import { until } from '../wait.ts'
import { startTracing } from './tracing.ts'

export const NAME = 'messaging.destination.name'

type Point = { readonly value: unknown } & Attributes

/** With `DELTA`, a collection shows only the series that were reported for it. */
export function startSdk(temporality = AggregationTemporality.CUMULATIVE) {
  const { exporter, tracerProvider } = startTracing()
  const metricExporter = new InMemoryMetricExporter(temporality)
  const reader = new PeriodicExportingMetricReader({ exporter: metricExporter, exportIntervalMillis: 3_600_000 })
  const meterProvider = new MeterProvider({ readers: [reader] })
  metrics.setGlobalMeterProvider(meterProvider)
  onTestFinished(async () => {
    for (const api of [trace, context, propagation, metrics]) api.disable()
    await Promise.all([tracerProvider.shutdown(), meterProvider.shutdown()])
  })
  const named = (name: string) => exporter.getFinishedSpans().filter((span) => span.name === name)
  return {
    all: () => exporter.getFinishedSpans(),
    /** Waits until so many spans of this name have ended. */
    async spans(name: string, count = 1) {
      await until(`${count} spans ${name}`, () => named(name).length >= count)
      return named(name) as [ReadableSpan, ReadableSpan, ...ReadableSpan[]]
    },
    /** Collects, and fulfils with the points of each metric: their labels, and their `value`. */
    async collect(): Promise<Record<string, Point[]>> {
      metricExporter.reset()
      await reader.forceFlush()
      const all = metricExporter.getMetrics().flatMap((each) => each.scopeMetrics.flatMap((scope) => scope.metrics))
      return Object.fromEntries(
        all.map(({ descriptor, dataPoints }) => [
          descriptor.name,
          dataPoints.map(({ attributes, value }) => ({ ...attributes, value }) as Point),
        ]),
      )
    },
  }
}

export const idOf = (span: ReadableSpan) => span.spanContext().spanId
export const parentOf = (span: ReadableSpan) => span.parentSpanContext?.spanId
export const linksOf = (span: ReadableSpan) => span.links.map((link) => link.context.spanId)
export const tracesOf = (spans: readonly ReadableSpan[]) => new Set(spans.map((span) => span.spanContext().traceId))

/** Runs `work` in a span of the application. */
export function inSpan<R>(name: string, work: () => R | Promise<R>): Promise<R> {
  return trace.getTracer('test').startActiveSpan(name, async (span) => {
    try {
      return await work()
    } finally {
      span.end()
    }
  })
}
