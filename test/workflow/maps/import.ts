/** An import whose map has failed inputs, for the tests that list and retry them. */
import { NonRetryableError, type Run, type WorkflowOptions } from 'millrace/workflow'
import type { World } from '../../support/workflow/world.ts'

export const ROWS = ['ada', 'bad bob', 'cy', 'bad dee', 'eve']

/**
 * Runs the import `r` to its first end. The task rejects the rows that begin with "bad" until `repair()` is called. `afterMap` adds the
 * steps after the map, and gets the number of failed rows. The run then throws if rows have failed.
 */
export async function failedImport(
  { task, flow }: World,
  afterMap: (run: Run, failed: number) => Promise<unknown> = async () => {},
  options: Partial<WorkflowOptions> = {},
) {
  const calls: { readonly id: string; readonly row: string }[] = []
  let isRepaired = false
  const save = task<string, string>(({ id, payload: row }) => {
    calls.push({ id, row })
    if (row.startsWith('bad') && !isRepaired) throw new NonRetryableError(`no address for ${row.slice(4)}`)
    return row.toUpperCase()
  })
  const imports = flow<string[], unknown>(async (run, rows) => {
    const ends = await run.mapSettled('rows', save, rows)
    const failed = ends.filter(({ state }) => state !== 'done').length
    await afterMap(run, failed)
    if (failed > 0) throw new Error(`${failed} rows have failed`)
    return ends.map((end) => end.state === 'done' && end.result)
  }, options)
  await imports.start(ROWS, { id: 'r' })
  const end = await imports.outcome('r')
  const firstCalls = calls.splice(0)
  const repair = (): void => {
    isRepaired = true
  }
  return { imports, end, firstCalls, calls, repair }
}
