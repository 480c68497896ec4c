/**
 * Copies all queues of a stopped service to another store. Topics, schedules and runs are queues and messages too.
 *
 *   check ──▶ copy ──▶ compare
 *
 * A copy keeps no state of its own. A second start checks that the target has only messages of the source, and the import skips
 * those. So a kill at any instant does no harm.
 *
 *   side.ts       one queue in one store
 *   settings.ts   copies the settings and the pauses
 *   comparing.ts  compares the messages of both sides
 */
import type { Backend, ExportedMessage, ExportedQueue } from '../contract/driver.js'
import { ATTEMPTS, TURNS, topicOf, WORKFLOW } from '../contract/names.js'
import { shellWord } from '../contract/safe-text.js'
import { Comparison, type Difference, withoutPromoted } from './comparing.js'
import { copySettings, haveSamePauses, haveSameSettings, keepingDeadLetters } from './settings.js'
import { Side } from './side.js'

export interface CopyProgress {
  readonly phase: 'checked' | 'copied' | 'compared'
  /** Messages of all queues. The comparison reads each on both sides. */
  readonly done: number
  readonly total: number
}

export interface CopyReport {
  readonly queues: readonly ({ readonly name: string } & ExportedQueue['counts'])[]
  /** The names of the queues that had something which a copy does not take. */
  readonly leftBehind: Readonly<Record<'ephemeral' | 'outcomes' | 'history' | 'rates', readonly string[]>>
}

/** The queues of a store as they were at the start, by their names. A topic stands before its groups. */
type Queues = ReadonlyMap<string, ExportedQueue>
type OnPage = (messages: number) => void

/** A claim of a workflow's ticket with a longer lease is the place of a run, which no process holds: see `workflow/turns.ts`. */
const PLACE_MS = 365 * 86_400_000
const USE_EMPTY_TARGET = 'Copy to an empty store'
const START_AGAIN = 'Stop all processes of both stores, and copy to an empty store'

/** Rejects before the first write if the source is in use, or the target has other messages. Never changes the source. */
export async function copyStore(
  source: Backend,
  target: Backend,
  onProgress: (progress: CopyProgress) => void,
): Promise<CopyReport> {
  /** Runs `work` for one queue after the other. */
  async function runPhase(
    phase: CopyProgress['phase'],
    queues: Queues,
    work: (from: Side, to: Side, queue: ExportedQueue, onPage: OnPage) => Promise<void>,
  ): Promise<void> {
    const total = [...queues.values()].reduce((sum, queue) => sum + lengthOf(queue), 0)
    let done = 0
    const onPage = (messages: number): void => {
      done += messages
      onProgress({ phase, done: Math.min(Math.floor(done), total), total })
    }
    for (const [name, queue] of queues)
      await onSide(source, name, (from) => onSide(target, name, (to) => work(from, to, queue, onPage)))
  }

  // These drivers keep both stores connected, and refuse a backend that cannot copy.
  return onSide(source, '', () =>
    onSide(target, '', async () => {
      const all = await readQueues(source)
      if (all.size === 0) throw new Error('the source has no queues. Check its URL')
      for (const [name, queue] of all) await onSide(source, name, (from) => checkSource(from, queue))
      const queues = new Map([...all].filter(([, { settings }]) => !settings.ephemeral))
      await runPhase('checked', await readQueues(target), checkTarget)
      // The settings come first. Otherwise the store would have to put all messages into a new order.
      for (const [name, queue] of queues)
        await onSide(target, name, (to) => copySettings(to, keepingDeadLetters(queue)))
      await runPhase('copied', queues, copyMessages)
      await runPhase('compared', queues, compareQueue)
      const late = [...(await readQueues(source)).keys()].find((name) => !all.has(name))
      if (late) throw new Error(`the source has got the queue ${shellWord(late)} during the copy. ${START_AGAIN}`)
      return reportOf(all, queues)
    }),
  )
}

async function onSide<T>(backend: Backend, name: string, work: (side: Side) => Promise<T>): Promise<T> {
  const side = new Side(backend, name)
  try {
    return await work(side)
  } finally {
    await side.close()
  }
}

async function readQueues(backend: Backend): Promise<Queues> {
  const names = (await backend.queues()).flatMap((name) => [topicOf(name) ?? name, name])
  const queues = new Map<string, ExportedQueue>()
  for (const name of new Set(names)) queues.set(name, await onSide(backend, name, (side) => side.read()))
  return queues
}

async function checkSource(from: Side, { now, hasInbox }: ExportedQueue): Promise<void> {
  const queue = `the queue ${shellWord(from.name)} of the source`
  const refuseLive = (work: string, leases: readonly ExportedMessage[]): void => {
    const leftMs = Math.max(...leases.map(({ dueAt = 0 }) => dueAt - now))
    const advice = `Stop its workers. If they were killed, wait ${Math.ceil(leftMs / 1_000)} s for the end of the lease`
    if (leftMs > 0) throw new Error(`${queue} has ${work}. ${advice}`)
  }
  const isFar = ({ dueAt = 0 }: ExportedMessage): boolean => dueAt - now >= PLACE_MS
  for await (const claims of from.pages(['claimed']))
    refuseLive('a live claim', from.name.startsWith(TURNS) ? claims.filter((claim) => !isFar(claim)) : claims)
  for await (const delayed of from.pages(from.name.startsWith(WORKFLOW) ? ['delayed'] : [])) {
    const leases = delayed.filter(({ id }) => id.startsWith(ATTEMPTS))
    refuseLive('a step at work', leases)
    // The histories of all runs follow.
    if (delayed.some(isFar)) break
  }
  if (!hasInbox) return
  const advice = 'Run `npx millrace status` on the source once, which does that. Then copy again'
  throw new Error(`${queue} has not yet taken over what callers have committed in their transactions. ${advice}`)
}

/** Accepts what an earlier start of this copy has stored. */
async function checkTarget(from: Side, to: Side, present: ExportedQueue, onPage: OnPage): Promise<void> {
  const queue = `the queue ${shellWord(to.name)} of the target`
  // A second copy would bring back the messages that workers have handled since the first.
  if (present.handled > 0) throw new Error(`workers have handled messages in ${queue}. ${USE_EMPTY_TARGET}`)
  if (present.hasInbox) throw new Error(`${queue} has other messages. ${USE_EMPTY_TARGET}`)
  if (present.settings.ephemeral) throw new Error(`${queue} is ephemeral. ${USE_EMPTY_TARGET}`)
  const { difference } = await (await comparisonOf(from, to, onPage)).survey(to, from)
  if (difference) throw new Error(`${queue} has other messages: ${describe(difference, 'source')}. ${USE_EMPTY_TARGET}`)
}

async function copyMessages(from: Side, to: Side, { fence }: ExportedQueue, onPage: OnPage): Promise<void> {
  await to.call((driver) => driver.importMessages({ messages: [], fence }))
  let previous: ExportedMessage | undefined
  for await (const page of from.pages()) {
    const messages = await withoutPromoted(page, to)
    const previousId = previous?.state === page[0]?.state ? previous?.id : undefined
    await to.call((driver) => driver.importMessages({ messages, previousId, fence }))
    previous = page.at(-1)
    onPage(page.length)
  }
}

async function compareQueue(from: Side, to: Side, before: ExportedQueue, onPage: OnPage): Promise<void> {
  const fail = (problem: string): never => {
    throw new Error(`the queue ${shellWord(from.name)} differs after the copy: ${problem}. ${START_AGAIN}`)
  }
  const comparison = await comparisonOf(from, to, (messages) => onPage(messages / 2))
  const there = await comparison.survey(from, to)
  if (there.difference) fail(describe(there.difference, 'target'))
  const back = await comparison.survey(to, from)
  if (back.difference) fail(describe(back.difference, 'source'))
  if (there.order !== back.order) fail('its messages have another order')
  await copySettings(to, before)
  const [source, target] = await Promise.all([from.read(), to.read()])
  if (source.fence !== before.fence || source.hasInbox) fail('a process has used the source meanwhile')
  if (!haveSameSettings(source, target)) fail('it has other settings')
  if (!haveSamePauses(source, target)) fail('it has other pauses')
}

async function comparisonOf(from: Side, to: Side, onPage: OnPage): Promise<Comparison> {
  const [source, target] = await Promise.all([from.read(), to.read()])
  return new Comparison(Math.max(source.now, target.now), source.settings.retention?.deadMs, onPage)
}

function describe({ id, field }: Difference, otherSide: 'source' | 'target'): string {
  return field ? `message ${shellWord(id)} differs in ${field}` : `the ${otherSide} lacks message ${shellWord(id)}`
}

function lengthOf({ counts }: ExportedQueue): number {
  return counts.claimed + counts.delayed + counts.ready + counts.dead
}

function reportOf(all: Queues, copied: Queues): CopyReport {
  const namesOf = (has: (queue: ExportedQueue) => unknown): string[] =>
    [...copied].filter(([, queue]) => has(queue)).map(([name]) => name)
  return {
    queues: [...copied].filter(([name]) => topicOf(name) !== name).map(([name, { counts }]) => ({ name, ...counts })),
    leftBehind: {
      ephemeral: [...all.keys()].filter((name) => !copied.has(name)),
      outcomes: namesOf(({ handled, settings }) => handled > 0 && settings.retention?.maxOutcomes !== 0),
      history: namesOf(({ settings }) => settings.history),
      rates: namesOf(({ settings }) => settings.rate),
    },
  }
}
