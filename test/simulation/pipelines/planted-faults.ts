/** The planted faults that only generated pipelines find. */
const family = 'pipelines'

export const PIPELINE_FAULTS = {
  'ack-before-last-part': {
    family,
    file: 'src/engine/stages/parts.ts',
    changes: { 'this.#unsettled === 0 ?': 'this.#unsettled <= 1 ?' },
    rule: 'no ack before the last stage has finished',
  },
  'released-part-is-done': {
    family,
    file: 'src/engine/stages/parts.ts',
    changes: {
      'if (verdict) this.#onVerdict(part, verdict)':
        "if (verdict && verdict.as !== 'released') this.#onVerdict(part, verdict)",
    },
    rule: 'no ack before the last stage has finished',
    from: 13,
  },
  'router-without-bound': {
    family,
    file: 'src/engine/stages/router.ts',
    changes: { 'room += inlet?.room ?? 0': 'room += Math.max(0, inlet?.room ?? 0)' },
    rule: 'a flow claims no more than its capacity',
    from: 170,
  },
  'stage-out-of-order': {
    family,
    file: 'src/engine/stages/stage.ts',
    changes: { 'if (ordered) this.#lastTurn =': 'if (!ordered) this.#lastTurn =' },
    rule: 'an ordered stage keeps the order',
    from: 7,
  },
  'silent-cut': {
    family,
    file: 'src/engine/consumer/tail.ts',
    changes: { "to?.emit({ type: 'results-cut'": "void ({ type: 'results-cut'" },
    rule: 'nothing is lost behind a handler in silence',
    from: 219,
  },
  'silent-second-handler': {
    family,
    file: 'src/engine/consumer/tail.ts',
    changes: { 'this.#mustWarn = !emitsEnds': '' },
    rule: 'a second handler warns before the first ack',
    from: 15,
  },
  'idle-stage-before-a-batch': {
    family,
    file: 'src/operators/batch/batches.ts',
    changes: { 'if (!this.#isBehindStage) return demand': 'return demand' },
    rule: 'a chain runs at the rate of its slowest step',
    from: 65,
  },
  'silent-repeats': {
    family,
    file: 'src/engine/claims/repeats.ts',
    changes: { 'if (!lostWork) return': 'return' },
    rule: 'each message ends, or a warning says why not',
    from: 351,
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
    from: 44,
  },
} as const
