/**
 * The overview's cards for workflows and schedules. They show only the first few and link to the full lists, so that
 * the queues below stay in view.
 */
import type { ScheduleList, WorkflowSummary } from '../../../http/dashboard/answers.ts'
import { LinkButton } from '../../parts/controls.tsx'
import { Card } from '../../parts/layout.tsx'
import { Loaded } from '../../parts/states.tsx'
import type { Answer } from '../../state/use-answer.ts'
import { links } from '../../text/address.ts'
import { count } from '../../text/format.ts'
import { type Schedule, Schedules, troubleOf } from '../schedules.tsx'
import { troubledFirst, WorkflowTable } from '../workflows/table.tsx'

const WORKFLOW_ROWS = 10
const SCHEDULE_ROWS = 5

export function WorkflowsCard({ rows, newest }: Record<'rows' | 'newest', readonly WorkflowSummary[]>) {
  const more = rows.length > WORKFLOW_ROWS && <LinkButton href={links.workflows()}>Show all workflows</LinkButton>
  return (
    <Card title="Workflows" hint={count(rows.length)} tools={more}>
      <WorkflowTable rows={troubledFirst(rows).slice(0, WORKFLOW_ROWS)} newest={newest} isBrief />
    </Card>
  )
}

export function SchedulesCard({ rows, answer }: { rows: readonly Schedule[]; answer: Answer<ScheduleList> }) {
  const { at = 0, data } = answer
  const rankOf = (schedule: Schedule) => (troubleOf(schedule, at) ? 0 : 1)
  const first = rows.toSorted((one, other) => rankOf(one) - rankOf(other)).slice(0, SCHEDULE_ROWS)
  const more = rows.length > SCHEDULE_ROWS && <LinkButton href={links.schedules()}>Show all schedules</LinkButton>
  return (
    <Card class="brief" title="Schedules" hint={data && `${count(rows.length)}${data.hasMore ? '+' : ''}`} tools={more}>
      <Loaded answer={answer} isPart>
        {() => <Schedules rows={first} now={at} isBrief />}
      </Loaded>
    </Card>
  )
}
