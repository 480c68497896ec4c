/** The notes that the processes of a run write. The checker reads nothing else. */
import type { Backend, QueueStats } from 'millrace'
import type { QueueDriver } from 'millrace/driver'
import type { RunEvent, RunOutcome } from 'millrace/workflow'
import type { Act, Deed, Face } from './plan.ts'

/** A consumer is known by its process and by its `leaseMs`, which no other consumer of that process has. */
export type Note =
  // Calls to the store.
  | { type: 'sent'; call: number; queue: string; verb: string; args: unknown[] }
  | { type: 'answered'; call: number; reply: unknown }
  // Producers. `place` counts the enqueues of a process in the order in which it made them.
  | { type: 'enqueued'; place: number; ids: string[]; statuses: string[] }
  | { type: 'run-started'; id: string; acts: Act[]; mayBeCancelled: boolean }
  | { type: 'posted'; run: string; value: number }
  | { type: 'watched'; run: string; events: RunEvent[] }
  // Consumers.
  | { type: 'consuming'; leaseMs: number; face: Face; lanes: number; prefetch: number; timeoutMs: number | null }
  | { type: 'event'; leaseMs: number; event: string; id?: string }
  | { type: 'stopped'; leaseMs: number; abandoned: number }
  // Handlers. The first fence is that of the delivery whose signal the handler reads.
  | { type: 'began'; work: number; leaseMs: number; queue: string; fences: number[]; deed: Deed }
  | { type: 'read-signal'; work: number; isAborted: boolean }
  | { type: 'aborted'; work: number; reason: string }
  | { type: 'succeeded'; work: number }
  | { type: 'threw'; work: number; wasStopped: boolean }
  | { type: 'resumed'; id: string; fence: number; cursor: number }
  | { type: 'advanced'; id: string; fence: number; cursor: number }
  // Closures. The attempt returns `result` if it succeeds.
  | { type: 'attempted'; run: string; name: string; id: string; attempt: number; trail: string[]; result: string }
  // The finisher.
  | { type: 'drained'; queue: string; stats: QueueStats; deadIds: string[] }
  | { type: 'run-ended'; id: string; end: RunOutcome<string[]>; events: RunEvent[] }
  | { type: 'runs-forgotten'; leftIds: string[] }
  // Any process.
  | { type: 'waited'; what: string; tookMs: number; boundMs: number }
  | { type: 'broken'; rule: string; detail: string }
  | { type: 'fault'; kind: string; target: string; ms: number }

/** `at` is by the clock of the store. */
export type Entry<Type extends Note['type'] = Note['type']> = Extract<Note, { type: Type }> & {
  at: number
  process: string
}

const WITNESSED = ['enqueue', 'claim', 'settle', 'renew', 'cancel', 'retry', 'purge', 'pause', 'resume', 'stats']

/** Wraps a backend so that it notes each call before it is sent, and each reply before the engine gets it. */
export function witnessed(backend: Backend, note: (note: Note) => void): Backend {
  let calls = 0
  function witness(driver: QueueDriver, queue: string, name: string): unknown {
    const member = driver[name as keyof QueueDriver]
    if (typeof member !== 'function') return member
    if (!WITNESSED.includes(name)) return member.bind(driver)
    return async (...args: unknown[]) => {
      const call = ++calls
      note({ type: 'sent', call, queue, verb: name, args })
      const reply = await Reflect.apply(member, driver, args)
      note({ type: 'answered', call, reply })
      return reply
    }
  }
  return {
    name: backend.name,
    features: backend.features,
    open: (queue, owner) =>
      new Proxy(backend.open(queue, owner), { get: (driver, name) => witness(driver, queue, name as string) }),
    queues: () => backend.queues(),
    close: () => backend.close(),
  }
}

/** The checker reads none of these fields. They would only make a history long. */
const LEFT_OUT = new Set(['bytes', 'head', 'signal', 'stack', 'headers', 'consumer', 'tick'])

/** Writes an entry as one line of JSON. */
export function lineOf(entry: Entry): string {
  return JSON.stringify(entry, (key, value) => (LEFT_OUT.has(key) ? undefined : value))
}
