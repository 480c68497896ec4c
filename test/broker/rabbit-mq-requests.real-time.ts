/** A handler on RabbitMQ gets all that it needs to answer a request. */
import { consume } from 'millrace'
import { rabbitMq } from 'millrace/broker'
import { expect, it, vi } from 'vitest'
import { type Connection, declareQueue } from './rabbit-mq-queue.ts'
import { consumeInTrace, traceparent } from './traces.real-time.ts'

export function answersRequests(connection: Connection): void {
  const declare = declareQueue.bind(undefined, connection)

  it('gives a handler the properties of the message', async () => {
    const { name, channel, sourceOf } = await declare([])
    const properties = { replyTo: 'answers', correlationId: '7', type: 'order', contentType: 'application/json' }
    channel.sendToQueue(name, Buffer.from('1'), properties)
    await channel.waitForConfirms()
    const work = vi.fn()
    await consume(sourceOf({ until: 'empty' }), work)
    expect(work.mock.calls[0]?.[0].raw).toMatchObject({ properties })
  })

  it('continues the trace of a request, and lets the handler reply to its replyTo', async () => {
    const [{ name, channel }, replies] = [await declare([]), await declare([])]
    const request = { replyTo: replies.name, correlationId: 'call-1', headers: { traceparent } }
    channel.sendToQueue(name, Buffer.from('21'), request)
    await consumeInTrace(rabbitMq(connection, name), ({ payload, raw }) => {
      const { replyTo, correlationId } = raw.properties
      channel.sendToQueue(replyTo, Buffer.from(String(2 * payload)), { correlationId })
      return channel.waitForConfirms()
    })
    const { content, properties } = await channel.get(replies.name)
    expect([String(content), properties.correlationId]).toEqual(['42', 'call-1'])
  })
}
