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
    from: 15,
  },
  'router-without-bound': {
    family,
    file: 'src/engine/stages/router.ts',
    changes: { 'room += inlet?.room ?? 0': 'room += Math.max(0, inlet?.room ?? 0)' },
    rule: 'a flow claims no more than its capacity',
    from: 158,
  },
  'stage-out-of-order': {
    family,
    file: 'src/engine/stages/stage.ts',
    changes: { 'if (ordered) this.#lastTurn =': 'if (!ordered) this.#lastTurn =' },
    rule: 'an ordered stage keeps the order',
    from: 46,
  },
  'silent-cut': {
    family,
    file: 'src/engine/consumer/tail.ts',
    changes: { "this.#origin?.reporter.emit({ type: 'results-cut'": "void ({ type: 'results-cut'" },
    rule: 'nothing is lost behind a handler in silence',
    from: 40,
  },
  'silent-second-handler': {
    family,
    file: 'src/engine/consumer/tail.ts',
    changes: { 'this.#mustWarn = !emitsEnds': '' },
    rule: 'a second handler warns before the first ack',
  },
} as const
