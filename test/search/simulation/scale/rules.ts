/** What a large service may expect of `runWorker`. Each rule returns its complaints. */
import { quantile } from '../../workload/quantile.ts'
import { workerName } from '../fleet/fleet.ts'
import { DAY, MINUTE, SECOND } from '../units.ts'
import type { Ledger, Message } from './ledger.ts'
import { capacityOf, type Figures, type Load, type Trouble } from './load.ts'

const MAX_WAIT_MS = 2 * SECOND
const AFTER_DEPLOY_MS = 2 * MINUTE
/** The store and the ledger grow with each message, and the compiler needs memory too. All simulated workers share one heap. */
const HEAP_GROWTH_MB = { base: 10, perMessage: 0.004, perWorker: 0.1 }

/** The plays of one load. */
export interface Plays {
  readonly main: Ledger
  /** With `work` or `run` in place of `runWorker`. */
  readonly plain: Ledger | undefined
  readonly tenfold: Ledger | undefined
  readonly withoutBrokenWorker: Ledger | undefined
  /** The findings of the main play, while a worker was broken. */
  readonly findings: readonly string[]
}

export const RULES: Record<string, (plays: Plays, load: Load) => string[]> = {
  'no worker crashes': ({ main, plain, tenfold }) => [main, plain, tenfold].flatMap((play) => play?.crashes[0] ?? []),

  'no worker churns the store': ({ main, tenfold }, { ms }) =>
    [main, tenfold].flatMap((play) => (play && play.endMs < ms ? `a play was ended after ${seconds(play.endMs)}` : [])),

  '99 % of the healthy messages wait under 2 s': ({ main }, { deploys = [] }) => {
    const all = undisturbed(main).filter(({ trouble }) => !trouble)
    const groups = {
      'in all': all,
      'in the last period': all.filter(({ sentMs }) => sentMs > (main.periods.at(-2)?.endMs ?? Infinity)),
      'after a deploy': all.filter(({ sentMs }) => deploys.some((atMs) => isIn(sentMs, atMs, atMs + AFTER_DEPLOY_MS))),
    }
    return Object.entries(groups).flatMap(([when, messages]) => {
      const late = messages.filter((each) => ageOf(each, main) >= MAX_WAIT_MS)
      if (late.length <= Math.ceil(messages.length / 100)) return []
      return `${when}, of ${messages.length}: ${listed(late, main)}`
    })
  },

  // Until a key counts as gone, each of its messages gets a call.
  'in the long run, ten times the backlog costs at most twice as much': ({ main, tenfold }) =>
    (['failed', 'writes'] as const).flatMap((cost) => {
      const [once, tenTimes] = [main, tenfold ?? main].map(({ periods }) =>
        periods.slice(1).reduce((sum, period) => sum + period[cost], 0),
      )
      return tenTimes > 2 * once ? `${cost} grew from ${once} to ${tenTimes}` : []
    }),

  'a message gets at most 100 calls that may have had an effect': ({ main }) =>
    mostEffectsIn(main) > 100 ? [`one got ${mostEffectsIn(main)}`] : [],

  'a broken worker leaves the fleet 0.9 of its rate': ({ main, withoutBrokenWorker }, { troubles }) => {
    const fromMs = troubles.find(({ of }) => of === 'worker')?.fromMs ?? 0
    const [done, alone] = [main, withoutBrokenWorker ?? main].map(
      ({ healthy }) => healthy.filter(({ doneMs = 0 }) => doneMs > fromMs).length,
    )
    return done < 0.9 * alone ? [`the fleet finished ${done}, and the others alone ${alone}`] : []
  },

  'a finding names the broken worker': ({ withoutBrokenWorker, findings }) =>
    withoutBrokenWorker && !findings.some((text) => text.includes(workerName(0)))
      ? [`the last finding was: ${findings.at(-1)}`]
      : [],

  'no message is lost': ({ main }, { ttlMs = Infinity }) =>
    listed(
      main.messages.filter((each) => !(each.doneMs || each.deadMs || each.isQueued) && ageOf(each, main) < ttlMs),
      main,
    ),

  'no good message dies': ({ main }, { maxMs = DAY, ttlMs = Infinity }) => {
    // The dead letter follows the last call, which is due a second before the `ttlMs` ends.
    const mayDie = ({ trouble, sentMs, deadMs = 0 }: Message) =>
      trouble?.of === 'messages' ||
      deadMs + SECOND >= sentMs + ttlMs ||
      (trouble && deadMs >= (trouble.fromMs ?? 0) + maxMs)
    return listed(
      main.messages.filter((each) => each.deadMs && !mayDie(each)),
      main,
    )
  },

  'poison dies as fast as under work': ({ main, plain }) => {
    const [ms, plainMs] = [main, plain ?? main].map((play) => {
      const poison = undisturbed(play).filter(({ trouble }) => trouble?.how === 400)
      return quantile(
        poison.map((each) => ageOf(each, play)),
        0.5,
      )
    })
    // The delay of each retry is random.
    return ms > plainMs + 10 * SECOND ? [`the median is ${seconds(ms)}, and ${seconds(plainMs)} under work`] : []
  },

  'after an outage for all, the backlog flows within a minute': ({ main }, { troubles }) =>
    troubles
      .filter(({ of }) => of === 'all')
      .flatMap((outage) => {
        const backlog = backlogAfter(outage, main).filter(({ trouble, effects }) => !trouble && !effects.some(Boolean))
        return listed(unfinishedAt(caughtUpMs(outage, main), backlog, main), main)
      }),

  'after a trouble, no message waits as long again': ({ main }, { troubles, bears, backlog }) =>
    (bears || backlog ? [] : troubles).flatMap((trouble) => {
      const { fromMs = 0, untilMs = Infinity } = trouble
      const hit = backlogAfter(trouble, main).filter((each) => !each.trouble || each.trouble === trouble)
      return listed(unfinishedAt(caughtUpMs(trouble, main) + untilMs - fromMs, hit, main), main)
    }),

  'no call comes long after ttlMs': ({ main }, { ttlMs = Infinity }) =>
    listed(
      main.messages.filter(({ sentMs, lastCallMs = 0 }) => lastCallMs > sentMs + ttlMs + MINUTE),
      main,
    ),

  // A `RetryAfter` is no outage, so it has no such bound.
  'no message waits long after maxMs': ({ main }, { maxMs = DAY }) =>
    listed(
      main.messages.filter((each) => each.trouble?.how !== 429 && ageOf(each, main) > 1.5 * maxMs),
      main,
    ),

  'the heap grows only with the messages': ({ main: { periods, messages } }, { workers, deploys = [], kills = [] }) => {
    const grownMb = Number(periods.at(-1)?.heapMb) - periods[0]?.heapMb
    const { base, perMessage, perWorker } = HEAP_GROWTH_MB
    const allowedMb = base + perMessage * messages.length + perWorker * workers * (deploys.length + kills.length)
    return grownMb > allowedMb ? [`it grew by ${Math.round(grownMb)} MB`] : []
  },

  'the last period keeps the bounds of its load': ({ main }, { atMost = {} }) =>
    Object.entries(atMost).flatMap(([name, bound]) =>
      Number(main.periods.at(-1)?.[name as keyof Figures]) > bound ? `${name} is over ${bound}` : [],
    ),
}

export function mostEffectsIn({ messages }: Ledger): number {
  return messages.reduce((most, { effects }) => Math.max(most, ...effects), 0)
}

/** The messages that have no excuse for a wait, such as a healthy backlog, an outage for all, or the kill of their worker. */
function undisturbed(play: Ledger): Message[] {
  const { backlog, warmUpMs = 0, kills = [], troubles } = play.load
  const general = troubles.filter(({ of }) => of === 'all' || of === 'worker')
  const excuses = [
    [0, backlog ? Infinity : warmUpMs],
    ...kills.map((atMs) => [atMs, atMs + SECOND]),
    ...general.map((trouble) => [trouble.fromMs ?? 0, caughtUpMs(trouble, play)]),
  ]
  return play.messages.filter(({ sentMs }) => !excuses.some(([from, until]) => isIn(sentMs, from - MAX_WAIT_MS, until)))
}

function backlogAfter({ untilMs = Infinity }: Trouble, { messages }: Ledger): Message[] {
  return messages.filter(({ sentMs, doneMs = Infinity }) => isIn(untilMs, sentMs, doneMs))
}

/** The workers get a minute, and then the time that the backlog takes at half their capacity. A fragile service takes longer. */
function caughtUpMs(trouble: Trouble, play: Ledger): number {
  if (trouble.untilMs === undefined || play.load.bears) return Infinity
  return trouble.untilMs + MINUTE + (2 * SECOND * backlogAfter(trouble, play).length) / capacityOf(play.load)
}

function unfinishedAt(atMs: number, messages: readonly Message[], { endMs }: Ledger): Message[] {
  return messages.filter(({ doneMs = 0, isQueued }) => (doneMs || (isQueued ? endMs : 0)) > atMs)
}

function ageOf({ sentMs, doneMs, deadMs }: Message, { endMs }: Ledger): number {
  return (doneMs ?? deadMs ?? endMs) - sentMs
}

/** One complaint about all these messages, or none. */
function listed(messages: readonly Message[], play: Ledger): string[] {
  if (messages.length === 0) return []
  const worst = messages.reduce((one, other) => (ageOf(other, play) > ageOf(one, play) ? other : one))
  const { id, key, sentMs, failedCalls } = worst
  const life = `sent at ${seconds(sentMs)}, ${seconds(ageOf(worst, play))} old, ${failedCalls} failed calls`
  return [`${messages.length} messages, such as ${id} of ${key} (${life})`]
}

function isIn(ms: number, fromMs: number, untilMs: number): boolean {
  return ms >= fromMs && ms < untilMs
}

function seconds(ms: number): string {
  return `${Math.round(ms / SECOND)} s`
}
