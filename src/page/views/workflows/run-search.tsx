/** Finds runs by the start of their id, in one workflow after the other. */
import type { JSX } from 'preact'
import { useLayoutEffect, useState } from 'preact/hooks'
import type { RunList } from '../../../http/dashboard/answers.js'
import type { RunSummary } from '../../../workflow/index.js'
import { Card } from '../../parts/layout.js'
import { Empty } from '../../parts/states.js'
import { Table } from '../../parts/table.js'
import { Badge, NameLink, Text, When } from '../../parts/text.js'
import { get, SLOW_MS } from '../../state/api.js'
import { links, urlOf } from '../../text/address.js'
import { labelOfRun } from '../../text/labels.js'
import { quoted } from '../../text/names.js'

const RUNS_A_WORKFLOW = '10'

interface Found {
  readonly runs: readonly (RunSummary & { readonly workflow: string })[]
  /** The workflows that may have more such runs. */
  readonly unfinished: readonly string[]
  readonly searched: number
}

export function RunSearch({ workflows, idPrefix }: { workflows: readonly string[]; idPrefix: string }): JSX.Element {
  const [{ runs, unfinished, searched }, setFound] = useState<Found>({ runs: [], unfinished: [], searched: 0 })
  useLayoutEffect(() => {
    const left = new AbortController()
    const search = async (): Promise<void> => {
      for (const workflow of workflows) {
        const url = urlOf(['workflows', workflow, 'runs'], { idPrefix, limit: RUNS_A_WORKFLOW })
        const list = await get<RunList>(url, left.signal, SLOW_MS).catch(() => ({ runs: [], hasMore: true }))
        if (left.signal.aborted) return
        setFound((before) => ({
          runs: [...before.runs, ...list.runs.map((run) => ({ ...run, workflow }))],
          unfinished: list.hasMore ? [...before.unfinished, workflow] : before.unfinished,
          searched: before.searched + 1,
        }))
      }
    }
    void search()
    return () => left.abort()
  }, [])
  const isDone = searched >= workflows.length
  return (
    <Card title="Runs" hint={!isDone && 'Searching…'}>
      {runs.length === 0 && isDone && <Empty icon="search" title="No runs found" />}
      {runs.length > 0 && (
        <Table
          label="Runs"
          rows={runs}
          keyOf={({ workflow, id }) => links.run(workflow, id)}
          columns={[
            { title: 'Run', cell: ({ workflow, id }) => <NameLink href={links.run(workflow, id)} name={id} isId /> },
            { title: 'Workflow', cell: ({ workflow }) => <NameLink href={links.workflow(workflow)} name={workflow} /> },
            { title: 'State', width: 'medium', cell: (run) => <Badge label={labelOfRun(run)} /> },
            { title: 'Started', width: 'medium', look: 'number', cell: ({ startedAt }) => <When at={startedAt} /> },
          ]}
        />
      )}
      {unfinished.map((workflow) => (
        <p key={workflow} class="card-note">
          <a href={links.workflow(workflow, { idPrefix })}>
            <Text>{`${quoted(workflow)} may have more`}</Text>
          </a>
        </p>
      ))}
    </Card>
  )
}
