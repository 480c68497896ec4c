/** All workflows, the troubled ones first. */
import type { Overview } from '../../../http/dashboard/answers.js'
import { Heading } from '../../parts/layout.js'
import { Empty, Loaded } from '../../parts/states.js'
import { useAnswer } from '../../state/use-answer.js'
import { troubledFirst, WorkflowTable } from './table.js'

export function useWorkflows() {
  return useAnswer<Pick<Overview, 'workflows'>>('workflows')
}

export function WorkflowsView() {
  const answer = useWorkflows()
  return (
    <>
      <Heading title="Workflows" summary="Runs of several steps, and where each one stands." />
      <Loaded answer={answer}>
        {({ workflows: newest }, { workflows }) => (
          <div class="card">
            {workflows.length === 0 ? (
              <Empty icon="workflow" title="No workflows yet">
                A workflow appears here when a program starts its first run.
              </Empty>
            ) : (
              <WorkflowTable rows={troubledFirst(workflows)} newest={newest} />
            )}
          </div>
        )}
      </Loaded>
    </>
  )
}
