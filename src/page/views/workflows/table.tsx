/**
 * The table of workflows with their run counts, for the overview and the Workflows page. It uses the same grid as the
 * table of queues, so that their numbers line up.
 */
import type { RunTally, WorkflowSummary } from '../../../http/dashboard/answers.ts'
import { labelOf, Statements } from '../../parts/findings.tsx'
import { Icon } from '../../parts/icon.tsx'
import { Count, NameLink, None, When } from '../../parts/text.tsx'
import { links } from '../../text/address.ts'
import { count } from '../../text/format.ts'

type Column = keyof RunTally['counts']

const TITLES: Readonly<Record<Column, string>> = {
  queued: 'Queued',
  running: 'Running',
  done: 'Done',
  failed: 'Failed',
  cancelled: 'Cancelled',
}
const COLUMNS = Object.keys(TITLES) as Column[]

interface TableProps {
  /** The rows. Their order and their findings are frozen while the user is about to click one. */
  rows: readonly WorkflowSummary[]
  /** The latest data, from which the run counts are taken. */
  newest: readonly WorkflowSummary[]
  /** If `true`, findings appear only as a badge, because the page shows their text elsewhere. */
  isBrief?: boolean
}

export function troubledFirst(workflows: readonly WorkflowSummary[]): WorkflowSummary[] {
  const rankOf = ({ findings }: WorkflowSummary) => Number(findings.every(({ severity }) => severity === 'note'))
  return workflows.toSorted((one, other) => rankOf(one) - rankOf(other))
}

export function WorkflowTable({ rows, newest, isBrief }: TableProps) {
  const tallies = new Map(newest.map(({ name, runs }) => [name, runs]))
  return (
    <table class="queues" aria-label="Workflows">
      <thead>
        <tr>
          <th scope="col">Name</th>
          {COLUMNS.map((column) => (
            <th key={column} scope="col" class="number">
              {TITLES[column]}
            </th>
          ))}
          <th scope="col" class="traffic" title="The last start or end of a run.">
            Last run
          </th>
          <th scope="col" class="unseen">
            Findings
          </th>
        </tr>
      </thead>
      <tbody>
        {rows.map(({ name, findings }) => {
          const [word, tone] = findings[0] ? labelOf(findings[0]) : (['Healthy', 'good'] as const)
          const runs = tallies.get(name)
          const isPaused = findings.some(({ code }) => code === 'paused')
          const shown = isBrief ? [] : findings
          return (
            <tr key={name} class={`${tone} ${shown.length > 0 ? 'troubled' : ''}`}>
              <th scope="row" class="name">
                <Icon name={tone} />
                <NameLink href={links.workflow(name)} name={name} />
                <span class={findings[0] ? 'badge' : 'unseen'}>{word}</span>
              </th>
              {COLUMNS.map((column) => (
                <td key={column} class="number" data-title={TITLES[column]}>
                  {runs ? <Runs workflow={name} column={column} tally={runs} isPaused={isPaused} /> : <None />}
                </td>
              ))}
              <td class="traffic last-run">
                <When at={runs?.lastAt} />
              </td>
              <td class="statements">
                <Statements findings={shown} workflow={name} />
              </td>
            </tr>
          )
        })}
      </tbody>
    </table>
  )
}

interface RunsProps {
  workflow: string
  column: Column
  tally: RunTally
  isPaused: boolean
}

function Runs({ workflow, column, tally, isPaused }: RunsProps) {
  const value = tally.counts[column]
  const isCut = tally.atLeast.includes(column)
  if (value === 0 && !isCut) return <Count value={0} />
  return (
    <a class={column === 'failed' ? undefined : 'plain'} href={links.workflow(workflow, { state: column })}>
      {count(value)}
      {isCut && '+'}
      {isPaused && column === 'running' && ' paused'}
    </a>
  )
}
