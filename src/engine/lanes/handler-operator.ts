/**
 * Builds `mergeMap` and its relatives. They take the concurrency among their options, as stages do, or before them, as RxJS does.
 */
import { isObservable, type Observable } from 'rxjs'
import { checkArguments, inCall } from '../../contract/arguments.js'
import type { Concurrency, Handler, MergeMapOptions, StepOptions } from '../../contract/handler.js'
import { boolean, checkOptions, type Rules } from '../../contract/options.js'
import { handlerOptions } from '../../contract/rules.js'
import { asFlow, type BaseFlow, DerivedFlow } from '../flow/flow.js'
import { concurrencyRule, withCheckedValues } from './concurrency.js'
import { type Emissions, Lanes } from './lanes.js'
import { prefetchRule } from './prefetch.js'

const RULES = { ...handlerOptions, ordered: boolean, prefetch: prefetchRule } satisfies Rules<MergeMapOptions>

type AnyFunction = (...args: never[]) => unknown

const handlers = new WeakMap<AnyFunction, AnyFunction>()

/** Makes an operator that runs a handler in lanes. Error messages contain `name`. */
export function handlerOperator<V, R, O>(
  name: string,
  handler: Handler<V, R>,
  lanesOrOptions: Concurrency | (MergeMapOptions & StepOptions),
  lastOptions: MergeMapOptions | undefined,
  emissions: Emissions<R, O>,
  defaultLanes?: number,
): (source: Observable<V>) => BaseFlow<O> {
  const call = `${name}(handler, n, options) or ${name}(handler, { concurrency })`
  checkArguments(call, { handler }, lastOptions)
  let lanes: Concurrency | undefined
  let options: MergeMapOptions & StepOptions
  if (lastOptions === undefined && isOptions(lanesOrOptions)) {
    options = lanesOrOptions
    checkOptions(options, name, { concurrency: concurrencyRule, ...RULES })
    lanes = options.concurrency ? withCheckedValues(options.concurrency, `${name}.concurrency`) : defaultLanes
  } else {
    inCall(call, concurrencyRule)(lanesOrOptions, `${name}.n`)
    options = lastOptions ?? {}
    checkOptions(options, name, RULES)
    lanes = withCheckedValues(lanesOrOptions as Concurrency, `${name}.n`)
  }
  const operator = (source: Observable<V>): BaseFlow<O> => {
    const flow = asFlow(source)
    return new DerivedFlow(
      flow.clock,
      (scope) => new Lanes(name, flow, scope, handler, lanes, options, emissions),
      true,
    )
  }
  handlers.set(operator, handler)
  return operator
}

/** The user's function behind an operator: its handler, or else the operator itself. */
export function userFunctionOf(operator: AnyFunction): AnyFunction {
  return handlers.get(operator) ?? operator
}

function isOptions(value: unknown): value is MergeMapOptions & StepOptions {
  return typeof value === 'object' && value !== null && !isObservable(value)
}
