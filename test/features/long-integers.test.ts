/** A long id arrives as a string on each way in, even if JavaScript prints a `number` with the same digits. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { bytes, collect, type Delivery, json, mergeMap, pipe, toQueue } from 'millrace'
import { type BrokerSourceOptions, brokerSource } from 'millrace/broker'
import { describe, expect, it } from 'vitest'
import { bury, millrace, openStore } from '../support/cli/in-process.ts'
import { onFakeClock } from '../support/fake-clock.ts'
import { served } from '../support/http/client.ts'
import { filled, memoryQueue } from '../support/queues.ts'

/** As a `number`, this is 1234567890123456768. */
const ID = '1234567890123456800'
const TEXT = `{"id":${ID}}`

describe('over HTTP', () => {
  it.each([
    ['push', `{"payload":${TEXT}}`],
    ['push', `{"payloadBase64":"${btoa(TEXT)}"}`],
    ['batch/push', `{"messages":[{"payload":${TEXT}}]}`],
  ])('%s of %s', async (action, body) => {
    const { queue } = memoryQueue()
    await (await served(queue)).call(action, body)
    expect(await queue.take()).toEqual({ id: ID })
  })

  it('a push to a queue with its own codec', async () => {
    const { queue } = memoryQueue({ codec: { ...json(), name: 'own' } })
    await (await served(queue)).call('push', `{"payload":${TEXT}}`)
    expect(await queue.take()).toEqual({ id: ID })
  })

  it('a result and a cursor', async () => {
    const { queue } = await filled('a')
    const { call, receive } = await served(queue)
    const { id, token } = await receive()
    await call('extend', `{"token":"${token}","cursor":${TEXT}}`)
    expect((await queue.peekPage({ state: 'claimed' })).items).toMatchObject([{ cursor: { id: ID } }])
    await call('ack', `{"token":"${token}","result":${TEXT}}`)
    expect(await queue.outcome(id)).toMatchObject({ result: { id: ID } })
  })

  it('an HTTP worker gets the text that was pushed', async () => {
    const { call, text } = await served(memoryQueue().queue)
    await call('push', `{"payload":${TEXT}}`)
    expect(await text('receive', {})).toMatch(new RegExp(`"payload":${TEXT}[,}]`))
  })
})

describe('from the CLI', () => {
  it('a value', async () => {
    const { url, queue } = await openStore()
    await millrace('enqueue', url, 'q', TEXT)
    expect(await queue.take()).toEqual({ id: ID })
  })

  it('a line of a file', async () => {
    const { url, queue, folder } = await openStore()
    writeFileSync(join(folder, 'lines'), `${TEXT}\n`)
    await millrace('enqueue', url, 'q', '--file', join(folder, 'lines'))
    expect(await queue.take()).toEqual({ id: ID })
  })

  it('the repair of a dead letter', async () => {
    const { url, queue } = await openStore()
    await bury(queue, ['a'])
    await millrace('retry', url, 'q', 'a', '--payload', TEXT)
    expect(await queue.tryTake()).toEqual({ id: ID })
  })
})

describe('from a broker', () => {
  function sourceOf(options: BrokerSourceOptions<unknown> = {}) {
    const ready = [{ id: 'a', receipt: 'a', bytes: Buffer.from(TEXT) }]
    const broker = { receive: () => ready.splice(0), ack() {}, release() {}, extend() {} }
    return brokerSource('orders', broker, { until: 'empty', ...options })
  }
  const payloadsOf = (source) =>
    collect(
      pipe(
        source,
        mergeMap(({ payload }: Delivery<unknown>) => [payload], 1),
      ),
    )

  it('in a handler', () => onFakeClock(async () => expect((await payloadsOf(sourceOf())).flat()).toEqual([{ id: ID }])))

  it('after a move to a queue', () =>
    onFakeClock(async () => {
      const { queue } = memoryQueue()
      await toQueue(sourceOf(), queue)
      expect(await queue.take()).toEqual({ id: ID })
    }))

  it('another codec gets the bytes as they are', () =>
    onFakeClock(async () => {
      const payloads = await payloadsOf(sourceOf({ codec: bytes() }))
      expect(payloads.flat()).toEqual([new TextEncoder().encode(TEXT)])
    }))
})

it('a number of our own stays a number, as a payload and as a result that only the history keeps', async () => {
  const { queue } = memoryQueue({ history: {} })
  await queue.enqueue(Number(ID))
  await collect(
    pipe(
      queue.source({ until: 'empty' }),
      mergeMap(({ payload }) => payload, 1),
    ),
  )
  const { items } = await queue.peekPage({ state: 'finished' })
  expect(items).toMatchObject([{ payload: Number(ID), result: Number(ID) }])
})
