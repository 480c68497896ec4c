/**
 * The diagnosis rule that reports `nearly-full` when the whole store is running out of space, and names the queues that
 * use the most. `store/findings.ts` calls it.
 */

import type { StoreSpace } from '../../contract/driver/space.ts'
import type { Finding, Severity } from '../../contract/monitoring/finding.ts'
import { holdsRecords, WORKFLOW } from '../../contract/reserved/names.ts'
import { describeName } from '../../contract/text/safe-text.ts'
import type { Part } from '../store/contents.ts'
import { size } from '../words.ts'

const WARNING_SHARE = 0.2
const ALARM_SHARE = 0.05
/**
 * Free space is judged as a share of the store's used plus free bytes, because a small store does not need a fifth of a
 * large disk. That total is raised to at least this size, and then capped at `maxBytes`.
 */
const AMPLE_BYTES = 5e9
const MAX_NAMED = 3
/** The finding names only data that takes at least this share of the used space. */
const NAMED_SHARE = 0.1

/** Rates the store's free space. Returns `undefined` while more than a fifth is free. */
export function severityOf({ maxBytes, freeBytes, usedBytes }: StoreSpace): Severity | undefined {
  const share = freeBytes / Math.min(maxBytes, Math.max(usedBytes + freeBytes, AMPLE_BYTES))
  return share <= ALARM_SHARE ? 'alarm' : share <= WARNING_SHARE ? 'warning' : undefined
}

/** Builds the finding for a nearly full store. `parts` must be sorted by size, largest first. */
export function storeNearlyFull(space: StoreSpace, parts: readonly Part[]): Finding | undefined {
  const severity = severityOf(space)
  if (!severity) return undefined
  const { limit, maxBytes, freeBytes, usedBytes, remedy } = space
  const named = parts.slice(0, MAX_NAMED).filter(({ bytes }) => bytes >= NAMED_SHARE * usedBytes && bytes > 0)
  const messageBytes = parts.reduce((sum, { bytes }) => sum + bytes, 0)
  const sentences = [
    `The store has ${size(Math.max(0, freeBytes))} left of ${limit}, which is ${size(maxBytes)}.`,
    'When it is full, all its queues refuse new messages.',
    named.length > 0 &&
      `It holds ${named.map((part) => `about ${size(Math.min(part.bytes, usedBytes))} in ${describe(part)}`).join(', and ')}.`,
    messageBytes < (maxBytes - freeBytes) / 2 &&
      'Most of the space is used by stored results or other data, not by messages.',
  ]
  const [largest] = named
  return {
    code: 'nearly-full',
    isOfStore: true,
    severity,
    sentence: sentences.filter(Boolean).join(' '),
    remedy: {
      text: `${largest ? actionFor(largest) : 'Delete data that you do not need'}, or ${remedy}.`,
      ...(largest?.kind === 'dead' &&
        !holdsRecords(largest.queue) && { action: { verb: 'dead', queue: largest.queue } }),
    },
  }
}

function describe({ queue, kind }: Part): string {
  if (queue.startsWith(WORKFLOW)) return `the runs of workflow ${describeName(queue.slice(WORKFLOW.length))}`
  return `the ${{ backlog: 'backlog', dead: 'dead letters', history: 'history' }[kind]} of queue ${describeName(queue)}`
}

function actionFor({ queue, kind }: Part): string {
  if (queue.startsWith(WORKFLOW)) return 'Lower keepMs of that workflow'
  const setting = { backlog: 'limits.maxBytes', dead: 'retention.maxDead', history: 'history.maxBytes' }[kind]
  const action = `set ${setting} of ${describeName(queue)} with configure`
  return kind === 'backlog' ? `Start more workers, ${action}` : `To free space, ${action}`
}
