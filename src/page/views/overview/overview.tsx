/** All queues, the troubled ones first. */
import { useMemo } from 'preact/hooks'
import type { Overview } from '../../../http/dashboard/answers.js'
import { Button, SearchField } from '../../parts/controls.js'
import { Card, Heading } from '../../parts/layout.js'
import { Empty, Loaded } from '../../parts/states.js'
import { Text } from '../../parts/text.js'
import { setFilters } from '../../state/navigation.js'
import { useAnswer } from '../../state/use-answer.js'
import type { Query } from '../../text/address.js'
import { count, counted } from '../../text/format.js'
import { quoted } from '../../text/names.js'
import { entriesOf, isTroubled, troubledWorkflows } from './order.js'
import { QueueTable } from './rows.js'

/** The page draws so many rows, until the user asks for more. So a refresh costs the same with 1,000 queues. */
const ROWS = 100

export function OverviewView({ query }: { query: Query }) {
  const answer = useAnswer<Overview>('queues')
  return (
    <>
      <Heading title="Queues" summary={answer.error ? 'The state of the queues is unknown.' : summaryOf(answer.data)}>
        <SearchField
          label="Filter by name"
          value={query['filter']}
          onSearch={(filter) => setFilters({ filter, rows: '' })}
        />
      </Heading>
      <Loaded answer={answer}>{(overview, steady) => <Lists {...{ overview, steady, query }} />}</Loaded>
    </>
  )
}

function summaryOf(overview: Overview | undefined): string {
  if (!overview) return 'Reading the store…'
  const { queues, workflows } = overview
  const troubled = queues.filter((queue) => 'error' in queue || queue.findings.length > 0).length
  const troubledFlows = troubledWorkflows(workflows).length
  const parts = [
    troubled > 0 && `${count(troubled)} of ${counted(queues.length, 'queue')}`,
    troubledFlows > 0 && counted(troubledFlows, 'workflow'),
  ].filter(Boolean)
  if (parts.length > 0) return `${parts.join(' and ')} ${troubled + troubledFlows === 1 ? 'needs' : 'need'} attention.`
  if (queues.length === 0) return 'The store is reachable, and empty.'
  const isDiagnosed = queues.every((queue) => 'error' in queue || queue.isDiagnosed)
  return isDiagnosed
    ? `${counted(queues.length, 'queue')}, and nothing is wrong.`
    : `Checking ${counted(queues.length, 'queue')}…`
}

function Lists({ overview, steady, query }: { overview: Overview; steady: Overview; query: Query }) {
  const { filter = '' } = query
  const entries = useMemo(() => entriesOf(steady, filter), [steady, filter])
  const summaries = useMemo(() => new Map(overview.queues.map((queue) => [queue.name, queue])), [overview])
  const rows = Math.max(ROWS, Number(query['rows']) || 0)
  const shown = entries.slice(0, rows)
  const troubled = shown.filter(isTroubled)
  const others = shown.slice(troubled.length)
  const troubledCount = entries.filter(isTroubled).length
  if (entries.length === 0) return <NoQueues filter={filter} />
  return (
    <>
      {troubled.length > 0 && (
        <Card key="troubled" title="Needs attention" hint={count(troubledCount)}>
          <QueueTable label="Queues that need attention" entries={troubled} summaries={summaries} />
        </Card>
      )}
      {others.length > 0 && (
        <Card
          key="others"
          title={troubled.length > 0 ? 'Other queues' : 'All queues'}
          hint={count(entries.length - troubledCount)}
        >
          <QueueTable label="Queues without findings" entries={others} summaries={summaries} />
        </Card>
      )}
      {entries.length > rows && (
        <div class="row centred">
          <span class="hint">
            {count(rows)} of {count(entries.length)}
          </span>
          <Button onClick={() => setFilters({ rows: String(rows + ROWS) })}>Show more</Button>
        </div>
      )}
    </>
  )
}

function NoQueues({ filter }: { filter: string }) {
  return (
    <div class="card">
      {filter ? (
        <Empty
          icon="search"
          title="No queue matches"
          action={<Button onClick={() => setFilters({ filter: '' })}>Clear the filter</Button>}
        >
          <Text>{`No name contains ${quoted(filter)}.`}</Text>
        </Empty>
      ) : (
        <Empty icon="queue" title="No queues yet">
          A queue appears here when a program first uses it. If you expect some, check the URL of the store.
        </Empty>
      )}
    </div>
  )
}
