/** Builds the pipeline of a scenario, and runs it as one worker. */
import {
  batch,
  batchSignal,
  type Delivery,
  flatMapPayload,
  mapParts,
  mapPayload,
  mergeMap,
  type OutlastOutagesOptions,
  oneAtATime,
  outlastOutages,
  rateLimit,
  retryInPlace,
  route,
  run,
  type SinkOptions,
} from 'millrace'
import type { Observable } from 'rxjs'
import { SECOND } from '../units.ts'
import type { Surroundings } from './direct.ts'
import type { Item, Message, OutageScenario } from './scenario.ts'
import { BadPayload, Services } from './services.ts'

type Operator = (flow: Observable<never>) => Observable<unknown>

const ROWS = [0, 1, 2, 3]
const timeoutMs = 5 * SECOND

export function work(scenario: OutageScenario, around: Surroundings, options: SinkOptions): Promise<unknown> {
  const { shape, lanes, outlast } = scenario
  const [queue] = around.queues
  const services = new Services(scenario, around.journal)
  const policy = outlast && policyOf(outlast)
  const controls = controlsOf(scenario, around)
  if (shape === 'worker' && controls.length === 0) {
    const save = ({ payload, signal }: Delivery<Item>) => services.save([payload], signal)
    return queue.work(save, { ...options, concurrency: lanes, timeoutMs, ...(policy && { outlastOutages: policy }) })
  }
  const operators = [...(policy ? [outlastOutages(policy)] : []), ...controls, ...stepsOf(scenario, around, services)]
  return run(
    operators.reduce<Observable<unknown>>((flow, next) => next(flow as Observable<never>), queue.source()),
    options,
  )
}

/** What the handler gets of a message. */
export function itemsOf({ shape }: OutageScenario, message: Message): Item[] {
  return shape === 'split' ? rowsOf(message) : [message]
}

/** A `route` sends these messages to a service without troubles. */
export function takesOtherBranch({ shape }: OutageScenario, { n, isPoison }: Message): boolean {
  return shape === 'route' && n % 3 === 0 && !isPoison
}

function rowsOf(message: Message): Item[] {
  return ROWS.map((row) => ({ ...message, row }))
}

function tenantOf({ payload }: { readonly payload: unknown }): string {
  return `tenant${(payload as Item).tenant}`
}

function policyOf({ by, maxMs }: NonNullable<OutageScenario['outlast']>): OutlastOutagesOptions {
  return { ...(by && { by: by === 'tenant' ? tenantOf : () => 'database' }), ...(maxMs && { maxMs }) }
}

function controlsOf(scenario: OutageScenario, { backend }: Surroundings): Operator[] {
  const scopes = { local: {}, 'by tenant': { by: tenantOf }, shared: { name: 'calls', backend } }
  return [
    scenario.oneAtATime && oneAtATime(),
    scenario.retryInPlace && retryInPlace({ times: 2, baseMs: 100 }),
    scenario.rateLimit && rateLimit({ limit: 20, perMs: SECOND, ...scopes[scenario.rateLimit] }),
  ].filter((operator) => operator !== undefined)
}

function stepsOf(scenario: OutageScenario, { aside }: Surroundings, services: Services): Operator[] {
  const { shape, lanes, setAside } = scenario
  const pay = mapPayload((item: Item) => services.pay(item), { concurrency: lanes })
  const save = mergeMap(({ payload, signal }: Delivery<Item>) => services.save([payload], signal), lanes, { timeoutMs })
  switch (shape) {
    case 'worker':
      return [save]
    case 'stages':
      return [pay, save]
    case 'batches': {
      const saveAll = (members: readonly Delivery<Item>[]) =>
        services.save(
          members.map(({ payload }) => payload),
          batchSignal(members),
        )
      return [pay, batch({ size: 5, withinMs: 200 }), mergeMap(saveAll, lanes, { timeoutMs })]
    }
    case 'split': {
      const when = setAside === 'with when' && { when: (error: unknown) => error instanceof BadPayload }
      const options = { concurrency: 2, resumable: true, ...(setAside && { setAside: { to: aside, ...when } }) }
      return [flatMapPayload(rowsOf, options), pay, save]
    }
    case 'mapParts':
      return [mapParts(rowsOf, pay), mapPayload(({ whole }: { whole: Item }) => whole), save]
    case 'route': {
      const other = mergeMap(({ payload }: Delivery<Item>) => services.saveElsewhere([payload]), lanes)
      const branchOf = ({ payload }: Delivery<Item>) => (takesOtherBranch(scenario, payload) ? 'other' : 'save')
      return [pay, route(branchOf, { save, other })]
    }
  }
}
