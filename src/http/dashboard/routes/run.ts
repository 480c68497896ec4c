/**
 * Shows one run: its status and advice, and the facts that only its record has: its input, and how its steps began and ended.
 */
import { describeValue } from '../../../contract/errors.js'
import { WORKFLOW } from '../../../contract/names.js'
import { firstLine } from '../../../diagnosis/errors.js'
import { adviseOnRun } from '../../../diagnosis/run-advice.js'
import { Records } from '../../../workflow/records.js'
import { Ids, type RunRecord } from '../../../workflow/runs/record.js'
import { isOver, type Step } from '../../../workflow/steps/step.js'
import { Refusal } from '../../errors.js'
import type { RunDetail, StepEnd } from '../answers.js'
import type { RouteContext } from '../route.js'
import { withoutResult } from './runs.js'
import { readsOf } from './shared-reads.js'
import { contentOf } from './show.js'

const MAX_INPUT_BYTES = 65_536

export function describeRun(context: RouteContext, { id }: { id: string }): Promise<RunDetail> {
  const { backend, name, hidePayloads } = context
  return readsOf(context).share(context, ['run', id], async () => {
    const { status, advice, waits } = await adviseOnRun(backend, name, id, { hidesPayloads: hidePayloads })
    if (!status) throw new Refusal('NOT_FOUND', `workflow ${describeValue(name)} has no such run`)
    return {
      status: hidePayloads ? withoutResult(status) : status,
      advice,
      waits: waits.map(({ step, advice }) => ({ step, advice })),
      ...(await readRecord(context, id)),
    }
  })
}

async function readRecord(context: RouteContext, id: string): Promise<Pick<RunDetail, 'ends' | 'alongside' | 'input'>> {
  const records = new Records(WORKFLOW + context.name, { backend: context.backend }, 'workflow')
  try {
    const [record] = await records.read<RunRecord>([id])
    const steps = record?.steps ?? []
    const alongside = steps.filter(({ isAlongside }) => isAlongside).map(({ name }) => name)
    const ends = steps.filter(isOver).flatMap((step) => {
      const end = endOf(step)
      return end ? [{ step: step.name, ...end }] : []
    })
    if (!record || record.end || context.hidePayloads) return { ends, alongside }
    const [input] = record.isInputApart ? await records.read([new Ids(records.name, id, record).input]) : [record.input]
    if (input === undefined) return { ends, alongside }
    return { ends, alongside, input: contentOf(Buffer.from(JSON.stringify(input)), true, MAX_INPUT_BYTES) }
  } finally {
    await records.queue.close()
  }
}

/** `undefined` if only the step's reports know its end. They may have megabytes, and go when the run ends. */
function endOf(step: Step): Omit<StepEnd, 'step'> | undefined {
  const { kind, end, failedAt, stopped, stopsAtFailure, sent, total } = step
  if (end) return 'reason' in end ? { state: end.state, reason: firstLine(end.reason) } : { state: end.state }
  if (failedAt !== undefined) return { state: 'failed', reason: `input ${failedAt} has failed` }
  if (stopped !== undefined) return { state: 'cancelled' }
  return sent === total && (stopsAtFailure || kind === 'wait') ? { state: 'done' } : undefined
}
