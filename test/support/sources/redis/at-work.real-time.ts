/** Keeps queues at work while a test takes their servers away. */
import { type Backend, type Delivery, mergeMap, pipe, type Queue, run } from 'millrace'
import { eventsOf } from '../../events.ts'
import { pause } from '../../real-time.ts'
import { Effects } from '../../rig.ts'
import type { RedisCluster } from '../../servers/redis-cluster.ts'
import { enqueueOnce } from '../../traffic.real-time.ts'
import type { Rig } from './rig.ts'

/** Enqueues one message after the other until the test calls `end`. Records the confirmed ids. */
export function producing(
  queue: Queue<string>,
  prefix: string,
): { readonly confirmed: string[]; end(): Promise<void> } {
  const confirmed: string[] = []
  let isOver = false
  const work = (async () => {
    for (let number = 0; !isOver; number += 1) {
      const id = `${prefix}${number}`
      await enqueueOnce(queue, id)
      confirmed.push(id)
      await pause(5)
    }
  })()
  const end = async () => {
    isOver = true
    await work
  }
  return { confirmed, end }
}

/** Acks messages until the test calls `stop`. Records which acks were confirmed. */
export function consuming(queue: Queue<string>) {
  const effects = new Effects()
  const acked = new Set<string>()
  const source = queue.source()
  const events = eventsOf(source)
  const work = async (delivery: Delivery<string>) => {
    if ((await effects.handle(delivery)) === 'settled') acked.add(delivery.id)
  }
  const running = run(pipe(source, mergeMap(work, 4)))
  running.catch(() => {})
  return { effects, acked, events, stop: async () => [await source.stop(), await running] }
}

/** Makes one queue on each node, in the order of the nodes. */
export async function queuesOnAllNodes(cluster: RedisCluster, rig: Rig, backend: Backend): Promise<Queue<string>[]> {
  const found = new Map<unknown, string>()
  for (let number = 0; found.size < cluster.servers.length; number += 1) {
    const name = `cluster-${number}-${crypto.randomUUID()}`
    found.set(await cluster.nodeOf(`{${name}}`), name)
  }
  return cluster.servers.map((server) => rig.queue<string>(backend, {}, found.get(server) as string))
}
