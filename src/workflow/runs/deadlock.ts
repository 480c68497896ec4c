/**
 * Detects a deadlock over concurrency slots: a run holds a slot while it waits, directly or indirectly, for a queued
 * run that needs that slot. `lending.ts` then makes the holder give up its slot.
 *
 * A run waits for its children, and a queued run waits for the runs that hold the slots it needs. The search follows
 * both kinds of edge, across all workflows.
 */
import { json } from '../../contract/codecs/codec.ts'
import type { WholeDriver } from '../../contract/driver/whole-driver.ts'
import type { Activation } from '../activation/activation.ts'
import { oldestOpen } from '../steps/checks.ts'
import { Ids, type Read, type RunRecord } from '../stored/record.ts'
import { turnsQueueOf } from '../turns.ts'

/**
 * How many of the runs that hold concurrency slots the deadlock search follows. In a deadlock all of them are waiting,
 * so a sample is enough to find the cycle.
 */
const PLACES_SEARCHED = 25

export interface FoundRun {
  readonly id: string
  readonly record: RunRecord
  /**
   * The found run is not a descendant of the run that searches for a deadlock. Instead, a descendant needs the
   * concurrency slot of some other run, and the search has reached the found run through that other run.
   */
  readonly isInCircle?: boolean
}

/**
 * Returns the concurrency limit that keeps a run queued. Returns `undefined` if the run is not queued, or if freeing a
 * slot would not help it, as with a rate limit.
 */
async function limitOf(
  activation: Activation,
  queue: string,
  { turn }: RunRecord,
): Promise<'perKey' | 'maxClaimed' | undefined> {
  const ticket = turn?.hasPlace ? undefined : turn?.ticket
  if (ticket === undefined) return undefined
  const found = await call(activation, turnsQueueOf(queue), (driver) => driver.explain(ticket))
  return found.state === 'limited' && (found.limit === 'perKey' || found.limit === 'maxClaimed')
    ? found.limit
    : undefined
}

/**
 * Whether the run that is being processed holds a concurrency slot that `other`, a run of the same workflow, is waiting
 * for.
 */
export async function holdsBack(activation: Activation, other: RunRecord): Promise<boolean> {
  const limit = await limitOf(activation, activation.host.records.name, other)
  return limit === 'maxClaimed' || (limit === 'perKey' && other.key === activation.record.key)
}

export function findHeldRun(activation: Activation): Promise<FoundRun | undefined> {
  const own = activation.host.records.name
  const searched = new Set([JSON.stringify([own, activation.run])])
  const readIn =
    (queue: string): Read =>
    async (ids) =>
      (await call(activation, queue, (driver) => driver.read(ids))).map((bytes) => bytes && json<never>().decode(bytes))

  const searchRun = async (queue: string, id: string): Promise<FoundRun | undefined> => {
    if (searched.size === searched.add(JSON.stringify([queue, id])).size) return undefined
    const [record] = await readIn(queue)<RunRecord>([id])
    if (!record || record.end) return undefined
    if (queue === own && (await holdsBack(activation, record))) return { id, record }
    return (await searchChildren(queue, id, record)) ?? searchHolders(queue, record)
  }
  const searchChildren = async (queue: string, id: string, parent: RunRecord): Promise<FoundRun | undefined> => {
    const reader = { ids: new Ids(queue, id, parent), read: readIn(queue) }
    for (const step of parent.steps.filter(({ kind }) => kind === 'workflow')) {
      const child = await oldestOpen(reader, step)
      const found = child === undefined ? undefined : await searchRun(step.queue, child)
      if (found) return found
    }
    return undefined
  }
  const searchHolders = async (queue: string, queued: RunRecord): Promise<FoundRun | undefined> => {
    for (const holder of await holdersOf(activation, queue, queued)) {
      const found = await searchRun(queue, holder)
      if (found) return { ...found, isInCircle: true }
    }
    return undefined
  }
  return searchChildren(own, activation.run, activation.record)
}

/** Resolves to the ids of some runs that hold the concurrency slots which `queued` is waiting for. */
async function holdersOf(activation: Activation, queue: string, queued: RunRecord): Promise<string[]> {
  const limit = await limitOf(activation, queue, queued)
  if (!limit) return []
  const onTickets = <R>(verb: (driver: WholeDriver) => Promise<R>) => call(activation, turnsQueueOf(queue), verb)
  const { items } = await onTickets((driver) => driver.list('claimed', { limit: PLACES_SEARCHED }))
  const tickets = items.filter(({ key }) => limit === 'maxClaimed' || key === queued.key).map(({ bytes }) => bytes)
  // The listing of claims cannot filter by key, so it may miss the runs that hold this key's concurrency slots. But
  // `inspect` names one of them in `blockedBy`.
  const waiting = await onTickets((driver) => driver.inspect(queued.turn?.ticket as string))
  const blocker = waiting?.state === 'ready' ? waiting.blockedBy : undefined
  const named = blocker === undefined ? [] : await onTickets((driver) => driver.read([blocker]))
  return [...tickets, ...named].flatMap((bytes) => (bytes ? json<string>().decode(bytes) : []))
}

function call<R>({ host, context }: Activation, queue: string, verb: (driver: WholeDriver) => Promise<R>): Promise<R> {
  return host.queueNamed(queue).request(verb, { signal: context.signal })
}
