/**
 * Lists the runs of a workflow.
 */
import { json } from '../../contract/codec.js'
import type { StoredMessage } from '../../contract/driver.js'
import { pages } from '../../queue/paging.js'
import type { Records } from '../records.js'
import { OPEN, type RunRecord } from '../runs/record.js'
import { type RunSummary, summaryOf } from './status.js'

/** How many runs a listing remembers, so that it does not show them twice. */
const MAX_REMEMBERED = 10_000

/**
 * Each turn moves the record of a run, so a listing could miss it. An open run is found by its mark instead, which never
 * moves. The record counts only before the first turn and after the last.
 */
export async function* listRuns(records: Records): AsyncGenerator<RunSummary, undefined> {
  const shown = new Set<string>()
  for await (const page of pagesWithRuns(records)) {
    for (const [id, record] of await runsIn(records, page)) {
      if (shown.has(id)) continue
      if (shown.size < MAX_REMEMBERED) shown.add(id)
      yield summaryOf(id, record)
    }
  }
}

async function* pagesWithRuns({ queue }: Records): AsyncGenerator<readonly StoredMessage[], undefined> {
  for (const state of ['ready', 'claimed', 'delayed'] as const) {
    for await (const page of pages((next) => queue.request((driver) => driver.list(state, next)))) {
      yield page
      // Results, inputs and feeds have no key. They have the longest delay, so no run follows them.
      if (page.some(({ id, key }) => key === undefined && !id.startsWith(OPEN))) return
    }
  }
}

/** The runs that a page of the queue stands for. */
export async function runsIn(records: Records, page: readonly StoredMessage[]): Promise<[string, RunRecord][]> {
  const stored = page
    .filter(({ id, key }) => id === key)
    .map(({ id, bytes }) => [id, json<RunRecord>().decode(bytes)] as const)
  const marked = page.filter(({ id }) => id.startsWith(OPEN)).map(({ id }) => id.slice(OPEN.length))
  const open = await records.read<RunRecord>(marked)
  const runs = [...stored.filter(([, { tag, end }]) => !tag || end), ...marked.map((id, at) => [id, open[at]] as const)]
  return runs.flatMap(([id, record]) => (record ? [[id, record]] : []))
}
