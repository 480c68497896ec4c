/** One run of a workflow. */
import type { RunDetail } from '../../../http/dashboard/answers.js'
import type { RunStatus } from '../../../workflow/index.js'
import { confirmCancelRun } from '../../dialogs/confirm.js'
import { Code, describeContent, Stored } from '../../parts/code.js'
import { Action } from '../../parts/controls.js'
import { Why } from '../../parts/findings.js'
import { Card, Facts, Heading } from '../../parts/layout.js'
import { Loaded } from '../../parts/states.js'
import { Badge, NameLink, When } from '../../parts/text.js'
import { useAnswer } from '../../state/use-answer.js'
import { links, urlOf } from '../../text/address.js'
import { RUN_STATES } from '../../text/labels.js'
import { quoted } from '../../text/names.js'
import { Steps } from './steps.js'
import { timeTaken } from './workflow.js'

export function RunView({ workflow, id }: { workflow: string; id: string }) {
  const answer = useAnswer<RunDetail>(urlOf(['workflows', workflow, 'run'], { id }))
  const fresh = answer.error ? undefined : answer.steady?.status
  const trail = [
    ['Workflows', links.workflows()],
    [workflow, links.workflow(workflow)],
  ] as const
  return (
    <>
      <Heading title={id} trail={trail} badge={fresh && <Badge label={RUN_STATES[fresh.state]} />}>
        {fresh?.state === 'running' && !fresh.isCancelPending && (
          <Action icon="close" onClick={() => confirmCancelRun(workflow, id)}>
            Cancel run
          </Action>
        )}
      </Heading>
      <Loaded answer={answer}>{(_, steady) => <Run workflow={workflow} {...steady} />}</Loaded>
    </>
  )
}

function Run({ workflow, status, advice, waits, ends, alongside, input }: RunDetail & { workflow: string }) {
  // The only open step says more than the run does, so its sentence comes first.
  const only = status.steps.filter(({ isOver }) => !isOver).length === 1 ? waits[0] : undefined
  // With several open steps, each has its own remedy in the picture.
  const own = waits.length > 1 ? { ...advice, remedy: { text: '' } } : advice
  const shown = only ? { ...only.advice, notes: [...only.advice.notes, ...advice.notes] } : own
  const tone = status.blocked ? 'alarm' : RUN_STATES[status.state][1]
  return (
    <>
      <Why
        subject={only ? `Step ${quoted(only.step)}` : 'This run'}
        advice={shown}
        tone={tone}
        except={['cancel-run', 'retry']}
      />
      <div class="columns top">
        <Card title="Steps" hint="In the order in which they began">
          <Steps {...{ workflow, status, ends, alongside }} waits={only ? [] : waits} hasSendButtons={!only} />
        </Card>
        <div class="stack">
          <Details {...status} />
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

function Details(status: RunStatus) {
  const { startedAt, endedAt, parent, steps } = status
  const parentLink = parent && (
    <NameLink href={links.run(parent.workflow, parent.id)} name={`${parent.workflow} › ${parent.id}`} />
  )
  return (
    <Card title="Details">
      <Facts
        facts={[
          ['Started', startedAt === undefined ? 'Not yet' : <When at={startedAt} />],
          ['Ended', endedAt && <When at={endedAt} />],
          ['Took', timeTaken(status)],
          ['Steps', `${steps.filter(({ isOver }) => isOver).length} of ${steps.length} have ended`],
          ['Started by', parentLink],
        ]}
      />
    </Card>
  )
}
