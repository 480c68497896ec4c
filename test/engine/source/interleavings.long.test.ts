/** Thousands of orders in which a consumer begins, a message arrives, and the consumer leaves. */
import type { Queue } from 'millrace'
import { scenario, waitingScenario } from '../../../conformance/kit.ts'
import { interleavings, receiver, type Show, subscriber, type Taker } from '../../../conformance/stopping/leaving.ts'
import { testInMemory } from '../../support/engine-scenarios.ts'
import { scaled } from '../../support/scale.ts'

function iterator(queue: Queue<number>, show: Show): Taker {
  const iteration = queue.source()[Symbol.asyncIterator]()
  const next = iteration.next().then((result) => (result.done ? undefined : show(result.value)))
  let cancelled = () => {}
  const done = new Promise<void>((resolve) => {
    cancelled = () => resolve(iteration.return?.().then(() => next))
  })
  return { done, cancel: cancelled }
}

testInMemory({
  name: 'interleavings',
  scenarios: [
    scenario(
      '6 000 interleavings of receive, enqueue and abort lose nothing',
      interleavings(receiver, scaled(6_000), true),
    ),
    scenario(
      '2 000 interleavings of subscribe, enqueue and unsubscribe lose nothing',
      interleavings(subscriber, scaled(2_000), true),
    ),
    scenario(
      '2 000 interleavings of receive and abort over a slow network lose nothing',
      interleavings(receiver, scaled(2_000), true, true),
    ),
    waitingScenario(
      '2 000 interleavings of next(), enqueue and return() lose nothing',
      interleavings(iterator, scaled(2_000), false),
    ),
    scenario(
      '1 000 interleavings of subscribe and unsubscribe over a slow network lose nothing',
      interleavings(subscriber, scaled(1_000), true, true),
    ),
    waitingScenario(
      '1 000 interleavings of next() and return() over a slow network lose nothing',
      interleavings(iterator, scaled(1_000), false, true),
    ),
  ],
})
