/** Calls around starts with `ifExists: 'again'`, on one id of a second workflow. Each call must count for the start before it. */
import type { Run, Workflow } from 'millrace/workflow'
import type { Random } from '../../../support/random.ts'
import { sleep } from '../../workload/actor.ts'
import type { Entry, Journal } from './journal.ts'

const ID = 'reminder'
/** Longer than all calls together. So each cancel comes before the reminder of its run. */
const REMIND_MS = 10_000

export interface Call {
  readonly verb: 'start' | 'post' | 'cancel'
  /** The pause before the call. */
  readonly ms?: number
}

export interface Reminder {
  /** The position of its start among the calls. */
  readonly call: number
  readonly isLast: boolean
}

export function drawCalls(random: Random): Call[] {
  const verbs = Array.from({ length: 3 + random.below(6) }, () => random.pick(['start', 'post', 'cancel'] as const))
  return (['start', ...verbs] as const).map((verb) => ({ verb, ms: random.pick([0, 0, 0, 30, 300]) }))
}

/** The last run takes all values. Each other one takes one value, and then stays open for a while. */
export async function remind(journal: Journal, run: Run, { call, isLast }: Reminder): Promise<void> {
  do {
    const value = await run.receive<number>('note', { timeoutMs: REMIND_MS })
    if (value === undefined) return run.do('remind', () => journal.note({ type: 'reminded', call }))
    journal.note({ type: 'noted', call, value })
  } while (isLast)
  await run.sleep('stay open', 500)
}

export async function makeCalls(journal: Journal, workflow: Workflow<Reminder>, calls: readonly Call[]): Promise<void> {
  const last = calls.findLastIndex(({ verb }) => verb === 'start')
  for (const [call, { verb, ms }] of calls.entries()) {
    if (ms) await sleep(ms)
    const start = () => workflow.start({ call, isLast: call === last }, { id: ID, ifExists: 'again' })
    const other = () => (verb === 'post' ? workflow.post(ID, 'note', call) : workflow.cancel(ID))
    journal.note({ type: 'steered', call, verb, answer: verb === 'start' ? (await start()).status : await other() })
  }
  for (let ms = 100; (await workflow.outcome(ID, { timeoutMs: 0 })).state === 'pending'; ms *= 2) await sleep(ms)
}

export function* misdirectedCalls(journal: Journal): Generator<string> {
  const calls = journal.all('steered')
  const nextAfter = (call: number, verb: Call['verb']): Entry<'steered'> | undefined =>
    calls.find((each) => each.call > call && each.verb === verb)
  for (const { call } of journal.all('reminded'))
    if (nextAfter(call, 'cancel')) yield `the run of call ${call} has outlived its cancel`
  for (const { call, value } of journal.all('noted'))
    if (Number(nextAfter(value, 'cancel')?.call) < call) yield `the run of call ${call} got the value of call ${value}`
  for (const { call, answer } of calls.filter(({ verb }) => verb === 'post')) {
    const isOwed = answer === 'sent' && !nextAfter(call, 'start') && !nextAfter(call, 'cancel')
    const hasLiveRun = calls.findLast((each) => each.call < call && each.verb !== 'post')?.verb === 'start'
    if (isOwed && hasLiveRun && !journal.all('noted').some(({ value }) => value === call))
      yield `no run got the value of call ${call}`
  }
}
