/**
 * Faults of Millrace that the search has found, and that are not mended yet. A search counts them apart, so that a new fault stands
 * out. A replay shows them as broken rules. Delete an entry with its mend.
 */
import { allStepsOf, handlersIn, isFork, type Pipeline } from '../../workload/pipelines/pipeline.js'

interface KnownFault {
  readonly rules: readonly string[]
  meets(pipeline: Pipeline): boolean
}

const KNOWN_FAULTS: Readonly<Record<string, KnownFault>> = {
  'a merge before a batch misses its weights': {
    rules: ['a merge keeps its weights'],
    meets: ({ steps }) => handlersIn(steps).some(({ batch }) => batch),
  },
  'each branch without a handler claims for all lanes behind it': {
    rules: ['a flow claims no more than its capacity'],
    meets: (pipeline) => allStepsOf(pipeline).some((step) => isFork(step) && handlersIn([step]).length === 0),
  },
  'the signal of a source drops results that wait in branches': {
    rules: ['nothing is lost behind a handler in silence'],
    meets: ({ stop, steps }) =>
      stop === 'source signal' && steps.some((step) => isFork(step) && handlersIn([step]).length > 0),
  },
  'a stage behind the merge of RxJS warns of a stall': {
    rules: ['no warning blames a sound pipeline'],
    meets: ({ merge, inputs }) => merge === 'rx.merge' && inputs.length > 1,
  },
  'a flow does not see the signal of stream.pipeline': {
    rules: ['no deadlock', 'no claim after a stop', 'only a message at fault loses an attempt'],
    meets: ({ way, stop }) => way === 'stream.pipeline' && stop === 'stream signal',
  },
}

/** Returns the name of the known fault that can make this pipeline break this rule. */
export function knownFaultOf(pipeline: Pipeline, rule: string): string | undefined {
  return Object.entries(KNOWN_FAULTS).find(([, { rules, meets }]) => rules.includes(rule) && meets(pipeline))?.[0]
}
