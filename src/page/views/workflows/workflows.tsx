/** The dashboard's "Workflows" page: lists all workflows, those with problems first, and searches runs by id. */
import type { Overview } from '../../../http/dashboard/answers.ts'
import { SearchField } from '../../parts/controls.tsx'
import { Heading } from '../../parts/layout.tsx'
import { Empty, Loaded } from '../../parts/states.tsx'
import { goTo } from '../../state/navigation.ts'
import { useAnswer } from '../../state/use-answer.ts'
import { links, type Query } from '../../text/address.ts'
import { RunSearch } from './run-search.tsx'
import { troubledFirst, WorkflowTable } from './table.tsx'

export function useWorkflows() {
  return useAnswer<Pick<Overview, 'workflows'>>('workflows')
}

export function WorkflowsView({ query: { idPrefix } }: { query: Query }) {
  const answer = useWorkflows()
  return (
    <>
      <Heading title="Workflows" summary="Runs of several steps, and where each one stands.">
        <SearchField
          label="Start of a run's id"
          value={idPrefix}
          button="Find"
          onSearch={(text) => goTo(links.workflows({ idPrefix: text }))}
        />
      </Heading>
      {idPrefix && answer.data && <RunSearch key={idPrefix} idPrefix={idPrefix} all={answer.data.workflows} />}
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
