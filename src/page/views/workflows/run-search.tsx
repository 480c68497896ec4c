/** The search on the Workflows page, which finds runs by an id prefix. It queries one workflow after another. */
import type { JSX } from 'preact'
import type { RunList, WorkflowSummary } from '../../../http/dashboard/answers.ts'
import type { RunSummary } from '../../../workflow/index.ts'
import { Card } from '../../parts/layout.tsx'
import { Loaded, NoneFound } from '../../parts/states.tsx'
import { Table } from '../../parts/table.tsx'
import { Badge, NameLink, Text, When } from '../../parts/text.tsx'
import { get, type RequestError, SLOW_MS } from '../../state/api.ts'
import { useReading } from '../../state/use-answer.ts'
import { links, urlOf } from '../../text/address.ts'
import { counted } from '../../text/format.ts'
import { labelOfRun } from '../../text/labels.ts'
import { quoted } from '../../text/names.ts'

const RUNS_A_WORKFLOW = '10'

interface Found {
  readonly runs: (RunSummary & { readonly workflow: string })[]
  /** The workflows whose search failed or was incomplete, and which may have more matching runs. */
  readonly gaps: { readonly workflow: string; readonly error?: RequestError }[]
}

export function RunSearch({ all, idPrefix }: { all: readonly WorkflowSummary[]; idPrefix: string }): JSX.Element {
  const workflows = all.map(({ name }) => name)
  const paused = all.filter(({ findings }) => findings.some(({ code }) => code === 'paused')).map(({ name }) => name)
  const answer = useReading(
    JSON.stringify([idPrefix, workflows]),
    (signal) => search(workflows, idPrefix, signal),
    'scan',
  )
  return (
    <Card title="Runs">
      <Loaded answer={answer} isPart>
        {(_, { runs, gaps }) => (
          <>
            {runs.length > 0 ? (
              <RunTable runs={runs} paused={paused} />
            ) : (
              <NoneFound
                icon="search"
                title="No runs found"
                gap={gaps.length > 0 && `The search is incomplete in ${counted(gaps.length, 'workflow')}.`}
              />
            )}
            {gaps.map(({ workflow, error }) => (
              <p key={workflow} class="card-note">
                <a href={links.workflow(workflow, { idPrefix })}>
                  <Text>{`${quoted(workflow)} ${error ? `cannot be searched: ${error.message}` : 'may have more'}`}</Text>
                </a>
              </p>
            ))}
          </>
        )}
      </Loaded>
    </Card>
  )
}

/**
 * Searches each workflow in turn. A failed request is recorded in `gaps`, so that the other workflows' results still
 * show.
 */
async function search(workflows: readonly string[], idPrefix: string, signal: AbortSignal): Promise<Found> {
  const found: Found = { runs: [], gaps: [] }
  for (const workflow of workflows) {
    if (signal.aborted) break
    const url = urlOf(['workflows', workflow, 'runs'], { idPrefix, limit: RUNS_A_WORKFLOW })
    try {
      const { runs, hasMore } = await get<RunList>(url, signal, SLOW_MS)
      found.runs.push(...runs.map((run) => ({ ...run, workflow })))
      if (hasMore) found.gaps.push({ workflow })
    } catch (error) {
      found.gaps.push({ workflow, error: error as RequestError })
    }
  }
  return found
}

function RunTable({ runs, paused }: Pick<Found, 'runs'> & { paused: readonly string[] }): JSX.Element {
  return (
    <Table
      label="Runs"
      rows={runs}
      keyOf={({ workflow, id }) => links.run(workflow, id)}
      columns={[
        { title: 'Run', cell: ({ workflow, id }) => <NameLink href={links.run(workflow, id)} name={id} isId /> },
        { title: 'Workflow', cell: ({ workflow }) => <NameLink href={links.workflow(workflow)} name={workflow} /> },
        {
          title: 'State',
          width: 'medium',
          cell: (run) => <Badge label={labelOfRun(run, paused.includes(run.workflow))} />,
        },
        { title: 'Started', width: 'medium', look: 'number', cell: ({ startedAt }) => <When at={startedAt} /> },
      ]}
    />
  )
}
