/** The work on one message or one batch. The plan offers the deeds, and chance picks one. */
import { CancelledError, type Delivery, type Queue } from 'millrace'
import { type Actor, sleep } from './actor.ts'
import type { Deed } from './plan.ts'

export type Job = Delivery<string>
/** The deed is done to the first delivery. The others share its outcome. */
export type Handler = (first: Job, others?: readonly Job[]) => Promise<void>

export function handlerOf(actor: Actor, leaseMs: number, deeds: readonly Deed[], next: Queue<string>): Handler {
  const { note, random, plan } = actor

  /** Some handlers end when their signal aborts, and some go on. */
  async function spendTime(deed: Deed, aborted: Promise<void>): Promise<void> {
    if (deed === 'hang') await new Promise(() => {})
    if (deed === 'rush' || (deed !== 'wait' && random.chance(0.2))) return
    const worked = sleep(deed === 'wait' ? random.below(plan.waitMs) : random.span(plan.workMs))
    await (random.chance(0.7) ? Promise.race([worked, aborted]) : worked)
  }

  async function settle(job: Job, deed: Deed): Promise<void> {
    if (deed === 'ack' || deed === 'release') await job[deed]()
    if (deed === 'fail') await job.fail(new Error('failed on purpose'))
    if (deed === 'forward' && job.queue === 'jobs') await job.forward(next, job.payload)
  }

  return async (job, others = []) => {
    const [work, deed] = [actor.nextNumber(), random.pick(deeds)]
    note({ type: 'began', work, leaseMs, queue: job.queue, fences: [job, ...others].map(({ fence }) => fence), deed })
    const readSignal = () => note({ type: 'read-signal', work, isAborted: job.signal.aborted })
    const aborted = whenAborted(job.signal, ({ name }) => note({ type: 'aborted', work, reason: name }))
    readSignal()
    try {
      if (deed === 'extend') await job.extend(1 + random.span(5_000))
      await spendTime(deed, aborted)
      readSignal()
      if (random.chance(0.7)) job.signal.throwIfAborted()
      if (deed === 'throw') throw new Error('failed on purpose')
      note({ type: 'succeeded', work })
      await settle(job, deed)
    } catch (error) {
      const wasStopped = [job, ...others].every(({ signal }) => signal.reason instanceof CancelledError)
      note({ type: 'threw', work, wasStopped })
      throw error
    }
  }
}

function whenAborted(signal: AbortSignal, onAbort: (reason: Error) => void): Promise<void> {
  return new Promise((resolve) => {
    const listener = () => resolve(onAbort(signal.reason))
    if (signal.aborted) listener()
    else signal.addEventListener('abort', listener)
  })
}
