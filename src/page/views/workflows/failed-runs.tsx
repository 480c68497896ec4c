/** The "Failures" card of the workflow view: the failed runs grouped by error, each group with a retry button. */
import type { JSX } from 'preact'
import type { FailedGroup, FailedGroups } from '../../../diagnosis/failed-runs.ts'
import { confirmRetryRuns, type FailedChoice } from '../../dialogs/confirm.tsx'
import { Action, LinkButton } from '../../parts/controls.tsx'
import { Card } from '../../parts/layout.tsx'
import { Loaded, Problem } from '../../parts/states.tsx'
import { NameLink, Text, When } from '../../parts/text.tsx'
import { useAnswer } from '../../state/use-answer.ts'
import { links, urlOf } from '../../text/address.ts'
import { count, counted } from '../../text/format.ts'

/** How many groups are shown outside the Failed tab. More would push the list of runs off the screen. */
const BRIEF_GROUPS = 3
const MAX_GROUPS = 100

interface GroupProps {
  workflow: string
  group: FailedGroup
  /** `true` if the scan stopped early, so that the group may have more runs than were counted. */
  hasMore: boolean
}

export function FailedRuns(props: {
  workflow: string
  error: string | undefined
  isBrief: boolean
}): JSX.Element | null {
  const { workflow, error, isBrief } = props
  const answer = useAnswer<FailedGroups>(urlOf(['workflows', workflow, 'failed-groups']), 'scan')
  const data = answer.steady
  if (!data && answer.error && !answer.error.isRefusal)
    return (
      <Card title="Failures">
        <Problem error={answer.error} />
      </Card>
    )
  if (!data?.count) return null
  const { groups, hasMore } = data
  const shown = groups
    .filter((group) => group.error === (error ?? group.error))
    .slice(0, isBrief ? BRIEF_GROUPS : MAX_GROUPS)
  const hint = `${counted(groups.length, 'error')} in ${hasMore ? 'the newest ' : ''}${counted(data.count, 'run')}`
  const all = <LinkButton href={links.workflow(workflow, { state: 'failed' })}>All errors</LinkButton>
  const tools = (
    <>
      {(isBrief || error) && shown.length < groups.length && all}
      {!error && groups.length > 1 && (hasMore || groups.some(({ retryable }) => retryable > 0)) && (
        <Action icon="retry" onClick={() => confirmRetryRuns(workflow, sumOf(groups), hasMore || isCut(data))}>
          Retry all
        </Action>
      )}
    </>
  )
  return (
    <Card title="Failures" hint={hint} tools={tools}>
      <Loaded answer={answer} isPart>
        {() => (
          <ul class="groups">
            {shown.map((group) => (
              <Group key={group.error} workflow={workflow} group={group} hasMore={hasMore} />
            ))}
          </ul>
        )}
      </Loaded>
    </Card>
  )
}

function sumOf(groups: readonly FailedGroup[]): FailedChoice {
  const sum = (field: 'retryable' | 'undoFailed') => groups.reduce((total, group) => total + group[field], 0)
  const lastFailedAt = Math.max(...groups.map((group) => group.lastFailedAt))
  return { retryable: sum('retryable'), undoFailed: sum('undoFailed'), lastFailedAt }
}

/** Whether some failed runs are in none of the groups, because the number of groups is limited. */
function isCut({ groups, count }: FailedGroups): boolean {
  return groups.reduce((left, group) => left - group.count, count) > 0
}

function Group({ workflow, group, hasMore }: GroupProps): JSX.Element {
  const { error, id, parent, firstFailedAt, lastFailedAt } = group
  const isOne = group.count === 1
  return (
    <li>
      <p class="group-count">
        {count(group.count)} <span class="hint block">{isOne ? 'run' : 'runs'}</span>
      </p>
      <div class="group-text">
        <p class="group-error">
          <a href={links.workflow(workflow, { state: 'failed', error })}>
            <Text>{error}</Text>
          </a>
        </p>
        <p class="group-facts">
          {!isOne && (
            <span>
              First failed <When at={firstFailedAt} />
            </span>
          )}
          <span>
            {isOne ? 'Failed' : 'Last failed'} <When at={lastFailedAt} />
          </span>
          <span>
            {isOne ? 'Run' : 'Newest'} <NameLink href={links.run(workflow, id)} name={id} isId />
          </span>
          {group.retryable < group.count && <span>{count(group.count - group.retryable)} cannot be retried</span>}
          {parent && (
            <span>
              A child run can only be retried through its parent{isOne ? ' ' : ', such as '}
              <NameLink href={links.run(parent.workflow, parent.id)} name={`${parent.workflow} › ${parent.id}`} />
            </span>
          )}
          {group.undoFailed > 0 && <span>{count(group.undoFailed)} with a failed undo</span>}
        </p>
      </div>
      <div class="row">
        {(group.retryable > 0 || hasMore) && (
          <Action icon="retry" look="primary" onClick={() => confirmRetryRuns(workflow, group, hasMore)}>
            Retry
          </Action>
        )}
      </div>
    </li>
  )
}
