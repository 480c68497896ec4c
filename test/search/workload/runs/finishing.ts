/** The end of all runs, once the faults are over. */
import type { RunEvent, RunSummary } from 'millrace/workflow'
import { Records } from '../../../../src/workflow/records.ts'
import { type Actor, type ScriptedFlow, sleep } from '../actor.ts'

/** Retries each failed run until it can get no further. Then notes its end and its stream, and at last what outlasts `keepMs`. */
export async function finishRuns(actor: Actor, flow: ScriptedFlow, pollMs: number): Promise<void> {
  // One listing may miss a run that changes its state meanwhile.
  while ((await retryAll(flow)) || (await retryAll(flow))) await sleep(pollMs)
  for await (const { id } of flow.list()) {
    const end = await flow.outcome(id)
    const events: RunEvent[] = []
    for await (const event of flow.watch(id)) events.push(event)
    actor.note({ type: 'run-ended', id, end, events })
  }
  actor.note({ type: 'runs-forgotten', leftIds: await forgetAll(actor, flow, pollMs) })
}

/** Fulfils with whether any run goes on. */
async function retryAll(flow: ScriptedFlow): Promise<boolean> {
  const goesOn = async ({ id, end, parent }: RunSummary) =>
    !end || (end.state !== 'done' && !parent && (await flow.retry(id)) === 'retrying')
  const answers: boolean[] = []
  for await (const run of flow.list()) answers.push(await goesOn(run))
  return answers.includes(true)
}

/** Ends the delay of each message that causes an activation. Only those have a key. Fulfils with the ids that are left then. */
async function forgetAll({ backend }: Actor, { name }: ScriptedFlow, pollMs: number): Promise<string[]> {
  const { queue } = new Records(`@workflow/${name}`, { backend }, 'options')
  for (;;) {
    const { items } = await queue.request((driver) => driver.list('delayed', { limit: 1_000 }))
    const { ready, claimed, delayed } = await queue.request((driver) => driver.stats())
    const forRuns = items.filter(({ key }) => key !== undefined)
    if (ready + claimed + forRuns.length === 0 && items.length === Math.min(delayed, 1_000))
      return items.map(({ id }) => id)
    await Promise.all(forRuns.map(({ id }) => queue.request(async (driver, token) => driver.retry?.(id, token))))
    await sleep(pollMs)
  }
}
