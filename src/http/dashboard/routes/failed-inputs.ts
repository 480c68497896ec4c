/**
 * The routes for the failed inputs of a step. A scan bounds each request.
 */
import {
  findFailures,
  groupFailedInputs,
  type InputErrors,
  readFailedInputs,
} from '../../../diagnosis/failed-inputs.ts'
import { onRecords } from '../../../diagnosis/open.ts'
import { Scan } from '../../../steering/scan.ts'
import type { StepFailures } from '../../../workflow/reading/failures.ts'
import { unknownRun } from '../../run-events.ts'
import type { FailedInputs } from '../answers.ts'
import type { RouteContext } from '../route.ts'
import { DEFAULT_ROWS } from './messages.ts'
import { readsOf } from './shared-reads.ts'
import { contentOf } from './show.ts'

/** The inputs of one page share these bytes for their values. */
const MAX_PAGE_BYTES = 1_048_576

interface OfStep {
  readonly id: string
  readonly step?: string
}

export function showInputErrors(context: RouteContext, query: OfStep): Promise<InputErrors> {
  return onStep(context, query, (failures, scan) =>
    groupFailedInputs(failures, { show: (reason) => scan.errorOf(reason), budget: scan }),
  )
}

export async function showFailedInputs(
  context: RouteContext,
  { from, error, limit = DEFAULT_ROWS, ...query }: OfStep & { from?: number; error?: string; limit?: number },
): Promise<FailedInputs> {
  const page = await onStep(context, query, (failures, scan) =>
    readFailedInputs(failures, { from, error, limit, show: (reason) => scan.errorOf(reason), budget: scan }),
  )
  const inputs = page.inputs.map(({ input, ...failed }) => {
    if (context.hidePayloads || input === undefined) return failed
    return { ...failed, input: contentOf(Buffer.from(JSON.stringify(input)), true, Math.floor(MAX_PAGE_BYTES / limit)) }
  })
  return { ...page, inputs }
}

function onStep<T>(
  context: RouteContext,
  { id, step }: OfStep,
  read: (failures: StepFailures | undefined, scan: Scan) => Promise<T>,
): Promise<T> {
  const { backend, name, signal, hidePayloads } = context
  return readsOf(context).admit(() =>
    onRecords(backend, name, async (records) => {
      const found = await findFailures(records, id, step)
      if (!found) throw unknownRun(name)
      return read(found.failures, new Scan(records.queue, signal, hidePayloads))
    }),
  )
}
