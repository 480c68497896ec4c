/** Builds the queue's settings and the operators of a scenario. */
import {
  batch,
  broadcast,
  bulkhead,
  circuitBreaker,
  type Delivery,
  flatMapPayload,
  mapBatch,
  mapPayload,
  mergeMap,
  oneAtATime,
  type QueueOptions,
  rateLimit,
  route,
} from 'millrace'
import type { Observable } from 'rxjs'
import { Random } from '../../../support/random.ts'
import type { AdviceScenario, Step } from './scenario.ts'
import { Service } from './service.ts'

type Message = Delivery<number>
type Operator = (flow: Observable<never>) => Observable<unknown>

export function settingsOf({
  queueLimit,
  isolateKeys,
}: AdviceScenario): Pick<QueueOptions<number>, 'rate' | 'limits' | 'perKey'> {
  const turns = isolateKeys ? { perKey: {} } : {}
  if (!queueLimit) return turns
  const { kind, value } = queueLimit
  const rate = { limit: value, perMs: 1_000 }
  const limits = {
    rate: { rate },
    maxClaimed: { limits: { maxClaimed: value } },
    perKey: { perKey: { concurrency: value } },
    pause: {},
  }
  return { ...turns, ...limits[kind] }
}

export function pipelineOf({
  stages,
  handlers,
  router,
  seed,
}: AdviceScenario): (flow: Observable<Message>) => Observable<unknown> {
  const random = new Random(seed)
  const upstream = stages.flatMap((step) => [...inletOf(step), stageOf(step, callOf(step, random.split()))])
  const [even = chain([]), odd] = handlers.map((step) =>
    chain([...inletOf(step), mergeMap(callOf(step, random.split()), step.lanes, optionsOf(step))]),
  )
  if (!odd) return chain([...upstream, even])
  const parityOf = ({ payload }: Message) => (payload % 2 ? 'odd' : 'even')
  return chain([...upstream, router === 'route' ? route(parityOf, { even, odd }) : broadcast([even, odd])])
}

function chain(operators: readonly Operator[]) {
  return (source: Observable<Message>) =>
    operators.reduce<Observable<unknown>>((flow, operator) => operator(flow as Observable<never>), source)
}

function callOf({ service: plan, timeoutMs }: Step, random: Random) {
  const service = new Service(plan, random)
  return (value: Message | readonly Message[]): Promise<void> => {
    const members = [value].flat()
    return service.call(members, timeoutMs ? members[0]?.signal : undefined)
  }
}

function optionsOf({ name, prefetch, timeoutMs }: Step) {
  return { name, prefetch, timeoutMs }
}

function stageOf(step: Step, call: ReturnType<typeof callOf>): Operator {
  const { parts, ordered, lanes } = step
  const options = { ...optionsOf(step), concurrency: lanes, ordered }
  if (step.batch) return mapBatch<number, number>((all, members) => call(members).then(() => all), options)
  if (parts)
    return flatMapPayload<number, number>((n, message) => call(message).then(() => Array(parts).fill(n)), options)
  return mapPayload<number, number>((n, message) => call(message).then(() => n), options)
}

/** The operators between a step and the one upstream of it. */
function* inletOf({ limit, batch: batches }: Step): Generator<Operator> {
  const { kind, value = 0 } = limit ?? {}
  if (kind === 'bulkhead') yield bulkhead({ concurrency: value, lookAhead: 30 })
  if (kind === 'oneAtATime') yield oneAtATime<number>({ by: ({ payload }) => (payload >> 1) % value, lookAhead: 30 })
  if (kind === 'circuitBreaker') yield circuitBreaker({ failures: value, windowMs: 5_000, halfOpenAfterMs: 5_000 })
  if (batches) {
    const { byKey, ...sizes } = batches
    yield batch<number>({ ...sizes, withinMs: 200, ...(byKey && { by: ({ key }) => key }) })
  }
  if (kind === 'rateLimit') yield rateLimit({ limit: value, perMs: 1_000 })
  if (kind === 'tokens')
    yield rateLimit({ limit: 100 * value, perMs: 1_000, cost: (each) => 100 * [each].flat().length })
}
