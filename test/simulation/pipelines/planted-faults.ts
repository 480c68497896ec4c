/** The planted faults that only generated pipelines find. */
const family = 'pipelines'

export const PIPELINE_FAULTS = {
  'ack-before-last-part': {
    family,
    file: 'src/engine/splits/parts.ts',
    changes: { 'this.#unsettled === 0 ?': 'this.#unsettled <= 1 ?' },
    rule: 'no ack before the last stage has finished',
  },
  'released-part-is-done': {
    family,
    file: 'src/engine/splits/parts.ts',
    changes: {
      'if (verdict) this.#onVerdict(part, verdict)':
        "if (verdict && verdict.as !== 'released') this.#onVerdict(part, verdict)",
    },
    rule: 'no ack before the last stage has finished',
    from: 11,
  },
  'router-without-bound': {
    family,
    file: 'src/engine/stages/router.ts',
    changes: { 'room += inlet?.room ?? 0': 'room += Math.max(0, inlet?.room ?? 0)' },
    rule: 'a flow claims no more than its capacity',
    from: 4,
  },
  'stage-out-of-order': {
    family,
    file: 'src/engine/stages/stage.ts',
    changes: { 'if (this.#isOrdered) this.#lastTurn =': 'if (!this.#isOrdered) this.#lastTurn =' },
    rule: 'an ordered stage keeps the order',
    from: 77,
  },
  'silent-cut': {
    family,
    file: 'src/engine/consumer/tail.ts',
    changes: { "to?.emit({ type: 'results-cut'": "void ({ type: 'results-cut'" },
    rule: 'nothing is lost behind a handler in silence',
    from: 122,
  },
  'silent-second-handler': {
    family,
    file: 'src/engine/consumer/tail.ts',
    changes: { 'this.#mustWarn = !emitsEnds': '' },
    rule: 'a second handler warns before the first ack',
    from: 33,
  },
  'idle-stage-before-a-batch': {
    family: 'chains',
    file: 'src/operators/batch/batches.ts',
    changes: { 'if (!this.#fillsAhead) return demand': 'return demand' },
    rule: 'a chain runs at the rate of its slowest step',
    from: 71,
  },
  'silent-repeats': {
    family,
    file: 'src/engine/claims/repeats.ts',
    changes: { 'if (!lostWork) return': 'return' },
    rule: 'each message ends, or a warning says why not',
    from: 1_253,
  },
  'part-does-not-wait': {
    family,
    file: 'src/engine/work/step-cooldowns.ts',
    changes: { 'if (!waiter) return false': 'return false' },
    rule: 'no finished part repeats without a fault or a stop',
    from: 34,
  },
  'pause-costs-a-delivery': {
    family,
    file: 'src/broker/driver.ts',
    changes: { 'command.isRequested ?': 'command.delivered ?' },
    rule: 'on a broker, only a fault or a stop costs a delivery',
    from: 135,
  },
  'results-out-of-order': {
    family,
    file: 'src/engine/splits/rejoin.ts',
    changes: { 'results.sort(byIndexes)': '' },
    rule: 'a message goes on after its parts, with their results',
  },
  'calls-pay-no-toll': {
    family,
    file: 'src/engine/work/tolls.ts',
    changes: { 'return tolls && new Tolls(tolls)': 'return undefined' },
    rule: 'no step begins more calls than its rateLimit allows',
  },
  'two-of-one-key': {
    family,
    file: 'src/operators/keys/key-queues.ts',
    changes: { 'inFlight.size < concurrency': 'inFlight.size <= concurrency' },
    rule: 'oneAtATime lets the deliveries of a key pass one by one, in their order',
  },
  'newest-of-a-key-first': {
    family,
    file: 'src/operators/keys/key-queues.ts',
    changes: { 'waiters.push(place)': 'waiters.unshift(place)' },
    rule: 'behind oneAtATime, the messages of a key end in the order of their queue, unless one fails',
  },
  'merge-without-ageing': {
    family,
    file: 'src/operators/merge/merged.ts',
    changes: { 'if (this.#stepMs === undefined) return priority': 'return priority' },
    rule: 'a merge goes by priority and age, so with ageing nothing starves',
  },
  'held-up-counts-as-work': {
    family: 'chains',
    file: 'src/engine/reporting/readings.ts',
    changes: { 'step.working * fill + step.limited': 'step.working * fill + step.limited + step.heldUp' },
    rule: 'a report names the slowest step',
  },
} as const
