/**
 * The findings of a diagnosis. Code, the command, the page and the alert rules share these codes.
 */

export type FindingCode =
  | 'no-consumer'
  | 'falling-behind'
  | 'catching-up'
  | 'stuck'
  | 'failing'
  | 'paused'
  | 'limited'
  | 'nearly-full'

export type Severity = 'note' | 'warning' | 'alarm'

/** One trouble of a queue. */
export interface Finding {
  readonly code: FindingCode
  readonly severity: Severity
  /** Says what is wrong. It may quote ids, keys and errors, so escape it for a terminal or a page. */
  readonly sentence: string
  readonly remedy: Remedy
}

export interface Remedy {
  /** Says what to do: `'Start a worker for this queue.'` */
  readonly text: string
  /** Present if Millrace can do it. The command prints it as a line to copy, and the page shows it as a button. */
  readonly action?: RemedyAction
}

/** `queue` is the name in the store, so that of a group begins with `@topic/`. */
export type RemedyAction =
  | { readonly verb: 'resume'; readonly queue: string; readonly key?: string }
  | { readonly verb: 'retry' | 'cancel' | 'why'; readonly queue: string; readonly id: string }
  /** Shows the dead letters, from where they can be requeued. `error` is the text of their group. */
  | { readonly verb: 'dead'; readonly queue: string; readonly error?: string }
  | { readonly verb: 'why-run' | 'cancel-run'; readonly workflow: string; readonly id: string }
  | { readonly verb: 'send'; readonly workflow: string; readonly id: string; readonly name: string }

/** `name` is the name under which the run gets the value. */
export interface ValueAction {
  readonly verb: 'send' | 'post'
  readonly workflow: string
  readonly id: string
  readonly name: string
}

/** The public `RemedyAction` gets no new verb, because a program may switch over all of its verbs. */
export type AnyAction =
  | RemedyAction
  | ValueAction
  | { readonly verb: 'retry-run'; readonly workflow: string; readonly id: string }

export interface AnyRemedy extends Omit<Remedy, 'action'> {
  readonly action?: AnyAction
}

/** Says why a message or a run is where it is. */
export interface Advice {
  /** Follows the id: `'is delayed and due in 3 min.'` */
  readonly reason: string
  readonly notes: readonly string[]
  readonly remedy: AnyRemedy
}

/** One trouble of a workflow. `'waiting'`: runs wait for a value that only a `send` or a `post` can give. */
export interface WorkflowFinding extends Omit<Finding, 'code' | 'remedy'> {
  readonly code: 'no-consumer' | 'stuck' | 'failing' | 'waiting'
  readonly remedy: AnyRemedy
}
