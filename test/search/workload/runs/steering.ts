/** The calls of a producer to one run. */
import type { RunEvent } from 'millrace/workflow'
import { type Actor, type ScriptedFlow, sleep } from '../actor.ts'

/** Starts a run, and steers it with pauses of up to `pauseMs`. Fulfils when all calls have ended. */
export async function steerRun(actor: Actor, flow: ScriptedFlow, pauseMs: number): Promise<void> {
  const random = actor.random.split()
  const id = `${actor.name}-${actor.nextNumber()}`
  const acts = Array.from({ length: 1 + random.below(3) }, () => random.pick(actor.plan.acts))
  if (random.chance(0.3)) acts.unshift('undo')
  if (random.chance(0.3)) acts.push('receive')
  const stop = random.chance(0.3) ? random.pick(['cancel', 'timeout']) : undefined
  const pause = () => sleep(random.below(pauseMs))

  async function post(): Promise<void> {
    for (let value = 1; value <= 4; value++) {
      const postOnce = () => flow.post(id, 'value', value, { id: `${value}` })
      if ((await postOnce()) === 'sent') actor.note({ type: 'posted', run: id, value })
      // A restart frees the ids of the values that the run has taken.
      if (!acts.includes('restart') && random.chance(0.3)) await postOnce()
      await sleep(random.span(pauseMs))
    }
  }

  async function retry(): Promise<void> {
    for (let left = 3; left > 0; left--) {
      await pause()
      await flow.retry(id)
      if (acts.includes('approval'))
        await Promise.all(['yes', 'no'].map((vote) => flow.send(id, 'approval', vote).catch(actor.onCallError)))
    }
  }

  async function watch(signal: AbortSignal): Promise<void> {
    const events: RunEvent[] = []
    try {
      for await (const event of flow.watch(id, { signal })) events.push(event)
    } finally {
      actor.note({ type: 'watched', run: id, events })
    }
  }

  await flow.start({ acts, trail: [] }, { id, ...(stop === 'timeout' && { timeoutMs: 1 + random.below(3 * pauseMs) }) })
  actor.note({ type: 'run-started', id, acts, mayBeCancelled: stop !== undefined })
  const leaving = new AbortController()
  const calls = [
    acts.includes('receive') && post(),
    stop === 'cancel' && pause().then(() => flow.cancel(id)),
    random.chance(0.3) && watch(leaving.signal),
    random.chance(0.3) && flow.outcome(id, { signal: leaving.signal }),
    retry().finally(() => leaving.abort()),
  ]
  await Promise.all(calls.map((call) => Promise.resolve(call).catch(actor.onCallError)))
}
