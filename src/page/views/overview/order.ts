/**
 * Filters and sorts the queues and workflows of the overview: the most severe problems first, and the groups of a topic
 * together.
 */
import type { Overview, QueueSummary, WorkflowSummary } from '../../../http/dashboard/answers.ts'
import type { AnyFinding } from '../../text/labels.ts'

export interface Entry {
  readonly kind: 'queue' | 'workflow'
  /** The full name in the store, as opposed to the displayed `title`. */
  readonly name: string
  readonly title: string
  readonly topic?: string | undefined
  readonly findings: readonly AnyFinding[]
  readonly error?: string
}

const RANKS = { alarm: 0, warning: 1, note: 2 }
const UNTROUBLED = 3
const { compare } = new Intl.Collator('en', { numeric: true })

export function isTroubled(entry: Entry): boolean {
  return rankOf(entry) < UNTROUBLED
}

/**
 * Whether a diagnosed problem needs a person's attention. Two kinds are normal and do not: that a run has waited long
 * for a value, which may take days, and that a large queue or workflow could only be read in part.
 */
export function needsAttention({ code, severity }: AnyFinding): boolean {
  return code !== 'waiting' && !(code === 'unchecked' && severity === 'note')
}

export function troubledWorkflows(workflows: readonly WorkflowSummary[]): WorkflowSummary[] {
  return workflows
    .map(({ name, findings }) => ({ name, findings: findings.filter(needsAttention) }))
    .filter(({ findings }) => findings.length > 0)
}

/**
 * Returns the sorted rows of the overview. Workflows are included only if they need attention. `filter` matches a part
 * of a name, ignoring case.
 */
export function entriesOf({ queues, workflows }: Pick<Overview, 'queues' | 'workflows'>, filter = ''): Entry[] {
  const text = filter.trim().toLowerCase()
  const entries = [
    ...queues.map(entryOf),
    ...troubledWorkflows(workflows).map(
      ({ name, findings }): Entry => ({ kind: 'workflow', name, title: name, findings }),
    ),
  ].filter(({ name, title, topic = '' }) => [name, title, topic].some((part) => part.toLowerCase().includes(text)))

  // Keep the groups of a topic that have problems together, at the rank of the most severe.
  const topicRanks = new Map<string | undefined, number>()
  for (const entry of entries)
    topicRanks.set(entry.topic, Math.min(rankOf(entry), topicRanks.get(entry.topic) ?? UNTROUBLED))
  const groupRankOf = (entry: Entry) =>
    entry.topic !== undefined && isTroubled(entry) ? (topicRanks.get(entry.topic) as number) : rankOf(entry)
  return entries.sort(
    (one, other) =>
      groupRankOf(one) - groupRankOf(other) ||
      compare(one.topic ?? '', other.topic ?? '') ||
      rankOf(one) - rankOf(other) ||
      compare(one.title, other.title),
  )
}

function entryOf(queue: QueueSummary): Entry {
  const { name, topic, group } = queue
  const trouble = 'error' in queue ? { findings: [], error: queue.error } : { findings: queue.findings }
  return { kind: 'queue', name, title: group ?? topic ?? name, topic, ...trouble }
}

function rankOf({ findings, error }: Entry): number {
  if (error !== undefined) return RANKS.alarm
  const gravest = findings.find(needsAttention)
  return gravest ? RANKS[gravest.severity] : UNTROUBLED
}
