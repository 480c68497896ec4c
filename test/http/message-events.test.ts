import { BackendUnavailableError, consume, InvalidOptionError, json, Topic } from 'millrace'
import { messageEvents } from 'millrace/http'
import { memoryBackend } from 'millrace/memory'
import { describe, expect, it, vi } from 'vitest'
import { onFakeClock, pass } from '../support/fake-clock.ts'
import { memoryQueue } from '../support/queues.ts'
import { tick, until } from '../support/wait.ts'

const AS_EVENT_SOURCE = { headers: { accept: 'text/event-stream' } }

/** The message `a` is ready. */
async function startVideos(options = {}) {
  const { queue, backend } = memoryQueue(options)
  await queue.enqueue('sesame', { id: 'a' })
  const get = (id: string, init?: RequestInit, limits?: object) =>
    messageEvents(queue, id, new Request('http://localhost/', init), limits)
  return { queue, backend, get }
}

function eventsIn(text: string) {
  const events = text.matchAll(/^(?:id: (.*)\n)?data: (.*)\n\n/gm)
  return [...events].map(([, eventId, data]) => ({ eventId, ...JSON.parse(data) }))
}

it('sends each status without the payload, and stops the client after the end', () =>
  onFakeClock(async () => {
    const { queue, get } = await startVideos({ history: {} })
    const response = await get('a')
    const reading = response.text()
    await pass(1_000)
    const delivery = await queue.receive()
    await pass(300)
    delivery.progress('half\n\nid: end')
    await pass(1_000)
    await delivery.ack('talk.mp4')
    const text = await reading

    expect(response.headers.get('content-type')).toBe('text/event-stream')
    expect(text).not.toContain('sesame')
    expect(eventsIn(text)).toMatchObject([
      { eventId: undefined, id: 'a', state: 'ready' },
      { eventId: undefined, state: 'claimed' },
      { eventId: undefined, progress: 'half\n\nid: end' },
      { eventId: 'end', state: 'done', result: 'talk.mp4' },
    ])
    expect((await get('a', { headers: { 'last-event-id': 'end' } })).status).toBe(204)
  }))

it('sends the end to a client that comes late', async () => {
  const { queue, get } = await startVideos()
  await (await queue.receive()).deadLetter('out of ink')
  expect(eventsIn(await (await get('a')).text())).toMatchObject([{ state: 'dead' }])
})

it('sends no error of the handler, also not that of a retry or of a result', async () => {
  const { queue, get } = await startVideos({ onWarning() {} })
  await (await queue.receive()).requeue({ reason: 'psql postgres://app:hunter2@db' })
  const reader = (await get('a')).body.getReader()
  const retried = Buffer.from((await reader.read()).value).toString()
  await reader.cancel()
  await (await queue.receive()).deadLetter('psql postgres://app:hunter2@db')
  const dead = await (await get('a')).text()
  await queue.enqueue('', { id: 'b' })
  await consume(queue.source({ until: 'empty' }), () => ({ hunter2: new Map() }), { storeResult: true })
  const unstored = await (await get('b')).text()

  expect(eventsIn(retried + dead + unstored)).toMatchObject([
    { state: 'ready', attempts: 1 },
    { state: 'dead', attempts: 2 },
    { state: 'done', resultError: 'the result is not available' },
  ])
  expect(retried + dead + unstored).not.toContain('hunter2')
})

describe.each([undefined, { ...json(), name: 'own' }])('with a history, and the resultCodec %o', (resultCodec) => {
  it.each([
    { storeResult: undefined, sent: undefined },
    { storeResult: true, sent: 'token' },
  ])('sends the result $sent for storeResult: $storeResult', async ({ storeResult, sent }) => {
    const { queue, get } = await startVideos({ history: {}, resultCodec })
    await consume(queue.source({ until: 'empty' }), () => 'token', { storeResult })

    expect(eventsIn(await (await get('a')).text()).map(({ state, result }) => [state, result])).toEqual([
      ['done', sent],
    ])
    expect(await queue.get('a')).toMatchObject({ result: 'token' })
  })
})

it("does not send the store's address in an outage", () =>
  onFakeClock(async () => {
    const { backend, get } = await startVideos({ onWarning() {} })
    const error = new BackendUnavailableError('connect ECONNREFUSED db.internal:6379')
    backend.inject({ verb: '*', kind: 'fail-request', error, times: Number.POSITIVE_INFINITY })
    for (const init of [undefined, AS_EVENT_SOURCE]) {
      const text = await (await get('a', init)).text()
      expect(text).toContain('ERR_MILLRACE_BACKEND_UNAVAILABLE')
      expect(text).not.toContain('db.internal')
    }
  }))

it('ends with the state unknown for a purged message, and tells an EventSource of an unknown id', () =>
  onFakeClock(async () => {
    const { queue, get } = await startVideos()
    const reading = (await get('a')).text()
    await queue.purge()
    const unknown = { eventId: 'end', id: 'a', state: 'unknown' }

    expect(eventsIn(await reading)).toMatchObject([{ state: 'ready' }, unknown])
    expect(eventsIn(await (await get('a', AS_EVENT_SOURCE)).text())).toEqual([unknown])
  }))

it('decodes no payload, and decodes a result once for 300 browsers', async () => {
  const [ofPayloads, ofResults] = [vi.fn(json().decode), vi.fn(json().decode)]
  const codecOf = (decode) => ({ ...json(), name: 'own', decode })
  const { queue, get } = await startVideos({ codec: codecOf(ofPayloads), resultCodec: codecOf(ofResults), history: {} })
  await (await queue.receive()).ack('talk.mp4')
  ofPayloads.mockClear()
  const texts = await Promise.all(Array.from({ length: 300 }, async () => (await get('a')).text()))

  expect(texts.filter((text) => text.includes('talk.mp4'))).toHaveLength(300)
  expect(ofPayloads).not.toHaveBeenCalled()
  // The first browser does not wait for the others.
  expect(ofResults.mock.calls.length).toBeLessThanOrEqual(2)
})

it('sends the end although JSON cannot hold the result', async () => {
  const resultCodec = { ...json(), name: 'big', encode: (value) => Buffer.from(`${value}`), decode: () => 7n }
  const { queue, get } = await startVideos({ resultCodec })
  await (await queue.receive()).ack(7n)
  expect(eventsIn(await (await get('a')).text())).toMatchObject([
    { eventId: 'end', state: 'done', resultError: 'the result is not available' },
  ])
})

it('responds with 404 to an unknown id, with 400 to an empty one, and with 200 to a HEAD', async () => {
  const { get } = await startVideos()
  const responses = await Promise.all([get('typo'), get(''), get('a', { method: 'HEAD' })])
  expect(responses.map(({ status }) => status)).toEqual([404, 400, 200])
})

it('ends at a close, and lets an EventSource try again', async () => {
  const { queue, get } = await startVideos()
  const reading = (await get('a')).text()
  await queue.close()
  expect(await reading).toMatch(/^event: end\n.*ERR_MILLRACE_CLOSED/m)
  expect(await (await get('a', AS_EVENT_SOURCE)).text()).toMatch(/^retry: /)
})

it('keeps an open stream through an outage, and asks a new client to try again', () =>
  onFakeClock(async () => {
    const { queue, backend, get } = await startVideos({ onWarning() {} })
    const reading = (await get('a')).text()
    await pass(100)
    const outage = backend.inject({ verb: '*', kind: 'fail-request', times: Number.POSITIVE_INFINITY })
    expect((await get('a')).status).toBe(503)
    expect(await (await get('a', AS_EVENT_SOURCE)).text()).toMatch(/^retry: /)

    outage.remove()
    await queue.cancel('a')
    expect(eventsIn(await reading)).toMatchObject([{ state: 'ready' }, { state: 'cancelled' }])
  }))

it('leaves no timer when the client has gone', () =>
  onFakeClock(async () => {
    const { get } = await startVideos()
    const reader = (await get('a')).body.getReader()
    await reader.read()
    await reader.cancel()
    await tick()
    expect(vi.getTimerCount()).toBe(0)
  }))

it('counts as a waiter until its client leaves', async () => {
  const { get } = await startVideos()
  const open = () => get('a', undefined, { maxWaiters: 1 })
  const first = await open()
  expect((await open()).status).toBe(429)
  await first.body.cancel()
  await until('the place is free', async () => (await open()).status === 200)
})

it("refuses a topic, Node's request and a bad limit", async () => {
  const { queue, get } = await startVideos()
  await using topic = new Topic('news', { backend: memoryBackend() })
  await expect(messageEvents(topic, 'a', new Request('http://localhost/'))).rejects.toThrow('messageEvents.queue')
  await expect(messageEvents(queue, 'a', { url: '/', headers: {} })).rejects.toThrow(InvalidOptionError)
  await expect(get('a', undefined, { maxWaiters: 0 })).rejects.toThrow('messageEvents.maxWaiters')
})
