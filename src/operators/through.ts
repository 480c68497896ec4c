/**
 * Defines the public `through` operator, which turns a user's async generator into a pipeline step. The work is done in
 * `through/`: `generator-stage.ts` runs one subscription, `generator-call.ts` tracks the deliveries of one generator,
 * and `culprit.ts` finds the delivery that made a generator throw.
 */
import type { Observable } from 'rxjs'
import type { Flow } from '../contract/api/flow.ts'
import { checkArguments } from '../contract/validation/operator-arguments.ts'
import { beforeHandler, handoverFlow } from '../engine/stages/stage.ts'
import { GeneratorStage } from './through/generator-stage.ts'
import type { DeliveriesBeforeTheHandler } from './transform/transform.ts'

/**
 * Turns an async generator over deliveries into an operator, with backpressure and a graceful shutdown.
 *
 * ```text
 * through(pairs), mergeMap(match, 1)
 *
 * queue    a-bcd
 * match 1  --(ab)==(cd)==
 * claim a  ^-------! acked
 * claim b    ^-----! acked
 * claim c          ^-----! acked
 * claim d          ^-----! acked
 * ```
 *
 * The generator keeps `a` until `b` arrives, and yields both as a batch. It is resumed only when the handler requests
 * more, so `c` and `d` wait in the queue.
 *
 * ```ts
 * async function* pairs(deliveries) {
 *   const pair = []
 *   for await (const delivery of deliveries) {
 *     pair.push(delivery)
 *     if (pair.length === 2) yield pair.splice(0)
 *   }
 *   if (pair.length > 0) yield pair
 * }
 * pipe(players.source(), through(pairs), mergeMap(match, 1))
 * ```
 *
 * - **Holds:** the deliveries that the generator has pulled, and has neither yielded nor settled. At the limit of
 *   1,000, Millrace ends the input of the `for await` loop, so that your code after the loop can yield them. Millrace
 *   then calls your generator function again for the later deliveries.
 * - **Order:** the order of the yields.
 * - **Failure:** if the generator throws, all deliveries that it holds fail, and the next delivery starts a new
 *   generator. All failure policies apply except `retryInPlace`. If the generator throws while it holds no delivery,
 *   the whole pipeline ends with that error.
 * - **Stop:** the `for await` loop ends, and the deliveries that the generator then yields have `drainMs` to finish. If
 *   the generator is still running after that time, the shutdown waits up to `graceMs` for it.
 *
 * The generator pulls one delivery or batch at a time, and must yield or settle each delivery. A yielded array is a
 * batch. The source cannot have `autoAck`.
 *
 * **The end of the input.** The generator's `for await` loop also ends if no more deliveries can arrive until those
 * that it holds are settled. The generator must then yield those deliveries, or they fail with `UnsettledError`. The
 * next delivery starts a new generator.
 *
 * **A bad row.** Downstream of a split with `setAside`, a generator may throw for one row while it holds others.
 * Millrace then tests the latest row in two fresh generators: once alone, and once after one other row. Their yields
 * and settlements have no effect. Only the latest row fails if both generators throw the same error, settle nothing,
 * and do not read the other row again. The other rows then go to the next generator, in their order. To be sure that a
 * whole group of rows fails, call `fail()` on each of them.
 *
 * **An early `return`** from within the loop releases the held deliveries, and completes the pipeline.
 */
export function through<V extends DeliveriesBeforeTheHandler, R extends DeliveriesBeforeTheHandler>(
  generate: (deliveries: AsyncIterable<V>) => AsyncIterable<R>,
): (source: Observable<V>) => Flow<R> {
  checkArguments('through(async function* (deliveries) { … })', { generate })
  return (source) => {
    const flow = beforeHandler('through', source)
    return handoverFlow(flow, (scope) => new GeneratorStage(generate, flow, scope))
  }
}
