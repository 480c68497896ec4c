/**
 * The dashboard's start page: whatever needs attention first, and then the workflows, the schedules and the remaining
 * queues.
 */
import { useMemo } from 'preact/hooks'
import type { Overview, ScheduleList } from '../../../http/dashboard/answers.ts'
import { Button, SearchField } from '../../parts/controls.tsx'
import { Findings } from '../../parts/findings.tsx'
import { Card, Heading } from '../../parts/layout.tsx'
import { Empty, Loaded } from '../../parts/states.tsx'
import { Text } from '../../parts/text.tsx'
import { setFilters } from '../../state/navigation.ts'
import { type Answer, useAnswer } from '../../state/use-answer.ts'
import type { Query } from '../../text/address.ts'
import { count } from '../../text/format.ts'
import { quoted } from '../../text/names.ts'
import { isMatch, troubleOf } from '../schedules.tsx'
import { SchedulesCard, WorkflowsCard } from './cards.tsx'
import { entriesOf, isTroubled } from './order.ts'
import { QueueTable } from './rows.tsx'
import { type ScheduleCounts, summaryOf } from './summary.ts'

/**
 * The number of rows that are rendered until the user asks for more, so that a refresh stays fast with 1,000 queues.
 */
const ROWS = 100

export function OverviewView({ query }: { query: Query }) {
  const answer = useAnswer<Overview>('queues')
  // Load the schedules separately, because `authorize` may allow the queues but refuse the schedules.
  const schedules = useAnswer<ScheduleList>('schedules', 'scan')
  const summary = answer.data ? summaryOf(answer.data, countsOf(schedules)) : 'Reading the store…'
  return (
    <>
      <Heading title="Overview" summary={answer.error ? 'The state of the store is unknown.' : summary}>
        <SearchField
          label="Filter by name"
          value={query['filter']}
          onSearch={(filter) => setFilters({ filter, rows: '' })}
        />
      </Heading>
      <Loaded answer={answer}>
        {(overview, steady) => (
          <>
            {steady.findings.length > 0 && <Findings findings={steady.findings} />}
            <Lists {...{ overview, steady, schedules, query }} />
          </>
        )}
      </Loaded>
    </>
  )
}

function countsOf({ data, error, at = 0 }: Answer<ScheduleList>): ScheduleCounts | undefined {
  if (error) return error.isRefusal ? { all: 0, troubled: 0 } : undefined
  return (
    data && {
      all: data.schedules.length,
      troubled: data.schedules.filter((each) => troubleOf(each, at)).length,
      isCut: data.hasMore,
    }
  )
}

interface ListsProps {
  overview: Overview
  steady: Overview
  schedules: Answer<ScheduleList>
  query: Query
}

function Lists({ overview, steady, schedules, query }: ListsProps) {
  const { filter = '' } = query
  const entries = useMemo(() => entriesOf(steady, filter), [steady, filter])
  const summaries = useMemo(() => new Map(overview.queues.map((queue) => [queue.name, queue])), [overview])
  const rows = Math.max(ROWS, Number(query['rows']) || 0)
  const shown = entries.slice(0, rows)
  const troubled = shown.filter(isTroubled)
  const others = shown.slice(troubled.length)
  const troubledCount = entries.filter(isTroubled).length
  const workflows = steady.workflows.filter(({ name }) => name.toLowerCase().includes(filter.trim().toLowerCase()))
  const scheduled = schedules.data?.schedules.filter((schedule) => isMatch(schedule, filter)) ?? []
  const hasSchedules = scheduled.length > 0 || (!schedules.data && schedules.error?.isRefusal === false)
  const isRead = schedules.data || schedules.error
  if (entries.length + workflows.length === 0 && !hasSchedules) return isRead ? <Nothing filter={filter} /> : null
  return (
    <>
      {troubled.length > 0 && (
        <Card key="troubled" title="Needs attention" hint={count(troubledCount)}>
          <QueueTable label="Queues that need attention" entries={troubled} summaries={summaries} />
        </Card>
      )}
      {workflows.length > 0 && <WorkflowsCard key="workflows" rows={workflows} newest={overview.workflows} />}
      {hasSchedules && <SchedulesCard key="schedules" rows={scheduled} answer={schedules} />}
      {others.length > 0 && (
        <Card
          key="others"
          title={troubled.length > 0 ? 'Other queues' : 'Queues'}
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

function Nothing({ filter }: { filter: string }) {
  return (
    <div class="card">
      {filter ? (
        <Empty
          icon="search"
          title="Nothing matches"
          action={<Button onClick={() => setFilters({ filter: '' })}>Clear the filter</Button>}
        >
          <Text>{`No name contains ${quoted(filter)}.`}</Text>
        </Empty>
      ) : (
        <Empty icon="queue" title="No queues yet">
          A queue, a workflow or a schedule appears here when a program first uses it. If you expect some, check the URL
          of the store.
        </Empty>
      )}
    </div>
  )
}
