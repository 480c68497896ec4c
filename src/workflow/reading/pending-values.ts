/**
 * Finds the `run.waitFor` and `run.receive` steps whose value has already been sent or posted, but has not been
 * processed by a worker yet. `status.ts` shows those steps with `isValuePending`, and `hold-ups.ts` uses this to avoid
 * reporting that such a run still needs its value.
 */
import type { Records } from '../records.ts'
import type { SentValue } from '../steps/waits.ts'
import { postedId, sentIds, valueIdOfStep } from '../stored/record.ts'
import { type Step, valueNamesOf } from '../stored/step.ts'

/**
 * How many ready messages are searched for posted values. A posted value may have any id, so only a listing can find
 * it.
 */
const READY_SAMPLE = 100

/** Resolves to the steps in `open` whose value is already stored. */
export async function withPendingValue(
  records: Records,
  open: readonly { readonly id: string; readonly step: Step }[],
): Promise<Set<Step>> {
  const waits = open.filter(({ step }) => step.kind === 'wait' || step.kind === 'receive')
  const ids = waits.map(({ id, step }) =>
    step.kind === 'wait' ? sentIds(id, step.name) : [postedId(id, step.valueName ?? '', valueIdOfStep(step))],
  )
  const stored = await records.read<SentValue>(ids.flat())
  const values = ids.map(({ length }) => stored.splice(0, length))
  const { items = [] } = waits.some(({ step }) => step.kind === 'receive')
    ? await records.queue.request((driver) => driver.list('ready', { limit: READY_SAMPLE, withoutPayloads: true }))
    : {}
  const isPosted = (id: string, name: string): boolean =>
    items.some((item) => item.id.startsWith(postedId(id, name, '')))
  const pending = waits.filter(({ id, step }, at) =>
    step.kind === 'wait'
      ? values[at]?.some((value) => value?.name === step.name)
      : values[at]?.[0] !== undefined || valueNamesOf(step).some((name) => isPosted(id, name)),
  )
  return new Set(pending.map(({ step }) => step))
}
