/**
 * The operator `through`. `through/generator-stage.ts` runs one subscription, and `through/generator-call.ts` keeps the deliveries of one
 * call of the user's function.
 */
import type { Observable } from 'rxjs'
import { checkArguments } from '../contract/arguments.js'
import type { Flow } from '../contract/flow.js'
import type { Reader } from '../engine/async/reader.js'
import { DerivedFlow } from '../engine/flow/flow.js'
import { Offers } from '../engine/rxjs/offers.js'
import { beforeHandler } from '../engine/stages/stage.js'
import { GeneratorStage } from './through/generator-stage.js'
import type { DeliveriesBeforeTheHandler } from './transform.js'

/**
 * Makes an operator of an async generator. The generator loops over deliveries or batches, and must yield or settle each delivery. It may
 * yield an array of deliveries as a batch. It runs only while the next step requests a value, and pulls one value at a time.
 *
 * **Holds** the deliveries that the generator keeps. If no more can come until those are settled, or if they are 1,000, its loop ends. The
 * generator must then yield them, or they fail with `UnsettledError`. The next delivery starts a new call of `generate`.
 *
 * **Order.** Deliveries go on in the order of the yields. A `return` within the loop releases the others, and completes the flow.
 *
 * **A failure.** A throw fails all deliveries that the generator holds, and the next delivery starts a new call. The failure policies
 * decide, except `retryInPlace`. If the generator holds no delivery, its error fails the flow.
 *
 * **A stop** ends the loop. For `drainMs`, yielded deliveries go on to their handler. The stop waits for the generator within its grace.
 * The source cannot have `autoAck`.
 *
 * @example
 * ```ts
 * const dropRepeats = through(async function* (readings: AsyncIterable<Delivery<number>>) {
 *   let last: Delivery<number> | undefined
 *   for await (const reading of readings) {
 *     if (reading.deliveryCount === 1 && reading.payload === last?.payload) await reading.ack()
 *     else yield reading
 *     last = reading
 *   }
 * })
 * ```
 */
export function through<V extends DeliveriesBeforeTheHandler, R extends DeliveriesBeforeTheHandler>(
  generate: (deliveries: AsyncIterable<V>) => AsyncIterable<R>,
): (source: Observable<V>) => Flow<R> {
  checkArguments('through(async function* (deliveries) { … })', { generate })
  return (source) => {
    const flow = beforeHandler('through', source)
    return new DerivedFlow(flow.clock, (scope) => {
      const { handover, source } = new GeneratorStage(generate, flow, scope)
      return new Offers(handover, scope, undefined, source.credit) as Reader<unknown> as Reader<R>
    })
  }
}
