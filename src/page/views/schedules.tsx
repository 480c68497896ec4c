/** The dashboard's list of all schedules, with their last and next runs, and buttons to pause or run them. */
import { isTopic, WORKFLOW } from '../../contract/reserved/names.ts'
import type { ScheduleList } from '../../http/dashboard/answers.ts'
import { Action, SearchField } from '../parts/controls.tsx'
import { Heading } from '../parts/layout.tsx'
import { Empty, Loaded, NoneFound } from '../parts/states.tsx'
import { Table } from '../parts/table.tsx'
import { Badge, Instant, NameLink, Text, When } from '../parts/text.tsx'
import { useAbout } from '../state/about.ts'
import { pauseSchedule, resumeSchedule, runNow } from '../state/actions.ts'
import { setFilters } from '../state/navigation.ts'
import { useAnswer } from '../state/use-answer.ts'
import { links, type Query } from '../text/address.ts'
import { counted, dateAndTime, exactDuration } from '../text/format.ts'
import type { Label } from '../text/labels.ts'
import { queueTitle } from '../text/names.ts'

/** An occurrence is shown as overdue after this delay. A healthy worker enqueues it much sooner. */
const OVERDUE_MS = 10_000

export type Schedule = ScheduleList['schedules'][number]

export function SchedulesView({ query: { filter = '' } }: { query: Query }) {
  const answer = useAnswer<ScheduleList>('schedules', 'scan')
  const matches = (schedule: Schedule) => isMatch(schedule, filter)
  return (
    <>
      <Heading title="Schedules" summary="Messages and runs that start at set times.">
        <SearchField label="Filter by name" value={filter} onSearch={(filter) => setFilters({ filter })} />
      </Heading>
      <Loaded answer={answer}>
        {({ schedules, hasMore }) => (
          <div class="card">
            {hasMore && <p class="card-note">The store has more than these {counted(schedules.length, 'schedule')}.</p>}
            {schedules.some(matches) && <Schedules rows={schedules.filter(matches)} now={answer.at ?? 0} />}
            {schedules.length > 0 && !schedules.some(matches) && (
              <NoneFound icon="search" title="No schedule matches" gap={hasMore && 'The filter searches only these.'} />
            )}
            {schedules.length === 0 && (
              <Empty icon="calendar" title="No schedules yet">
                A schedule appears here when a program calls <code>schedules.set()</code>.
              </Empty>
            )}
          </div>
        )}
      </Loaded>
    </>
  )
}

export function isMatch({ name, owner }: Schedule, filter: string): boolean {
  return `${owner} ${name}`.toLowerCase().includes(filter.trim().toLowerCase())
}

export function troubleOf(schedule: Schedule, now: number): { label: Label; text: string } | undefined {
  const { nextAt, lastError, pausedAt, skipsFor, hasNoWorker } = schedule
  if (hasNoWorker) return { label: ['No worker', 'warning'], text: 'No process runs schedules.runWorker().' }
  if (lastError) return { label: ['Failing', 'alarm'], text: lastError }
  if (pausedAt === undefined && nextAt !== null && nextAt < now - OVERDUE_MS)
    return { label: ['Overdue', 'warning'], text: 'No worker has sent it yet.' }
  return (
    skipsFor && { label: ['Skipping', 'warning'], text: 'It skips its occurrences until its previous run has ended.' }
  )
}

interface SchedulesProps {
  rows: readonly Schedule[]
  /** When the list was read. Times are relative to this, because each next run would otherwise soon look overdue. */
  now: number
  /** If `true`, the table has no action buttons. */
  isBrief?: boolean
}

export function Schedules({ rows, now, isBrief }: SchedulesProps) {
  const { isReadOnly } = useAbout()
  return (
    <Table
      label="Schedules"
      rows={rows}
      keyOf={({ owner, name }) => JSON.stringify([owner, name])}
      columns={[
        { title: 'Schedule', cell: (schedule) => <Name schedule={schedule} now={now} /> },
        { title: 'When', width: 'wide', cell: ({ options }) => <Timing {...options} /> },
        { title: 'Sends to', width: 'wide', cell: ({ queue }) => <Target queue={queue} /> },
        { title: 'Last run', width: 'wide', cell: (schedule) => <LastRun schedule={schedule} now={now} /> },
        { title: 'Next run', width: 'wide', cell: (schedule) => <NextRun schedule={schedule} now={now} /> },
        !isReadOnly &&
          !isBrief && {
            title: 'Actions',
            width: 'wide',
            look: 'actions',
            cell: (schedule) => <Actions {...schedule} />,
          },
      ]}
    />
  )
}

function Actions({ owner, name, queue, nextAt, pausedAt, manual }: Schedule) {
  const isPaused = pausedAt !== undefined
  return (
    <>
      {(isPaused || nextAt !== null) && (
        <Action onClick={() => (isPaused ? resumeSchedule(owner, name, pausedAt) : pauseSchedule(owner, name))}>
          {isPaused ? 'Resume' : 'Pause'}
        </Action>
      )}{' '}
      <Action onClick={() => runNow(owner, name, queue, manual?.at ?? 0)}>Run now</Action>
    </>
  )
}

function NextRun({ schedule: { nextAt, pausedAt }, now }: { schedule: Schedule; now: number }) {
  if (nextAt === null) return <span class="zero">Ended</span>
  if (pausedAt === undefined) return <Instant at={nextAt} from={now} />
  return (
    <>
      <Badge label={['Paused', 'note']} />
      <span class="hint block">
        <When at={pausedAt} from={now} />
      </span>
    </>
  )
}

function Name({ schedule, now }: { schedule: Schedule; now: number }) {
  const { name, owner, skipsFor } = schedule
  const trouble = troubleOf(schedule, now)
  return (
    <span class="wraps">
      <Text>{name}</Text> {trouble && <Badge label={trouble.label} />}
      <span class="hint block">
        <Text>{trouble ? `${owner} · ${trouble.text}` : owner}</Text>{' '}
        {skipsFor && <a href={targetOf(skipsFor.queue).hrefOfSent(skipsFor.id)}>Show it</a>}
      </span>
    </span>
  )
}

/**
 * Shows a schedule's last run. The link to a manual run stays after the next occurrence, which may come within a
 * second.
 */
function LastRun({ schedule: { lastAt = 0, manual }, now }: { schedule: Schedule; now: number }) {
  if (!manual) return lastAt ? <Instant at={lastAt} from={now} /> : <span class="zero">Never</span>
  return (
    <>
      <When at={Math.max(lastAt, manual.at)} from={now} />
      <span class="hint block">
        <a href={targetOf(manual.queue).hrefOfSent(manual.id)}>Manual run</a>{' '}
        {manual.at < lastAt && <When at={manual.at} from={now} />}
      </span>
    </>
  )
}

function Timing({ cron, timeZone = 'UTC', everyMs, startAt, endAt }: Schedule['options']) {
  return (
    <>
      {everyMs === undefined ? (
        <span class="mono">
          <Text>{cron ?? ''}</Text>
        </span>
      ) : (
        `Every ${exactDuration(everyMs)}`
      )}
      {cron && <span class="hint block">{timeZone}</span>}
      {startAt !== undefined && <span class="hint block wraps">From {dateAndTime(startAt)}</span>}
      {endAt !== undefined && <span class="hint block wraps">Until {dateAndTime(endAt)}</span>}
    </>
  )
}

function Target({ queue }: { queue: string }) {
  const { kind, title, href } = targetOf(queue)
  return (
    <>
      <NameLink href={href} name={title} />
      <span class="hint block">{kind}</span>
    </>
  )
}

function targetOf(queue: string): Record<'kind' | 'title' | 'href', string> & { hrefOfSent: (id: string) => string } {
  if (queue.startsWith(WORKFLOW)) {
    const title = queue.slice(WORKFLOW.length)
    return { kind: 'Workflow', title, href: links.workflow(title), hrefOfSent: (id) => links.run(title, id) }
  }
  const title = queueTitle(queue)
  if (!isTopic(queue))
    return { kind: 'Queue', title, href: links.queue(queue), hrefOfSent: (id) => links.message(queue, id) }
  // Link to the topic's groups, because only they store messages.
  const href = links.queues({ filter: title })
  return { kind: 'Topic', title, href, hrefOfSent: () => href }
}
