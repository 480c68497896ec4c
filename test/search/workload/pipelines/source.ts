/** Prints a pipeline as the program that a user would write, and compiles that text. So a report shows exactly what has run. */
import * as stream from 'node:stream'
import * as millrace from 'millrace'
import * as rx from 'rxjs'
import type { App } from './app.ts'
import {
  type Batch,
  type Fork,
  type Handler,
  handlersIn,
  type Input,
  type Keyed,
  lanesOf,
  type Mapping,
  type Pipeline,
  type Rate,
  type Split,
  type Step,
  type Steps,
} from './pipeline.ts'

/** Consumes the pipeline until it ends. `signal` asks for the stop. */
export type Main = (app: App, signal: AbortSignal) => Promise<void>

export function compile(pipeline: Pipeline): Main {
  const names = { ...millrace, rx, stream }
  return new Function(...Object.keys(names), `return ${sourceOf(pipeline)}`)(...Object.values(names))
}

export function sourceOf(pipeline: Pipeline): string {
  const { inputs, steps, stop } = pipeline
  const queues = inputs.map(({ queue }) => queue)
  const sourceOptions = stop === 'source signal' ? ', { signal }' : ''
  const stopsAll = `signal.onabort = () => [${queues.join(', ')}].map((source) => source.stop())`
  const lines = [
    ...queues.map((queue) => `const ${queue} = app.source('${queue}'${sourceOptions})`),
    ...(stop === 'source.stop' ? [stopsAll] : []),
    `const flow = ${piped(merged(pipeline), steps)}`,
    pipeline.isWorker ? `await runWorker(flow${optionsOf(pipeline)})` : consuming(pipeline),
  ]
  return `async function main(app, signal) {\n${indent(lines.join('\n'))}\n}`
}

function merged({ inputs, merge, ageing }: Pipeline): string {
  const flowOf = ({ queue, steps }: Input): string => piped(queue, steps)
  if (inputs.length === 1) return flowOf(inputs[0] as Input)
  if (merge === 'rx.merge') return `rx.merge(${listed(inputs.map(flowOf))})`
  return `merge([${listed(inputs.map((input) => `[${flowOf(input)}${more(input.options)}]`))}]${more({ ageing })})`
}

function piped(flow: string, steps: Steps): string {
  // Only `pipe` makes an Observable of RxJS iterable.
  return steps.length === 0 && !flow.startsWith('rx.') ? flow : `pipe(${listed([flow, ...steps.flatMap(operatorsOf)])})`
}

function operatorsOf(step: Step): string[] {
  if ('code' in step) return [step.code]
  if ('branches' in step) return [forking(step)]
  if (step.kind === 'rate') return [limiting(step)]
  if (step.kind === 'keyed') return [keying(step)]
  const { name, work } = step
  const method = step.kind === 'map' && step.batch ? 'mapBatch' : step.kind
  const call = (...rest: unknown[]): string => `app.${method}(${[name, work, ...rest].map(literal).join(', ')})`
  if (step.kind === 'map') return mapping(step, call())
  if (step.kind === 'split') {
    const { minParts, maxParts, troubledParts, isLazy, resumable, pageSize, changes } = step
    return splitting(step, call({ minParts, maxParts, troubledParts, isLazy, ...(resumable && { pageSize, changes }) }))
  }
  if (step.kind === 'filter') return [`filter(${call(step.otherwise)}${more({ otherwise: step.otherwise })})`]
  if (step.kind === 'handler') return handling(step, call())
  if (step.operator === 'mergeMap') return [`mergeMap(${call()}, 2)`]
  return [...(step.operator === 'rx.bufferTime' ? ['rx.bufferTime(100)'] : []), `rx.concatMap(${call()})`]
}

function forking({ kind, name, branches, isByTenant, resumable }: Fork): string {
  const flows = branches.map((steps) => `(all) => ${piped('all', steps)}`)
  const names = resumable && code(`[${flows.map((_, index) => `'to${index}'`).join(', ')}]`)
  if (kind === 'broadcast') return `broadcast([${listed(flows)}]${more({ resumable: names })})`
  const named = flows.map((flow, index) => `to${index}: ${flow}`)
  return `route(app.route('${name}', ${flows.length}${isByTenant ? ', true' : ''}), {${listed(named)}})`
}

function keying({ name, keyCount, lookAhead, concurrency }: Keyed): string {
  const by = code(`app.key('${name}', ${keyCount})`)
  return `${concurrency ? 'bulkhead' : 'oneAtATime'}(${literal({ concurrency, by, lookAhead })})`
}

function limiting({ name, limit, perMs, cost }: Rate): string {
  return `rateLimit({ name: '${name}', limit: ${limit}, perMs: ${perMs}${cost ? `, cost: app.cost(${literal(cost)})` : ''} })`
}

function batching(batch: Batch | undefined): string[] {
  if (!batch) return []
  const { by, rate, ...options } = batch
  return [`batch(${literal({ ...options, by: by && code(`app.${by}`) })})`, ...(rate ? [limiting(rate)] : [])]
}

function mapping(step: Mapping, call: string): string[] {
  const { name, batch, options } = step
  const concurrency = lanesOf(step)
  const named = concurrency ? more({ name, concurrency, ...options }) : ''
  return [...batching(batch), `${batch ? 'mapBatch' : 'mapPayload'}(${call}${named})`]
}

function splitting({ name, options, through, resumable, setAside }: Split, call: string): string[] {
  const aside = setAside && { to: code("app.queue('aside')"), when: setAside.hasWhen && code('app.isPoison') }
  const named = more({ name, ...options, resumable, setAside: aside })
  if (!through) return [`flatMapPayload(${call}${named})`]
  return [`mapParts(${call}, (parts) => ${piped('parts', through)}${named})`, `mapPayload(app.rejoin('${name}'))`]
}

function handling({ name, operator, lanes, canPause, batch, options }: Handler, call: string): string[] {
  const named = more({ name, ...options })
  if (operator === 'rx.mergeMap') return [...batching(batch), `rx.mergeMap(handle(${call}${named}), ${lanes})`]
  return [...batching(batch), `${operator}(${call}, ${canPause ? `app.lanes(${lanes})` : lanes}${named})`]
}

/** The last argument of a sink or of `stream.pipeline`. */
function optionsOf({ way, stop, reportEveryMs, targets, isWorker }: Pipeline): string {
  const reports = reportEveryMs !== undefined && ['run', 'collect', 'forEach'].includes(way)
  const fields = [
    ...(stop === 'sink signal' || stop === 'stream signal' ? ['signal'] : []),
    // The simulated processes share one real process, and would share its shutdown.
    ...(isWorker ? ['handleSignals: false'] : []),
    ...(targets ? ['waitForRoom: true'] : []),
    ...(reports ? ['onReport: app.onReport', `reportEveryMs: ${reportEveryMs}`] : []),
  ]
  return fields.length > 0 ? `, { ${fields.join(', ')} }` : ''
}

function consuming(pipeline: Pipeline): string {
  const { way, stop, steps, body, targets } = pipeline
  const options = optionsOf(pipeline)
  if (targets) {
    const queues = targets.map(({ name }) => `app.queue('${name}')`)
    const to = queues.length > 1 ? `[${queues.join(', ')}]` : queues[0]
    return `await toQueue(flow, ${to}, app.forward('body', ${literal(body)})${options})`
  }
  if (way === 'run' || way === 'collect') return `await ${way}(flow${options})`
  const declared = `const body = app.${handlersIn(steps).length > 0 ? 'tail' : 'settle'}('body', ${literal(body)})`
  if (way === 'forEach') return `${declared}\nawait forEach(flow, body${options})`
  if (way === 'loop') {
    const leaving = stop === 'break' ? '  if (app.leaves(signal)) break\n' : ''
    return `${declared}\nfor await (const value of flow) {\n  await body(value)\n${leaving}}`
  }
  if (way === 'subscriber') {
    const subscribing = 'const subscription = flow.subscribe({ next: body, complete, error })'
    const leaving = stop === 'unsubscribe' ? '\nsignal.onabort = () => complete(subscription.unsubscribe())' : ''
    return `${declared}\nawait new Promise((complete, error) => {\n${indent(subscribing + leaving)}\n})`
  }
  const reader = way === 'Readable.from' ? 'stream.Readable.from(flow)' : 'toReadable(flow)'
  const writer = `app.writable(body${stop === 'writer fails' ? ', signal' : ''})`
  return `${declared}\nawait stream.promises.pipeline(${reader}, ${writer}${options})`
}

/** A last argument, unless it is empty. */
export function more(options: object | undefined): string {
  return options && literal(options) !== '{}' ? `, ${literal(options)}` : ''
}

/** A value that `literal` prints without quotes. */
export function code(text: string): () => string {
  return () => text
}

export function literal(value: unknown): string {
  if (typeof value === 'function') return value()
  if (typeof value !== 'object' || value === null) return typeof value === 'string' ? `'${value}'` : String(value)
  const fields = Object.entries(value).filter(([, each]) => each !== undefined)
  return fields.length === 0 ? '{}' : `{ ${fields.map(([name, each]) => `${name}: ${literal(each)}`).join(', ')} }`
}

export function listed(items: readonly string[]): string {
  return `\n${indent(items.join(',\n'))},\n`
}

function indent(text: string): string {
  return text.replaceAll(/^/gm, '  ')
}
