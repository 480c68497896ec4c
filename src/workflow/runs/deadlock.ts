/**
 * Finds out whether a run waits, through runs of other workflows, for a place in its own workflow.
 *
 * A run waits for its children, and a queued run waits for the runs that have the places of its workflow. The search follows both.
 */
import { json } from '../../contract/codec.js'
import type { QueueDriver } from '../../contract/driver.js'
import type { Activation } from '../activation/activation.js'
import { oldestOpen } from '../steps/checks.js'
import { Ids, type Read, type RunRecord } from '../stored/record.js'
import { turnsQueueOf } from '../turns.js'

/** In a circle, all runs with a place wait. So a few of them show the circle. */
const PLACES_SEARCHED = 25

export function waitsForOwnPlace({ host, context, run, record }: Activation): Promise<boolean> {
  const own = host.records.name
  const searched = new Set<string>()
  const call = <R>(queue: string, verb: (driver: Required<QueueDriver>) => Promise<R>) =>
    host.queueNamed(queue).request((driver) => verb(driver as Required<QueueDriver>), { signal: context.signal })
  const readIn =
    (queue: string): Read =>
    async (ids) =>
      (await call(queue, (driver) => driver.read(ids))).map((bytes) => bytes && json<never>().decode(bytes))

  const searchRun = async (queue: string, id: string): Promise<boolean> => {
    const [found] = await readIn(queue)<RunRecord>([id])
    if (!found || found.end) return false
    const isQueued = found.turn?.ticket !== undefined && !found.turn.hasPlace
    return (isQueued && (await searchPlaces(queue))) || searchChildren(queue, id, found)
  }
  const searchChildren = async (queue: string, id: string, parent: RunRecord): Promise<boolean> => {
    const reader = { ids: new Ids(queue, id, parent), read: readIn(queue) }
    for (const step of parent.steps.filter(({ kind }) => kind === 'workflow')) {
      const child = await oldestOpen(reader, step)
      if (child !== undefined && (await searchRun(step.queue, child))) return true
    }
    return false
  }
  const searchPlaces = async (queue: string): Promise<boolean> => {
    if (queue === own || searched.has(queue)) return queue === own
    searched.add(queue)
    const { items } = await call(turnsQueueOf(queue), (driver) => driver.list('claimed', { limit: PLACES_SEARCHED }))
    for (const { bytes } of items) if (await searchRun(queue, json<string>().decode(bytes))) return true
    return false
  }
  return searchChildren(own, run, record)
}
