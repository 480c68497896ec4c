/**
 * The notice texts for each result of a write action, used by `state/actions.ts`. A result that changed nothing is
 * shown as a warning.
 */
import type { CancelReply, RetryReply } from '../../contract/driver/driver.ts'
import { WORKFLOW } from '../../contract/reserved/names.ts'
import type { DeadStep, ErrorFacts } from '../../http/dashboard/answers.ts'
import type { Workflow } from '../../workflow/index.ts'
import { counted, size } from './format.ts'
import type { Label } from './labels.ts'

type ReplyOf<Verb extends 'send' | 'cancel' | 'delete'> = Awaited<ReturnType<Workflow<unknown, unknown>[Verb]>>

export const retried = (subject: string): Record<RetryReply, Label> => ({
  ready: [`${subject} was ready already, and waits for a worker. Nothing changed.`, 'warning'],
  promoted: [`${subject} is no longer delayed, and is ready now.`, 'good'],
  requeued: [`${subject} is requeued, and restarts with attempt 1.`, 'good'],
  reclaimed: [`${subject} was taken from its handler, and is ready again. No attempt was counted.`, 'good'],
  changed: [`${subject} has changed state since this page showed it. Nothing changed.`, 'warning'],
  ...missing(subject),
})

export const cancelled = (subject: string): Record<CancelReply, Label> => ({
  cancelled: [`${subject} is cancelled.`, 'good'],
  cancelling: [`${subject} is being cancelled. The signal of its handler aborts.`, 'good'],
  ...missing(subject),
})

export const runCancelled = (subject: string): Record<ReplyOf<'cancel'> | 'blocked', Label> => ({
  blocked: [`${subject} was cancelled before, and is blocked. Nothing changed.`, 'warning'],
  cancelling: [`${subject} is being cancelled. A worker stops its steps and runs its undos.`, 'good'],
  finished: [`${subject} has ended or was replaced since this page showed it. Nothing changed.`, 'warning'],
  unknown: missing(subject).unknown,
})

export const runDeleted = (subject: string): Record<ReplyOf<'delete'> | 'changed', Label> => ({
  deleting: [`${subject} will disappear as soon as a worker of its workflow has deleted it.`, 'good'],
  open: [`${subject} is running again. Nothing changed.`, 'warning'],
  child: [
    `${subject} stays, because a retry of its parent would repeat its finished steps. Delete the parent first. Nothing changed.`,
    'warning',
  ],
  changed: [`${subject} has run again since this page showed it. Nothing changed.`, 'warning'],
  unknown: missing(subject).unknown,
})

export const sent = (subject: string, name: string): Record<ReplyOf<'send'>, Label> => ({
  sent: [`${subject} has the value ${name} now.`, 'good'],
  duplicate: [
    `${subject} has a value for this step already, and only the first value is used. Nothing changed.`,
    'warning',
  ],
  finished: [`${subject} does not wait for this value any more. Nothing changed.`, 'warning'],
  unknown: missing(subject).unknown,
})

export type Left = NonNullable<DeadStep['left']>

/**
 * Explains why some dead letters that `deadLetter({ to })` has moved could not be returned to their original queue,
 * with one sentence for each cause.
 */
export function describeLeft(left: Left): string {
  const causes = new Map<string, { count: number; sentence: string }>()
  for (const { why, count, sentence } of left)
    causes.set(why, { sentence, count: count + (causes.get(why)?.count ?? 0) })
  return [...causes.values()]
    .map(({ count, sentence }) => `${counted(count, 'letter')} stayed, because ${sentence}.`)
    .join(' ')
}

const FIELDS: Readonly<Record<string, string>> = {
  'push.id': 'the id',
  'push.key': 'the key',
  'push.priority': 'the priority',
  'push.delayMs': 'the delay',
}

/** Rewords a server error for the dashboard, because the original names API options that its user cannot pass. */
export function inPlainWords(message: string, facts: ErrorFacts | undefined): string {
  switch (facts?.kind) {
    case 'limit':
      return facts.limit.endsWith('Bytes') ? describeExcess(facts.value, facts.maximum) : message
    case 'full': {
      const most = facts.limit === 'maxBytes' ? size(facts.maximum) : counted(facts.maximum, 'message')
      return `the queue is full${facts.isOfKey ? ' for this key' : ''}: it holds at most ${most}. Try again later`
    }
    case 'not-empty': {
      const content = facts.queue.startsWith(WORKFLOW) ? 'workflow holds runs' : 'queue holds messages'
      return `the ${content}. To delete them too, tick the box in the dialog`
    }
    case 'option':
      return message.replace(facts.field, (field) => FIELDS[field] ?? field)
    default:
      return message
  }
}

function describeExcess(given: number, limit: number): string {
  const show = size(given) === size(limit) ? (bytes: number): string => counted(bytes, 'byte') : size
  return `this has ${show(given)}, but the limit is ${show(limit)}`
}

function missing(subject: string): Record<'finished' | 'unknown', Label> {
  return {
    finished: [`${subject} has ended already. Nothing changed.`, 'warning'],
    unknown: [`${subject} is not in the store. Nothing changed.`, 'warning'],
  }
}
