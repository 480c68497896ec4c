/** The warnings of `flatMapPayload` and `mapParts`. */
import { describeName } from '../../../contract/text/safe-text.ts'
import type { Causes, OfMessage } from './cause.ts'

export const SPLITS = {
  /** A resumable split has returned other items than before, so its finished parts run again. */
  'changed-items': {
    code: 'MILLRACE_STALLED',
    text: ofSplit(
      'has returned different items this time, so its finished parts run again, perhaps under other indexes. ' +
        'If no edit of the file is the cause, give the items a fixed order. If they hold a time or a random value, pass resumable: { by }.',
    ),
  },
  /** A resumable split has not continued with the item that followed its checkpoint, so all its parts run again. */
  'changed-checkpoint': {
    code: 'MILLRACE_STALLED',
    text: ofSplit(
      'has not gone on with the item that followed its checkpoint, so all its parts run again, perhaps under other indexes. ' +
        'If no edit of the file is the cause, seek to delivery.cursor. If the items change, pass resumable: { by }.',
    ),
  },
  /** A different item now follows the checkpoint of a resumable split. The split continues from there. */
  'trusted-checkpoint': {
    code: 'MILLRACE_STALLED',
    text: ofSplit(
      'has found a different item after its checkpoint, and trusts that checkpoint. If its file was edited, rows may be missing: ' +
        'enqueue the file anew. If its rows change at their source, pass resumable: { by }.',
    ),
  },
  /** The items of a resumable split look equal, because their fields are private. */
  'equal-items': {
    code: 'MILLRACE_STALLED',
    text: ofSplit(
      'has items that look equal, because their fields are private. So it could skip the wrong ones. Pass resumable: { by }.',
    ),
  },
  /** A resumable split resumes from a checkpoint at which it cannot notice an edit of its file. */
  'unchecked-seek': {
    code: 'MILLRACE_STALLED',
    text: ofSplit(
      'goes on from a checkpoint whose next item it has never read, so it cannot notice an edit. If the file was edited, enqueue it anew.',
    ),
  },
  /** A stop has discarded many finished parts of an inner split. */
  'lost-inner-parts': {
    code: 'MILLRACE_STALLED',
    text: ofSplit(
      'loses many finished inner parts at this stop. To keep them, let the resumable outer split yield them.',
    ),
  },
  /** A stop has come while a resumable split was still skipping its finished items. */
  'slow-catch-up': {
    code: 'MILLRACE_STALLED',
    text: ofSplit(
      'has only skipped finished items before this stop, so frequent stops keep the message from ending. ' +
        'Let the split yield checkpoint(cursor), and seek to that cursor.',
    ),
  },
  /** Resumable splits have the same name and the same code. Each resumes by its position. */
  'ambiguous-splits': {
    code: 'MILLRACE_STALLED',
    per: 'name',
    text: ofNamesakes('Millrace cannot tell whether they have changed places. Each split resumes by its position'),
  },
  /** A deploy has added, dropped or moved resumable splits that share a name, so finished parts may run again. */
  'changed-splits': {
    code: 'MILLRACE_STALLED',
    per: 'name',
    text: ofNamesakes('a deploy has changed those splits. So finished parts may run again'),
  },
  /** A split has changed an item that it had yielded already. */
  'reused-item': {
    code: 'MILLRACE_PAYLOAD_CHANGED',
    text: ofSplit(
      'has changed an item after it had yielded that item, so the message begins again. Yield a new object each time.',
    ),
  },
  /** `setAside` without `when` cannot tell a bad part from an outage, so the whole message fails. */
  'not-set-aside': {
    code: 'MILLRACE_FAILED',
    text: ({ id, index }: OfMessage & { index: number }) =>
      `part ${index} of message ${describeName(id)} is not set aside: no later part has succeeded, so its failure ` +
      'may be an outage. To say which errors mean a bad part, pass setAside.when.',
  },
  /** The `cleanUp` of a split has exceeded `timeoutMs` and `graceMs`. */
  'slow-clean-up': {
    code: 'MILLRACE_STUCK',
    text: ({ id }: OfMessage) =>
      `message ${describeName(id)} still waits for its cleanUp, which has outlasted timeoutMs and graceMs. If it can hang, give it a time limit of its own.`,
  },
} satisfies Causes

function ofSplit(problem: string): (facts: OfMessage) => string {
  return ({ id }) => `the split of message ${describeName(id)} ${problem}`
}

function ofNamesakes(problem: string): (facts: OfMessage & { name: string }) => string {
  return ({ id, name }) =>
    `message ${describeName(id)} has progress under the name ${describeName(name)}, which several splits share or have shared, and ${problem}. ` +
    'Give each resumable split a name of its own.'
}
