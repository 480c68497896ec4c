/** Builds the operators of a program. */
import type { Backend, Delivery } from 'millrace'
import * as millrace from 'millrace'
import type { Observable } from 'rxjs'
import type { Call, Item, Step } from './program.ts'

type Message = Delivery<Item>
type Operator = (flow: Observable<never>) => Observable<unknown>

export interface Surroundings {
  readonly backend: Backend
  call(service: Call, items: readonly Item[]): Promise<void>
  /** The handler has finished these items. */
  onHandled(items: readonly Item[]): void
}

export const PARTS = [0, 1, 2]
const BATCHES = { size: 5, withinMs: 100 }

export function pipelineOf(steps: readonly Step[], around: Surroundings, place = 'step'): Operator {
  const operators = steps.flatMap((step, at) => operatorsOf(step, around, `${place}-${at}`))
  return (source) => operators.reduce<Observable<unknown>>((flow, next) => next(flow as Observable<never>), source)
}

function operatorsOf(step: Step, around: Surroundings, place: string): Operator[] {
  const { batch, flatMapPayload, mapBatch, mapParts, mapPayload, mergeMap } = millrace
  if (!('call' in step)) return [controlOf(step, around, place)]
  const callAll = (items: Item[]) => around.call(step.call, items).then(() => items)
  const call = (item: Item) => callAll([item]).then(() => item)
  if (step.kind === 'function') return [mapPayload(call)]
  const options = { concurrency: step.lanes, ...('ordered' in step && { ordered: step.ordered }) }
  const partsOf = (item: Item) => PARTS.map((part) => ({ ...item, part }))
  const handle = (value: Message | readonly Message[]) =>
    callAll([value].flat().map(({ payload }) => payload)).then(around.onHandled)
  switch (step.kind) {
    case 'stage':
      return [mapPayload(call, options)]
    case 'split':
      return [flatMapPayload((item: Item) => call(item).then(partsOf), options)]
    case 'mapParts':
      return [mapParts(partsOf, mapPayload(call, options)), mapPayload(({ whole }: { whole: Item }) => whole)]
    case 'mapBatch':
      return [batch(BATCHES), mapBatch(callAll, options)]
    default:
      return [...(step.kind === 'batchHandler' ? [batch(BATCHES)] : []), mergeMap(handle, step.lanes)]
  }
}

/** The operators that call no service. */
function controlOf(step: Exclude<Step, { call: Call }>, around: Surroundings, place: string): Operator {
  const by = ({ payload }: Message) => payload.tenant
  switch (step.kind) {
    case 'oneAtATime':
      return step.by === 'key' ? millrace.oneAtATime() : millrace.oneAtATime({ by })
    case 'retryInPlace':
      return millrace.retryInPlace({ times: step.times, baseMs: step.baseMs })
    case 'circuitBreaker':
      return millrace.circuitBreaker({ failures: step.failures, windowMs: 10_000, halfOpenAfterMs: 5_000 })
    case 'bulkhead':
      return millrace.bulkhead({ concurrency: step.concurrency })
    case 'rateLimit': {
      const scopes = { worker: {}, tenant: { by }, shared: { name: place, backend: around.backend } }
      return millrace.rateLimit({ limit: step.perSecond, perMs: 1_000, ...scopes[step.scope] })
    }
    case 'route': {
      const [first, second] = step.branches.map((branch, at) => pipelineOf(branch, around, `${place}-${at}`))
      return millrace.route((message: Message) => (by(message) === 0 ? 'first' : 'second'), { first, second })
    }
  }
}
