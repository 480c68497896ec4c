/**
 * The entry point `millrace/otel`, which exports traces and metrics that follow OpenTelemetry's semantic conventions
 * for messaging.
 *
 *   middleware.ts    the `openTelemetry()` middleware, which combines the next four files
 *   sending.ts       the span of an enqueue, and the headers that carry its context
 *   processing.ts    the span of a handler call, or of a delivery without a handler
 *   stages.ts        the span of a stage's call
 *   closures.ts      the span of a `run.do` callback
 *   reports.ts       metrics from a pipeline's reports
 *   gauges.ts        metrics from each queue's `stats()`, which readings.ts reads
 *   instruments.ts   the tracer and the metric instruments of the registered providers
 *   attributes.ts    the attributes that describe queues, messages and errors
 */
export { observeQueues, type QueueObserver } from './gauges.ts'
export { type OpenTelemetryOptions, openTelemetry } from './middleware.ts'
export { contextOf } from './processing.ts'
export { recordReports } from './reports.ts'
