import { BackendError, consume } from 'millrace'
import { brokerSource, rabbitMq } from 'millrace/broker'
import { expect, it } from 'vitest'
import { clients } from './clients/index.js'
import { givesUp, keepsPromises } from './promises.system.js'
import { rabbitRig } from './rigs/rabbit.js'

const { filled, port } = await keepsPromises(rabbitRig, ['classic', 'quorum'])
const terms = () => ({ leaseMs: 600_000, waitMs: 60_000, signal: new AbortController().signal })

givesUp(filled)

it('holds as many messages as the demand, when that rises and when it falls', async () => {
  const { broker, left } = await filled('demand', 20)
  const held = [...(await broker.receive(1, terms()))]
  expect(await left()).toBe(19)
  while (held.length < 5) held.push(...(await broker.receive(5 - held.length, terms())))
  expect(await left()).toBe(15)
  for (const { receipt } of held) broker.ack(receipt)
  await broker.receive(1, terms())
  await expect.poll(left).toBe(14)
})

it('sends no ack of a lost channel on the next channel', async () => {
  const { broker, left } = await filled('tags', 1)
  const [old] = await broker.receive(1, terms())
  await broker.close?.()
  await broker.receive(1, terms())
  expect(broker.ack(old?.receipt)).toBe(false)
  await broker.close?.()
  await expect.poll(left).toBe(1)
})

it('ends with a BackendError when the server refuses the login', async () => {
  const createChannel = async () => (await clients.connectAmqp(`amqp://guest:wrong@127.0.0.1:${port}`)).createChannel()
  await expect(consume(brokerSource('login', rabbitMq({ createChannel }, 'login')), () => {})).rejects.toThrow(
    BackendError,
  )
})

it('ends with a BackendError when a connection without recovery has closed', async () => {
  await filled('closed', 1)
  const connection = await clients.connectAmqp(`amqp://127.0.0.1:${port}`)
  const source = brokerSource('closed', rabbitMq(connection, 'closed'))
  await expect(consume(source, () => connection.close())).rejects.toThrow(BackendError)
})
