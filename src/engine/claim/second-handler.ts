/**
 * Detects an invalid pipeline in which two handlers work on the same message. The first handler would ack the message,
 * so a failure in the second could not be retried.
 *
 * This file records a `PipelineError` for the consumer. The next time that any handler of the pipeline is about to be
 * called, its messages are released, and the pipeline fails with that error.
 */
import { PipelineError } from '../../contract/errors/errors.ts'
import type { Reporter } from '../observe/reporter.ts'
import type { HeldClaim } from './held-claim.ts'

const REASONS = {
  'in-a-row':
    'a handler follows a handler, so a failure of the second would lose the message, which the first has already ' +
    'acked. Replace the first with a stage, which does not ack: mapPayload(work, { concurrency }). If the early ' +
    'ack is intended, use mergeMapSettled for the first handler',
  shared:
    'two handlers get the same delivery, and the first to finish would ack it for both. Use broadcast instead of share',
}

/**
 * The error of each consumer whose pipeline is invalid. The key is the consumer's `Reporter`, because each consumer has
 * exactly one.
 */
const refusals = new WeakMap<Reporter, PipelineError>()

export function refuseHandlers({ reporter }: Pick<HeldClaim, 'reporter'>, why: keyof typeof REASONS): void {
  refusals.set(reporter, new PipelineError(REASONS[why]))
}

export function refusalOf({ reporter }: HeldClaim): PipelineError | undefined {
  return refusals.get(reporter)
}

/**
 * Checks that no other handler has already taken this message. Call it before a handler or a stage begins. If the other
 * handler has already acked the message, this only warns, because failing the pipeline would lose the message's
 * remaining work. The check is skipped under `autoAck`, and after the message's signal has aborted.
 */
export function checkNotTaken(held: HeldClaim): void {
  if (!held.handlers.isTaken || held.abortReason || held.options.autoAck) return
  if (!held.isHeld) return held.reporter.emit({ type: 'acks-early', why: 'second-handler' })
  refuseHandlers(held, 'shared')
  // Do not release a message that was split into parts. Its parts must still reach their handler, because that is where
  // the pipeline's error is raised.
  if (!held.isSplit) held.release()
}
