/** The queues of one build, and the ways in which its worker waits. */
import type * as Millrace from 'millrace'
import type { Payload } from '../messages.ts'
import { importFrom } from '../release/last.ts'

export interface Build {
  /** The folder with the `dist` of the build. */
  readonly root: string
  readonly store: 'redis' | 'postgres' | 'etcd'
  readonly url: string
}

type Queues = Awaited<ReturnType<typeof openQueues>>
type Factories = Record<`${Build['store']}Backend`, (target: unknown) => Millrace.Backend>

/** The messages go to `queue`, and `other` stays empty. */
export async function openQueues({ root, store, url }: Build) {
  const millrace = await importFrom<typeof Millrace>(root, '.')
  const factories = await importFrom<Factories>(root, `sources/${store}`)
  const backend = factories[`${store}Backend`](store === 'etcd' ? { hosts: url } : url)
  const open = (name: string) => new millrace.Queue<Payload>(name, { backend, onWarning() {} })
  const queues = { millrace, queue: open('bench'), other: open('other') }
  await queues.queue.size()
  return queues
}

/** Each calls `handler` for each message, until the signal aborts. */
export const WAYS = {
  'a worker': ({ queue }, handler, signal) => queue.work(handler, { signal }),
  'a merge': ({ millrace: { merge, mergeMap, pipe, run }, queue, other }, handler, signal) =>
    run(pipe(merge([other.source(), queue.source()]), mergeMap(handler, 4)), { signal }),
  async 'a loop of receive'({ queue }, handler, signal) {
    try {
      for (;;) {
        const delivery = await queue.receive({ signal })
        handler()
        await delivery?.ack()
      }
    } catch (error) {
      if (!signal.aborted) throw error
    }
  },
} satisfies Record<string, (queues: Queues, handler: () => void, signal: AbortSignal) => Promise<unknown>>

export type Way = keyof typeof WAYS
