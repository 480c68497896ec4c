import { InvalidOptionError, json, Topic } from 'millrace'
import { messageEvents } from 'millrace/http'
import { memoryBackend } from 'millrace/memory'
import { expect, it, vi } from 'vitest'
import { onFakeClock, pass } from '../support/fake-clock.js'
import { memoryQueue } from '../support/queues.js'
import { tick, until } from '../support/wait.js'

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
  expect(eventsIn(await (await get('a')).text())).toMatchObject([{ state: 'dead', reason: 'out of ink' }])
})

it('sends the end although JSON cannot hold the result', async () => {
  const resultCodec = { ...json(), name: 'big', encode: (value) => Buffer.from(`${value}`), decode: () => 7n }
  const { queue, get } = await startVideos({ resultCodec })
  await (await queue.receive()).ack(7n)
  expect(eventsIn(await (await get('a')).text())).toMatchObject([
    { eventId: 'end', state: 'done', resultError: expect.stringContaining('BigInt') },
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
