/** All workflows, the troubled ones first. */
import type { Overview, WorkflowSummary } from '../../../http/dashboard/answers.js'
import { LinkButton } from '../../parts/controls.js'
import { labelOf, Statements } from '../../parts/findings.js'
import { Icon } from '../../parts/icon.js'
import { Heading } from '../../parts/layout.js'
import { Empty, Loaded } from '../../parts/states.js'
import { NameLink } from '../../parts/text.js'
import { useAnswer } from '../../state/use-answer.js'
import { links } from '../../text/address.js'

export function useWorkflows() {
  return useAnswer<Pick<Overview, 'workflows'>>('workflows')
}

export function WorkflowsView() {
  const answer = useWorkflows()
  return (
    <>
      <Heading title="Workflows" summary="Runs of several steps, and where each one stands." />
      <Loaded answer={answer}>
        {(_, { workflows }) => (
          <div class="card">
            {workflows.length === 0 ? (
              <Empty icon="workflow" title="No workflows yet">
                A workflow appears here when a program starts its first run.
              </Empty>
            ) : (
              <ul class="workflows">
                {workflows
                  .toSorted((one, other) => Math.sign(other.findings.length) - Math.sign(one.findings.length))
                  .map((workflow) => (
                    <Row key={workflow.name} {...workflow} />
                  ))}
              </ul>
            )}
          </div>
        )}
      </Loaded>
    </>
  )
}

function Row({ name, findings }: WorkflowSummary) {
  const [word, tone] = findings[0] ? labelOf(findings[0]) : (['No findings', 'good'] as const)
  return (
    <li class={tone}>
      <div class="row apart">
        <div class="name">
          <Icon name={tone} />
          <NameLink href={links.workflow(name)} name={name} />
          <span class={findings[0] ? 'badge' : 'kind'}>{word}</span>
        </div>
        <LinkButton href={links.workflow(name)}>Show runs</LinkButton>
      </div>
      <div class="statements">
        <Statements findings={findings} />
      </div>
    </li>
  )
}
