/** A run with two bounded maps: one of messages that fill several batches, and one of child runs. */
import type { Backend } from 'millrace'
import { Task, Workflow } from 'millrace/workflow'

export const MAILS = Array.from({ length: 24 }, (_, n) => `${n}`.padEnd(2_000))
export const LETTERS = ['a', 'b', 'c', 'd']
export const CONCURRENCY = 3

export function openMailing(backend: Backend) {
  const shared = { backend, leaseMs: 600_000, onWarning() {} }
  // Without outcomes the store takes an id again at once. So it would count an input that was sent twice.
  const send = new Task<string, string>('send', { ...shared, maxDeliveries: 1_000, retention: { maxOutcomes: 0 } })
  const letter = new Workflow<string, string>('letter', shared)
  const mailing = new Workflow<null, string[]>('mailing', shared)
  const work = () => [
    send.work(({ payload }) => payload.trim(), { concurrency: 8 }),
    letter.work((run, text) => run.step('send', send, text)),
    mailing.work(async (run) => [
      ...(await run.map('mails', send, MAILS, { concurrency: CONCURRENCY })),
      ...(await run.map('letters', letter, LETTERS, { concurrency: CONCURRENCY })),
    ]),
  ]
  return { send, mailing, work }
}
