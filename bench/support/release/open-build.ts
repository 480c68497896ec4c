import { randomUUID } from 'node:crypto'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Backend } from 'millrace'
import type { Payload } from '../messages.ts'
import type { Build } from './loads.ts'

export interface Target {
  /** The folder with the `dist` of the build. */
  readonly root: string
  readonly store: 'memory' | 'sqlite' | 'redis' | 'postgres' | 'etcd'
  readonly backendArgs: readonly unknown[]
}

/** Imports a build, and opens a new queue with it. */
export async function openBuild({ root, store, backendArgs }: Target, signal: AbortSignal): Promise<Build> {
  function load<Module>(entry: string): Promise<Module> {
    return import(pathToFileURL(join(root, 'dist', entry, 'index.js')).href)
  }

  const millrace = await load<typeof import('millrace')>('.')
  const factories = await load<Record<`${Target['store']}Backend`, (...args: unknown[]) => Backend>>(`sources/${store}`)
  const backend = factories[`${store}Backend`](...backendArgs)
  const queue = new millrace.Queue<Payload>(randomUUID().slice(0, 8), { backend })
  return { millrace, backend, queue, signal, load }
}
