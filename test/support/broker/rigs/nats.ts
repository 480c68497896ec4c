import { jetStream } from 'millrace/broker'
import { clients } from '../../clients/index.js'
import { startNats, startNatsCluster } from '../../servers/nats.ts'
import { until } from '../../wait.ts'
import type { Rig, RigQueue } from './rig.ts'

type Connection = Awaited<ReturnType<typeof clients.connectNats>>
/** Spelled out, because `npm test` checks the types without the client. */
type Counts = Record<'num_pending' | 'num_ack_pending', number>

export interface NatsQueue extends RigQueue {
  readonly connection: Connection
}

export const natsRig: Rig = { name: 'JetStream', start: startNats, open: openNats }
export const natsClusterRig: Rig = { name: 'JetStream on three nodes', start: startNatsCluster, open: openNats }

/** Makes a stream with the consumer `worker`. On a cluster, both have three replicas. `config` adds to that of the consumer. */
export async function openNats(port: number, stream: string, leaseMs: number, config = {}): Promise<NatsQueue> {
  const connection = await clients.connectNats({
    servers: `127.0.0.1:${port}`,
    maxReconnectAttempts: -1,
    reconnectTimeWait: 100,
  })
  const { streams, consumers } = await clients.jetstreamManager(connection, { checkAPI: false, timeout: 2_000 })
  const js = clients.jetstream(connection, { timeout: 100_000 })
  const replicas = connection.info?.cluster ? 3 : 1
  const worker = { durable_name: 'worker', ack_policy: 'explicit', ack_wait: leaseMs * 1e6, ...config } as const
  await withLeader(() => streams.add({ name: stream, subjects: [stream], num_replicas: replicas }))
  await withLeader(() => consumers.add(stream, worker))
  const headers = clients.natsHeaders()
  headers.set('from', 'test')
  return {
    connection,
    broker: jetStream(connection, { stream, consumer: 'worker', deadLetters: 'terminate' }),
    missing: jetStream(connection, { stream, consumer: 'missing' }),
    async send(bodies) {
      for (let at = 0; at < bodies.length; at += 500)
        await Promise.all(bodies.slice(at, at + 500).map((body) => js.publish(stream, body, { headers })))
    },
    async left() {
      const info: Counts = await withLeader(() => consumers.info(stream, 'worker'))
      return info.num_pending + info.num_ack_pending
    },
    async plainLoop(count, lanes, handle) {
      const consumer = await js.consumers.get(stream, 'worker')
      const messages = await consumer.consume({ max_messages: lanes })
      const iterator = messages[Symbol.asyncIterator]()
      let left = count
      async function runLane(): Promise<void> {
        while (left-- > 0) {
          const { value: message } = await iterator.next()
          await handle(message.json())
          message.ack()
        }
      }
      await Promise.all(Array.from({ length: lanes }, runLane))
      await iterator.return?.()
      await connection.flush()
    },
    close: () => connection.close(),
  }
}

/** Repeats a call that fails while a cluster elects a leader. */
async function withLeader<R>(call: () => Promise<R>): Promise<R> {
  let result: R | undefined
  await until('JetStream has a leader', async () => {
    result = await call().catch((error) => {
      if (!/timeout|unavailable|no responders|not enabled|peers|insufficient|offline/i.test(error.message)) throw error
      return undefined
    })
    return result !== undefined
  })
  return result as R
}
