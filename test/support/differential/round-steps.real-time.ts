/**
 * Large claims from the backlogs of few keys. Memory takes their messages one by one, and the other stores take several rounds at once.
 */
import * as fc from 'fast-check'
import { outage } from './outage-steps.real-time.ts'
import { ackLast, maybe, ofSteps, playClaim, playEnqueue, settleBy, step, withoutAbsent } from './steps.real-time.ts'

const sketch = fc
  .record({ key: fc.constantFrom(undefined, ...'kkkkklllmn'), priority: maybe(0, 0, 1, 101, 102, 255, 256) })
  .map(withoutAbsent)
const request = fc
  .record({ max: fc.integer({ min: 1, max: 40 }), skipKeys: maybe(['k'], ['l', 'm']) })
  .map(({ max, skipKeys }) => ({ max, take: false, ...(skipKeys && { skipKeys: [...skipKeys] }) }))

export const roundSettings = fc.record({
  perKey: fc.record({
    concurrency: fc.constantFrom(null, null, null, 20),
    whenFailed: fc.constantFrom('wait', 'pass'),
  }),
})

export const roundSteps = ofSteps(
  {
    weight: 5,
    arbitrary: step('enqueue', fc.array(sketch, { minLength: 1, maxLength: 60, size: 'max' }), playEnqueue),
  },
  { weight: 6, arbitrary: step('claim', request, playClaim) },
  { weight: 4, arbitrary: ackLast },
  { weight: 2, arbitrary: settleBy(outage) },
)
