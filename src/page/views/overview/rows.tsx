/** The table of queues in the overview. Each row has the queue's counters on its first line, and its findings below. */

import { Fragment } from 'preact'
import { bannersOf } from '../../../diagnosis/banners.ts'
import type { QueueSummary } from '../../../http/dashboard/answers.ts'
import { labelOf, Statement, Statements } from '../../parts/findings.tsx'
import { Icon } from '../../parts/icon.tsx'
import { Sparkline } from '../../parts/sparkline.tsx'
import { Age, Count, DeadCount, NameLink, Text } from '../../parts/text.tsx'
import { links } from '../../text/address.ts'
import { count, sentence } from '../../text/format.ts'
import type { Label } from '../../text/labels.ts'
import { deadOf } from '../../text/letters.ts'
import { type Entry, isTroubled } from './order.ts'

const COUNTER_TITLES = ['Ready', 'Oldest', 'Claimed', 'Delayed', 'Dead']

interface TableProps {
  label: string
  /** The rows. Their order and their findings are frozen while the user is about to click one. */
  entries: readonly Entry[]
  /** The latest counters by queue name. These are never frozen. */
  summaries: ReadonlyMap<string, QueueSummary>
}

export function QueueTable({ label, entries, summaries }: TableProps) {
  return (
    <table class="queues" aria-label={label}>
      <thead>
        <tr>
          <th scope="col">Name</th>
          {COUNTER_TITLES.map((title) => (
            <th key={title} scope="col" class="number">
              {title}
            </th>
          ))}
          <th
            scope="col"
            class="traffic"
            title="A delayed message counts as incoming when it is due. A message counts as outgoing when it finishes or becomes a dead letter."
          >
            <i class="swatch arrivals" /> In <i class="swatch finishes" /> Out
          </th>
          <th scope="col" class="unseen">
            Findings
          </th>
        </tr>
      </thead>
      <tbody>
        {entries.map((entry, index) => (
          <Fragment key={`${entry.kind} ${entry.name}`}>
            {entry.topic !== undefined && entry.topic !== entries[index - 1]?.topic && <TopicRow topic={entry.topic} />}
            <Row entry={entry} queue={entry.kind === 'queue' ? summaries.get(entry.name) : undefined} />
          </Fragment>
        ))}
      </tbody>
    </table>
  )
}

function TopicRow({ topic }: { topic: string }) {
  return (
    <tr class="topic">
      <th scope="row" colSpan={8} class="name">
        <Icon name="fork" />
        <Text>{topic}</Text>
        <span class="kind">Topic</span>
      </th>
    </tr>
  )
}

function Row({ entry, queue }: { entry: Entry; queue: QueueSummary | undefined }) {
  const { kind, name, title, topic, findings, error } = entry
  const [word, tone] = stateOf(entry, queue)
  const isWordShown = tone !== 'good' && tone !== 'idle'
  return (
    <tr class={`${tone} ${topic === undefined ? '' : 'group'} ${isTroubled(entry) ? 'troubled' : ''}`}>
      <th scope="row" class="name">
        <Icon name={tone} />
        <NameLink href={kind === 'queue' ? links.queue(name) : links.workflow(name)} name={title} />
        <span class={isWordShown ? 'badge' : 'unseen'}>{word}</span>
        {kind === 'workflow' && <span class="kind">Workflow</span>}
      </th>
      {queue && 'stats' in queue ? <Counters {...queue} /> : <td colSpan={6} class="blank" />}
      <td class="statements">
        {error !== undefined && (
          <div>
            <Statement sentence={`This queue cannot be read. ${sentence(error)}`} />
          </div>
        )}
        <Statements findings={findings} workflow={name} />
      </td>
    </tr>
  )
}

/**
 * Returns a row's status badge. While the user is about to click, a row keeps its old findings, so that the layout does
 * not shift. If those show no problem, the badge uses the latest findings, so that a new problem is still visible.
 */
function stateOf({ findings, error }: Entry, queue: QueueSummary | undefined): Label {
  if (error !== undefined || (queue && 'error' in queue)) return ['Unreadable', 'alarm']
  const gravest = bannersOf(findings)[0] ?? bannersOf(queue?.findings ?? [])[0]
  if (gravest) return labelOf(gravest)
  return queue?.isDiagnosed ? ['Healthy', 'good'] : ['Checking', 'idle']
}

/**
 * The Delayed cell, with a link to the retries. Once the cause of the failures is fixed, the diagnosis may no longer
 * report them. But the messages can still wait for hours, unless someone retries them now.
 */
function Delayed({ name, stats, retryCount }: Extract<QueueSummary, { stats: object }>) {
  // Cap the retry count, because it is older than the other counters.
  const retries = Math.min(retryCount?.count ?? 0, stats.delayed + stats.ready)
  return (
    <>
      <Count value={stats.delayed} />
      {retries > 0 && (
        <a class="retries block" href={links.queue(name, { state: 'retries' })}>
          {`${count(retries)}${retryCount?.isPartial ? '+' : ''} ${retries === 1 ? 'retry' : 'retries'}`}
        </a>
      )}
    </>
  )
}

function Counters(queue: Extract<QueueSummary, { stats: object }>) {
  const { name, stats, arrivals, finishes } = queue
  const values = [
    <Count key="ready" value={stats.ready} />,
    <Age key="oldest" ms={stats.oldestReadyAgeMs} />,
    <Count key="claimed" value={stats.claimed} />,
    <Delayed key="delayed" {...queue} />,
    <DeadCount key="dead" queue={name} {...deadOf(queue)} />,
  ]
  return (
    <>
      {COUNTER_TITLES.map((title, index) => (
        <td key={title} class="number" data-title={title}>
          {values[index]}
        </td>
      ))}
      <td class="traffic">
        <Sparkline arrivals={arrivals} finishes={finishes} />
      </td>
    </>
  )
}
