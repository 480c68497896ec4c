/** Prints a pipeline as the program that a user would write, and compiles that text. So a replay shows exactly what has run. */
import * as millrace from 'millrace'
import { code, listed, literal, more } from '../../workload/pipelines/source.ts'
import type { Surroundings } from '../outages/direct.ts'
import {
  branchOf,
  type Calling,
  rowsOf,
  type Split,
  type Step,
  type Steps,
  TIMEOUT_MS,
  type WorkerScenario,
} from './scenario.ts'
import { callsOf } from './services.ts'

/** A real signal must end the search. It would otherwise stop the workers of one play, which then breaks a rule. */
const SINKS = { ofFlow: 'runWorker', ofQueue: 'runWorker', options: { handleSignals: false } }

export function work(
  scenario: WorkerScenario,
  { queues, journal }: Surroundings,
  options: millrace.SinkOptions,
): Promise<unknown> {
  const names = {
    ...millrace,
    ...callsOf(scenario, journal),
    jobs: queues[0],
    more: queues[1],
    rowsOf,
    branchOf,
    options: { ...options, ...SINKS.options },
  }
  return new Function(...Object.keys(names), `return ${sourceOf(scenario)}`)(...Object.values(names))
}

export function sourceOf({ steps, isMerged }: WorkerScenario): string {
  const [first] = steps
  if (first.kind === 'handler' && !first.batch && !isMerged)
    return `jobs.${SINKS.ofQueue}(${functionOf(first)}, { ...options, concurrency: ${first.lanes}, timeoutMs: ${TIMEOUT_MS} })`
  return `${SINKS.ofFlow}(${piped(isMerged ? 'merge([jobs.source(), more.source()])' : 'jobs.source()', steps)}, options)`
}

function piped(flow: string, steps: Steps): string {
  return `pipe(${listed([flow, ...steps.flatMap(operatorsOf)])})`
}

function operatorsOf(step: Step): string[] {
  if ('service' in step) return [...batching(step), calling(step)]
  if (step.kind === 'split') return splitting(step)
  const flows = step.branches.map((steps) => `(all) => ${piped('all', steps)}`)
  if (step.kind === 'broadcast') return [`broadcast([${listed(flows)}])`]
  return [`route(({ payload }) => 'to' + branchOf(payload), {${listed(flows.map((flow, at) => `to${at}: ${flow}`))}})`]
}

function batching({ batch }: Calling): string[] {
  const by = batch === 'by key' ? code('({ key }) => key') : undefined
  return batch ? [`batch(${literal({ size: 5, withinMs: 100, by })})`] : []
}

function calling(step: Calling): string {
  const { kind, name, lanes, batch, ordered } = step
  const [call, options] = [functionOf(step), { name, timeoutMs: TIMEOUT_MS, ordered }]
  if (kind === 'filter') return `filter(${call}, { otherwise: 'ack' })`
  if (kind === 'handler') return `mergeMap(${call}, ${lanes}${more(options)})`
  return `${batch ? 'mapBatch' : 'mapPayload'}(${call}${lanes ? more({ concurrency: lanes, ...options }) : ''})`
}

function functionOf({ kind, name }: Calling): string {
  return kind === 'map' ? `(payload, delivery) => ${name}(delivery).then(() => payload)` : name
}

function splitting({ through, concurrency, resumable }: Split): string[] {
  const options = more({ concurrency, resumable })
  if (!through) return [`flatMapPayload(rowsOf${options})`]
  return [`mapParts(rowsOf, (rows) => ${piped('rows', through)}${options})`, 'mapPayload(({ whole }) => whole)']
}
