/** The dashboard's view of one workflow run: what it waits for, its steps, its input and its result. */

import type { JSX } from 'preact'
import { type StepPage, timeTaken } from '../../../diagnosis/steps.ts'
import type { RunDetail } from '../../../http/dashboard/answers.ts'
import { confirmCancelRun, confirmDeleteRun } from '../../dialogs/confirm.tsx'
import { Code, describeContent, Stack, Stored } from '../../parts/code.tsx'
import { Action, Button } from '../../parts/controls.tsx'
import { Why } from '../../parts/findings.tsx'
import { Card, Facts, Heading } from '../../parts/layout.tsx'
import { Loaded } from '../../parts/states.tsx'
import { Badge, NameLink, When } from '../../parts/text.tsx'
import { setFilters } from '../../state/navigation.ts'
import { useAnswer } from '../../state/use-answer.ts'
import { links, type Query, urlOf } from '../../text/address.ts'
import { count } from '../../text/format.ts'
import { labelOfRun } from '../../text/labels.ts'
import { quoted } from '../../text/names.ts'
import { Steps } from './steps.tsx'

const STEPS_A_PAGE = 100

export function RunView({ workflow, id, query }: { workflow: string; id: string; query: Query }): JSX.Element {
  const args = { id, from: query['from'], limit: String(STEPS_A_PAGE) }
  const answer = useAnswer<RunDetail>(urlOf(['workflows', workflow, 'run'], args))
  const fresh = answer.error ? undefined : answer.steady?.status
  const trail = [
    ['Workflows', links.workflows()],
    [workflow, links.workflow(workflow)],
  ] as const
  return (
    <>
      <Heading title={id} trail={trail} badge={fresh && <Badge label={labelOfRun(fresh, answer.steady?.isPaused)} />}>
        {(fresh?.state === 'running' || fresh?.blocked) && !fresh.end && !fresh.isCancelPending && (
          <Action icon="close" onClick={() => confirmCancelRun({ workflow, id, instance: fresh.instance })}>
            Cancel run
          </Action>
        )}
        {fresh?.end && !fresh.isDeletePending && (
          <Action icon="trash" onClick={() => confirmDeleteRun(workflow, fresh)}>
            Delete run
          </Action>
        )}
      </Heading>
      <Loaded answer={answer}>{(_, steady) => <Run workflow={workflow} {...steady} />}</Loaded>
    </>
  )
}

function Run(run: RunDetail & { workflow: string }): JSX.Element {
  const { status, page, advice, waits, input } = run
  // If only one step is open, show that step's explanation at the top, because it is more specific than the run's.
  const only = page.open === 1 ? waits[0] : undefined
  // With several open steps, omit the run's advice, because each step shows its own in the timeline.
  const own = waits.length > 1 ? { ...advice, remedy: { text: '' } } : advice
  const shown = only ? { ...only.advice, notes: [...only.advice.notes, ...advice.notes] } : own
  const tone = labelOfRun(status, run.isPaused)[1]
  return (
    <>
      <Why
        subject={only ? `Step ${quoted(only.step)}` : 'This run'}
        advice={shown}
        tone={tone}
        except={['cancel-run', 'retry']}
      />
      {status.stack && (
        <Card title="Stack">
          <Stack stack={status.stack} />
        </Card>
      )}
      <div class="columns top">
        <Card
          title="Steps"
          hint="In the order in which they began"
          tools={status.steps.length < page.total && <PageButtons {...page} />}
        >
          <Steps {...run} hasAdvice={!only} />
        </Card>
        <div class="stack">
          <Details {...run} />
          {input && (
            <Card title="Input" hint={describeContent(input)}>
              <Stored content={input} />
            </Card>
          )}
          {status.end?.state === 'done' && status.end.result !== undefined && (
            <Card title="Result">
              <Code text={JSON.stringify(status.end.result)} isJson />
            </Card>
          )}
        </div>
      </div>
    </>
  )
}

/**
 * The pager for a run's steps. "Current steps" removes `from` from the URL, so that the view follows the run's
 * progress.
 */
function PageButtons({ from, total }: StepPage): JSX.Element {
  const show = (first: number) => (): void => setFilters({ from: String(first) })
  const firsts = Array.from({ length: Math.ceil(total / STEPS_A_PAGE) }, (_, index) => index * STEPS_A_PAGE)
  return (
    <nav class="row" aria-label="Pages of steps">
      {from > 0 && <Button onClick={show(Math.max(0, from - STEPS_A_PAGE))}>Earlier</Button>}
      <select
        class="button"
        aria-label="Shown steps"
        value={from}
        onChange={({ currentTarget }) => setFilters({ from: currentTarget.value })}
      >
        <option value="">Current steps</option>
        {firsts.map((first) => (
          <option key={first} value={first}>
            {count(first + 1)} to {count(Math.min(total, first + STEPS_A_PAGE))}
          </option>
        ))}
      </select>
      {from + STEPS_A_PAGE < total && <Button onClick={show(from + STEPS_A_PAGE)}>Later</Button>}
    </nav>
  )
}

function Details({ status, page: { total, open } }: RunDetail): JSX.Element {
  const { key, startedAt, endedAt, firstEndedAt, parent } = status
  const parentLink = parent && (
    <NameLink href={links.run(parent.workflow, parent.id)} name={`${parent.workflow} › ${parent.id}`} />
  )
  return (
    <Card title="Details">
      <Facts
        facts={[
          ['Key', key],
          ['Started', startedAt === undefined ? 'Not yet' : <When at={startedAt} />],
          ['Ended', endedAt && <When at={firstEndedAt ?? endedAt} />],
          ['Undos retried', firstEndedAt && endedAt && <When at={endedAt} />],
          ['Took', timeTaken(status)],
          ['Steps', `${count(total - open)} of ${count(total)} have ended`],
          ['Started by', parentLink],
        ]}
      />
    </Card>
  )
}
