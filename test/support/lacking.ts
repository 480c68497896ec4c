import type { Backend, QueueDriver } from 'millrace/driver'
import { faultyBackend } from 'millrace/testing'

/** A view of a store whose drivers lack these verbs. Its flags stay, as in a wrapper that passes on only the verbs that it knows. */
export function lacking(store: Backend, verbs: readonly string[]): Backend {
  const backend = faultyBackend(store)
  const open: Backend['open'] = (queue, owner) => {
    const kept = Object.entries(backend.open(queue, owner)).filter(([verb]) => !verbs.includes(verb))
    return Object.freeze(Object.fromEntries(kept)) as QueueDriver
  }
  return { ...backend, open }
}
