/**
 * The address of a view: `#/queues/orders?state=ready`. It stands in the fragment, so the dashboard works under any path and the
 * server needs no route for a view.
 */
import type { RunChoice } from '../../contract/monitoring/run-choice.ts'
import { queueTitle } from './names.ts'

export type Query = Readonly<Record<string, string | undefined>>

export interface Address {
  readonly path: readonly string[]
  readonly query: Query
}

export const links = {
  queues: (query?: Query) => hrefOf([], query),
  queue: (queue: string, query?: Query) => hrefOf(['queues', queue], query),
  message: (queue: string, id: string, number?: number) =>
    hrefOf(['queues', queue, 'messages', id], { number: number?.toString() }),
  deadLetters: (queue: string, query?: Query) => hrefOf(['queues', queue, 'dead'], query),
  deadQueues: () => hrefOf(['dead']),
  workflows: (query?: Query) => hrefOf(['workflows'], query),
  workflow: (workflow: string, query?: Query) => hrefOf(['workflows', workflow], query),
  /** The runs that a finding counts, in the tab that fits. */
  runsOf(workflow: string, { state, blocked, outage, undoFailed, heldBy, heldIn, endedAfter }: RunChoice) {
    const flags = { blocked, outage, undoFailed, queued: heldBy === 'turn', running: heldBy === 'value', held: heldBy }
    const tab = state ?? Object.entries(flags).find(([, isSet]) => isSet)?.[0]
    return hrefOf(['workflows', workflow], { state: tab, heldBy, heldIn, endedAfter: endedAfter?.toString() })
  },
  run: (workflow: string, id: string) => hrefOf(['workflows', workflow, 'runs', id]),
  schedules: () => hrefOf(['schedules']),
}

/** The breadcrumbs of a view below a queue. */
export function trailTo(queue: string): [title: string, href: string][] {
  return [
    ['Overview', links.queues()],
    [queueTitle(queue), links.queue(queue)],
  ]
}

export function hrefOf(path: readonly string[], query?: Query): string {
  return `#/${path.map(encodeURIComponent).join('/')}${searchOf(query)}`
}

/** The relative URL of a route. A browser would resolve the names `.` and `..`, so the server takes them behind a comma. */
export function urlOf(path: readonly string[], query?: Query): string {
  return path.map((part) => encodeURIComponent(part).replace(/^\.\.?$/, ',$&')).join('/') + searchOf(query)
}

/** Leaves out the parameters that have no value. */
function searchOf(query: Query = {}): string {
  const search = new URLSearchParams(Object.entries(query).filter((pair): pair is [string, string] => !!pair[1]))
  return search.size > 0 ? `?${search}` : ''
}

export function parseAddress(hash: string): Address {
  const [, path = '', search] = /^#?([^?]*)\??(.*)$/s.exec(hash) ?? []
  return { path: path.split('/').filter(Boolean).map(decode), query: Object.fromEntries(new URLSearchParams(search)) }
}

/** Reads the key of `#key=KEY`. A plus stays a plus, because Base64 has them. */
export function keyIn(hash: string): string | undefined {
  return hash.startsWith('#key=') ? decode(hash.slice('#key='.length)) : undefined
}

/** A person may type `50%` into the address. Such a part counts as it stands. */
function decode(part: string): string {
  try {
    return decodeURIComponent(part)
  } catch {
    return part
  }
}
