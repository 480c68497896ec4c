/** Small changes that break a promise of Millrace. A simulator that misses one of them proves little when it finds nothing. */
import { IMPORT_FAULTS } from './imports/planted-faults.ts'
import { OUTAGE_FAULTS } from './outages/planted-faults.ts'
import { PIPELINE_FAULTS } from './pipelines/planted-faults.ts'
import type { Family } from './search.ts'
import { WORKER_FAULTS } from './workers/planted-faults.ts'

export interface PlantedFault {
  readonly file: string
  /** Texts in the file, each with the text that replaces it. */
  readonly changes: Readonly<Record<string, string>>
  /** The rule that must notice the change. */
  readonly rule: string
  readonly family?: Family
  /** A seed that finds the fault. A search begins there, which saves time. Default 1. */
  readonly from?: number
}

export const PLANTED_FAULTS: Readonly<Record<string, PlantedFault>> = {
  ...PIPELINE_FAULTS,
  ...IMPORT_FAULTS,
  ...OUTAGE_FAULTS,
  ...WORKER_FAULTS,
  'cancel-in-outage': {
    file: 'src/engine/source/inbox.ts',
    changes: { 'this.#hasMissedHints ||= wasDown': '' },
    rule: 'a cancel reaches its handler',
    from: 1_403,
  },
  'hint-before-reply': {
    file: 'test/search/simulation/network.ts',
    changes: { "hint.kind !== 'up' || this.#openClaims.size === 0": 'true' },
    rule: 'a cancel reaches its handler',
    from: 165,
  },
  'restored-without-failure': {
    file: 'src/engine/claim/renewals.ts',
    changes: {
      'held.filter((claim) => this.#failing.delete(claim) && claim.isHeld)': 'this.#failing.delete(this) ? held : []',
      'for (const claim of held) this.#failing.add(claim)': 'this.#failing.add(this)',
    },
    rule: 'only a lease whose renewal has failed is restored',
    from: 38,
  },
  'sweep-after-stop': {
    file: 'src/engine/store/hints.ts',
    changes: { 'this.#sweeping?.abandon({ moved: 0 })': '' },
    rule: 'a program that has ended leaves no timer',
    from: 38,
  },
  'late-claim': {
    file: 'src/engine/source/stopping.ts',
    changes: { 'if (this.calls.isBusy) await': 'if (workload.hasClaims) await' },
    rule: 'a stop leaves no claim that it does not report',
    from: 17,
  },
  'counted-release': {
    file: 'src/engine/claim/held-claim.ts',
    changes: {
      "{ kind: 'release', delivered: this.isSeen }": "{ kind: 'requeue', delayMs: 0, countAttempt: this.isSeen }",
    },
    rule: 'only a failure counts an attempt',
  },
  'release-without-cursor': {
    file: 'src/engine/claim/commands.ts',
    changes: { "command.kind !== 'ack' &&": "command.kind === 'requeue' &&" },
    rule: 'a job goes on from its last cursor',
    from: 35,
  },
  'new-token': {
    file: 'src/engine/store/store-call.ts',
    changes: {
      'this.#verb(this.#context.driver, token)':
        'this.#verb(this.#context.driver, tries > 1 ? { ...token, session: token.session + tries } : token)',
    },
    rule: 'an enqueue stores once',
    from: 20,
  },
  'lease-from-reply': {
    file: 'src/engine/source/claim-calls.ts',
    changes: { 'this.inbox.hold(claim, sentAt)': 'this.inbox.hold(claim, queue.clock.now())' },
    rule: 'a signal aborts before its lease ends',
    from: 38,
  },
  'endless-stop': {
    file: 'src/engine/source/claim-calls.ts',
    changes: { 'Math.min(Math.max(0, leaseEndsInMs), boundMs)': 'Math.max(0, leaseEndsInMs)' },
    rule: 'a stop, a request and a wait for an outcome end in time',
    from: 11,
  },
  'calls-overtake': {
    file: 'src/sources/backend/reply-cache.ts',
    changes: { 'if (earlier !== null && !earlier?.isLost) return': 'if (!earlier?.isLost) return' },
    rule: 'messages come by priority, then by arrival',
  },
  'no-poll': {
    file: 'src/engine/store/hints.ts',
    changes: { '!this.#hasEnded && backend.features.exactHints': '!this.#hasEnded' },
    rule: 'all work ends when the faults end',
    from: 471,
  },
  'prefetch-in-pause': {
    file: 'src/engine/lanes/recheck.ts',
    changes: { 'haveChanged || pauses.isQueuePaused': 'haveChanged' },
    rule: 'a prefetched message does not start in a pause that has lasted a second',
    from: 12,
  },
  'unfenced-checkpoint': {
    family: 'runs',
    file: 'src/workflow/closures/checkpoints.ts',
    changes: { "ifExists: 'keep'": "ifExists: 'replace'" },
    rule: 'a step begins again only after a failure and a retry',
    from: 143,
  },
  'forgotten-checkpoints': {
    family: 'runs',
    file: 'src/workflow/closures/checkpoints.ts',
    changes: { 'if (isFirst) return': 'if (record) return' },
    rule: 'no closure sees a result that is later replaced',
  },
  'counted-stop': {
    family: 'runs',
    file: 'src/workflow/closures/attempt.ts',
    changes: { 'delayMs: 0, isReleased: true': 'delayMs: 0' },
    rule: 'a stop costs a closure no attempt',
    from: 152,
  },
  'newest-value-first': {
    family: 'runs',
    file: 'src/workflow/steps/waits.ts',
    changes: { 'of history.unread.values()': 'of [...history.unread.values()].reverse()' },
    rule: 'a run receives its values once and in order',
  },
  'unswept-values': {
    family: 'runs',
    file: 'src/workflow/activation/cleanup.ts',
    changes: { '...values.map(({ id }) => id), ': '' },
    rule: 'nothing of a run is left after keepMs',
  },
  'repeated-later-step': {
    family: 'programs',
    file: 'src/workflow/runs/set-aside.ts',
    changes: { ' ?? findSetAside(replay, call)': '' },
    rule: 'an effect that succeeded is never repeated under another id',
  },
  'steps-by-name-alone': {
    family: 'programs',
    file: 'src/workflow/replay/stack.ts',
    changes: { 'if (other[depth].at !== at) return false': '' },
    rule: 'a run and its steps fail only as the program says',
  },
  'guessed-round': {
    family: 'programs',
    file: 'src/workflow/runs/set-aside.ts',
    changes: { 'return hasEffects(step) ? REPEATED : undefined': 'return step' },
    rule: 'a result goes to the call that made it',
    from: 83,
  },
  'first-failure-only': {
    family: 'programs',
    file: 'src/workflow/runs/retry.ts',
    changes: { 'alsoFailed.includes(step.name)': 'false' },
    rule: 'a retry tries the failed call again',
    from: 42_845,
  },
  'stopped-child-starts-over': {
    family: 'programs',
    file: 'src/workflow/runs/retry.ts',
    changes: { '(hasUndone || historyId === undefined)': "work !== 'steps'" },
    rule: 'an effect that succeeded is never repeated under another id',
    from: 27,
  },
  'half-result-of-closure': {
    family: 'programs',
    file: 'src/workflow/closures/attempt.ts',
    changes: { '&& this.#mayBeUnfinished()': '&& false' },
    rule: 'a result goes to the call that made it',
  },
  'half-result-of-handler': {
    family: 'programs',
    file: 'src/engine/step/after-abort.ts',
    changes: { "afterAbort !== 'discard' && !deliveries.some(mayBeUnfinished)": 'true' },
    rule: 'a result goes to the call that made it',
    from: 452,
  },
  'closure-without-context': {
    family: 'programs',
    file: 'src/workflow/replay/calls.ts',
    changes: { 'inContext = captureContext()': 'inContext = (work) => work()' },
    rule: 'code runs in its own async context',
  },
  'shared-context': {
    family: 'programs',
    file: 'src/contract/runtime/background.ts',
    changes: { "new AsyncResource('millrace.work').runInAsyncScope(work)": 'work()' },
    rule: 'code runs in its own async context',
  },
  'blocked-bystander': {
    family: 'programs',
    file: 'src/workflow/runs/crashes.ts',
    changes: { 'LOST_REPLAYS = 4': 'LOST_REPLAYS = 2' },
    rule: 'a run is blocked only by old code or by many crashes',
    from: 55,
  },
  'crashes-use-up-attempts': {
    family: 'programs',
    file: 'src/workflow/closures/attempt.ts',
    changes: { 'maxDeliveries = maxFailures + lost': 'maxDeliveries = DEFAULT_MAX_FAILURES' },
    rule: 'a run and its steps fail only as the program says',
    from: 79,
  },
  'skipped-undos': {
    family: 'programs',
    file: 'src/workflow/runs/fit.ts',
    changes: { 'isWanted || hasNothingToUndo(record, history)': 'true' },
    rule: 'a run that ends undone has reversed each effect',
    from: 5_778,
  },
  'refused-between-waits': {
    family: 'programs',
    file: 'src/workflow/messaging.ts',
    changes: { 'lastUnanswered(history, value.name)': '[]' },
    rule: 'the sender of a value gets a true answer',
    from: 68,
  },
  'value-after-end': {
    family: 'programs',
    file: 'src/workflow/runs/handler.ts',
    changes: { 'if (record.historyId === undefined) return []': 'return []' },
    rule: 'a value is used or reported',
    from: 41,
  },
  'value-lost-in-race': {
    family: 'programs',
    file: 'src/workflow/replay/taken-values.ts',
    changes: { 'ids.push(valueId)': '{}' },
    rule: 'a value is used or reported',
  },
  'second-answer': {
    family: 'programs',
    file: 'src/workflow/replay/changes.ts',
    changes: { 'this.#note(name, isNew,': 'if (isNew) this.#note(name, isNew,' },
    rule: 'a change has one answer in a run',
    from: 453,
  },
  'old-worker-goes-on': {
    family: 'programs',
    file: 'src/workflow/replay/changes.ts',
    changes: { ', isBinding: true': '' },
    rule: 'no run mixes two versions',
    from: 116,
  },
  'change-after-retry': {
    family: 'programs',
    file: 'src/workflow/replay/changes.ts',
    changes: { 'history.lastTrace': 'history.lastBegin' },
    rule: 'no run mixes two versions',
    from: 639,
  },
  'place-with-a-lease': {
    family: 'turns',
    file: 'src/workflow/turns.ts',
    changes: { 'leaseMs: PLACE_LEASE_MS': 'leaseMs: 1_000' },
    rule: 'no limit of runs is exceeded',
  },
  'undo-without-a-place': {
    family: 'turns',
    file: 'src/workflow/runs/ending.ts',
    changes: { 'if (!mayBeginSteps(activation, [next])) return true': '' },
    rule: 'no limit of runs is exceeded',
    from: 37,
  },
  'last-place-stays': {
    family: 'turns',
    file: 'src/workflow/turns.ts',
    changes: { "reply === 'cancelling'": "reply === 'cancelling' && (await this.queue.driver.stats()).ready > 0" },
    rule: 'no place stays taken',
  },
  'unguarded-branch': {
    family: 'programs',
    file: 'src/workflow/replay/promises.ts',
    changes: { 'if (!link.isGuarded)': 'if (false)' },
    rule: 'no rejection is unhandled',
    from: 22,
  },
}
