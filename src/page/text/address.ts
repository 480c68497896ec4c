/**
 * Builds and parses the URLs of the dashboard's views, such as `#/queues/orders?state=ready`, and builds API URLs.
 * Views are addressed in the fragment, so the dashboard works under any mount path, and the server needs no route for
 * them.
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
  /** Links to the runs that a finding counts, in the matching tab of the workflow view. */
  runsOf(workflow: string, { state, blocked, outage, undoFailed, heldBy, heldIn, endedAfter }: RunChoice) {
    const flags = { blocked, outage, undoFailed, queued: heldBy === 'turn', running: heldBy === 'value', held: heldBy }
    const tab = state ?? Object.entries(flags).find(([, isSet]) => isSet)?.[0]
    return hrefOf(['workflows', workflow], { state: tab, heldBy, heldIn, endedAfter: endedAfter?.toString() })
  },
  run: (workflow: string, id: string) => hrefOf(['workflows', workflow, 'runs', id]),
  schedules: () => hrefOf(['schedules']),
}

/** Returns the breadcrumbs for a view inside a queue, such as a message. */
export function trailTo(queue: string): [title: string, href: string][] {
  return [
    ['Overview', links.queues()],
    [queueTitle(queue), links.queue(queue)],
  ]
}

export function hrefOf(path: readonly string[], query?: Query): string {
  return `#/${path.map(encodeURIComponent).join('/')}${searchOf(query)}`
}

/**
 * Builds the relative URL of an API route. The names `.` and `..` get a leading comma, because a browser would
 * normalise them away.
 */
export function urlOf(path: readonly string[], query?: Query): string {
  return path.map((part) => encodeURIComponent(part).replace(/^\.\.?$/, ',$&')).join('/') + searchOf(query)
}

/** Builds a query string, omitting empty parameters. */
function searchOf(query: Query = {}): string {
  const search = new URLSearchParams(Object.entries(query).filter((pair): pair is [string, string] => !!pair[1]))
  return search.size > 0 ? `?${search}` : ''
}

export function parseAddress(hash: string): Address {
  const [, path = '', search] = /^#?([^?]*)\??(.*)$/s.exec(hash) ?? []
  return { path: path.split('/').filter(Boolean).map(decode), query: Object.fromEntries(new URLSearchParams(search)) }
}

/** Extracts the access key from `#key=KEY`. A `+` is not turned into a space, because Base64 keys contain it. */
export function keyIn(hash: string): string | undefined {
  return hash.startsWith('#key=') ? decode(hash.slice('#key='.length)) : undefined
}

/** Decodes a URL segment. An invalid escape, such as a typed `50%`, is returned unchanged. */
function decode(part: string): string {
  try {
    return decodeURIComponent(part)
  } catch {
    return part
  }
}
