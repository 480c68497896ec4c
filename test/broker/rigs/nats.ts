import { jetStream } from 'millrace/broker'
import { startNats } from '../../support/servers/brokers.js'
import { clients } from '../clients/index.js'
import type { Rig } from './rig.js'

export const natsRig: Rig = {
  name: 'JetStream',
  start: startNats,
  async open(port, stream, leaseMs) {
    const connection = await clients.connectNats({
      servers: `127.0.0.1:${port}`,
      maxReconnectAttempts: -1,
      reconnectTimeWait: 100,
    })
    const { streams, consumers } = await clients.jetstreamManager(connection)
    const js = clients.jetstream(connection)
    await streams.add({ name: stream, subjects: [stream] })
    await consumers.add(stream, { durable_name: 'worker', ack_policy: 'explicit', ack_wait: leaseMs * 1e6 })
    const headers = clients.natsHeaders()
    headers.set('from', 'test')
    return {
      broker: jetStream(connection, { stream, consumer: 'worker', deadLetters: 'terminate' }),
      missing: jetStream(connection, { stream, consumer: 'missing' }),
      async send(bodies) {
        for (let at = 0; at < bodies.length; at += 500)
          await Promise.all(bodies.slice(at, at + 500).map((body) => js.publish(stream, body, { headers })))
      },
      async left() {
        const info = await consumers.info(stream, 'worker')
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
  },
}
