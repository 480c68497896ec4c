import type { Backend } from 'millrace'
import { etcdBackend } from 'millrace/etcd'

import { afterAll } from 'vitest'
import { startEtcd } from '../../support/servers/etcd-server.ts'
import { type Filter, runConformance } from './runner.ts'

/** Runs scenarios on a server of their own. */
export async function etcdConformance(filter: Filter): Promise<void> {
  const server = await startEtcd()
  const prefixes = new Map<Backend, string>()
  let opened = 0

  function open(prefix: string): Backend {
    const backend = etcdBackend({ hosts: server.url, prefix })
    prefixes.set(backend, prefix)
    return backend
  }

  /** Returns the keys that messages have left. Keys of the queue itself begin with `s/` and `w/`. */
  async function leftovers(backend: Backend, queue: string): Promise<string[]> {
    const root = `${prefixes.get(backend)}millrace/${queue}/`
    const keys = await server.gateway.keys(root)
    return keys.filter((key) => !/^[sw]\//.test(key.slice(root.length)))
  }

  afterAll(() => server.stop())

  runConformance({
    name: 'etcd',
    filter,
    backend: () => {
      // Each test has its own key prefix.
      opened += 1
      return open(`t${opened}/`)
    },
    another: (backend) => open(prefixes.get(backend) as string),
    leftovers,
  })
}
