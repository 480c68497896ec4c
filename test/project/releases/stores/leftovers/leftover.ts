/**
 * What a process of an old release has left in a store that it shared with 0.15.0, such as a stale entry or a place that was never
 * freed. All leftovers of a backend lie in one written store, each under its own name.
 */
import { randomUUID } from 'node:crypto'
import * as core from 'millrace'
import * as workflow from 'millrace/workflow'
import { DriverClient } from '../../../../support/driver-client.ts'
import type { Kind } from '../../../../support/releases/stores/stores.ts'

export type Library = typeof core & typeof workflow

/** The code of one release on the store. */
export interface Side {
  readonly library: Library
  readonly backend: core.Backend
  /** The name of the leftover, for its queue, topic or workflow. */
  readonly name: string
  readonly queue: core.Queue<unknown>
  readonly client: DriverClient
}

export interface Leftover {
  readonly name: string
  readonly release: string
  readonly kinds: readonly Kind[]
  /** Runs once, in `live/writing.release.test.ts`. `newer` is 0.15.0, and must not repair what `old` has left. */
  leave(old: Side, newer: Side): Promise<unknown>
  check(today: Side): Promise<unknown>
}

export const TODAY: Library = { ...core, ...workflow }

export function sideOf(library: Library, backend: core.Backend, name: string): Side {
  let queue: core.Queue<unknown> | undefined
  let client: DriverClient | undefined
  return {
    library,
    backend,
    name,
    get queue() {
      queue ??= new library.Queue(name, { backend })
      return queue
    },
    get client() {
      // The store answers a known session from its memory, so each side needs a new one.
      client ??= Object.assign(new DriverClient(backend, name), { session: randomUUID() })
      return client
    },
  }
}
