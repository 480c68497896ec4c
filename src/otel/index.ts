/**
 * `millrace/otel`: traces and metrics by the semantic conventions of OpenTelemetry for messaging.
 *
 *   middleware.ts    puts the parts together
 *   sending.ts       the span of an enqueue, and the headers that carry its context
 *   processing.ts    the span of a handler's run, or of a delivery without a handler
 *   stages.ts        the span of a stage's call
 *   reports.ts       the metrics of a pipeline's reports
 *   gauges.ts        the counters of `stats()`, which readings.ts reads
 *   instruments.ts   the tracer and the meters of the registered providers
 *   attributes.ts    how queues and errors are named
 */
export { observeQueues, type QueueObserver } from './gauges.ts'
export { type OpenTelemetryOptions, openTelemetry } from './middleware.ts'
export { contextOf } from './processing.ts'
export { recordReports } from './reports.ts'
