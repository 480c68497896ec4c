/** Each way to store a message stores its options as they were given, or refuses them. */

import { type EnqueueOptions, Queue, Topic } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { Schedules, Task, Workflow } from 'millrace/workflow'
import { describe, expect, it, onTestFinished } from 'vitest'
import { openStore } from '../support/cli/in-process.ts'

function open() {
  const backend = memoryBackend()
  onTestFinished(() => backend.close())
  return {
    backend,
    queue: new Queue('q', { backend, middleware: [{ enqueue: ({ entries }, next) => next(entries) }] }),
  }
}

/** Each door fulfils with its queue if that is not the given one. */
const DOORS: Record<string, (opened: ReturnType<typeof open>, options: EnqueueOptions) => Promise<unknown>> = {
  enqueue: ({ queue }, options) => queue.enqueue(1, options),
  enqueueAll: ({ queue }, options) => queue.enqueueAll([Object.assign(options, { payload: 1 })]),
  request: ({ queue }, options) => Promise.race([queue.request(1, options), queue.stats()]),
  async forward({ backend, queue }, options) {
    const from = new Queue('from', { backend })
    await from.enqueue(1)
    const delivery = await from.receive()
    await delivery?.forward(queue, 1, options).finally(delivery.release)
  },
  async publish({ backend }, options) {
    const topic = new Topic('t', { backend })
    const group = await topic.group('g')
    await topic.publish(1, options)
    return group
  },
  async schedule({ backend, queue }, options) {
    const schedules = new Schedules('s', { backend })
    await schedules.set('daily', queue, 1, Object.assign(options, { everyMs: 86_400_000 }))
    await schedules.runNow('daily')
  },
}

class Urgent {
  headers = new (class {
    a = 'b'
  })()
  get priority() {
    return 7
  }
}

describe.each(Object.entries(DOORS))('%s', (_, door) => {
  it('refuses headers that it would lose', async () => {
    for (const [headers, cause] of [
      [new Map([['a', 'b']]), 'Object.fromEntries()), not an instance of Map'],
      [new Headers({ a: 'b' }), 'Object.fromEntries()'],
      [new URLSearchParams('a=b'), 'Object.fromEntries()'],
      [Promise.resolve({ a: 'b' }), 'awaited'],
      [Object.create({ a: 'b' }), '"a" as an own property'],
    ])
      await expect(door(open(), { headers })).rejects.toThrow(cause)
  })

  it('stores the fields and the getters of a class', async () => {
    const opened = open()
    const other = await door(opened, new Urgent())
    const delivery = await (other instanceof Queue ? other : opened.queue).receive()
    expect([delivery?.priority, delivery?.headers.a]).toEqual([7, 'b'])
    await delivery?.ack()
  })
})

it('refuses options without fields, unless they are empty', async () => {
  const { queue } = open()
  await expect(queue.enqueue(1, new Date())).rejects.toThrow('enqueue must be an object with named fields')
  await expect(queue.configure({ limits: new Map([['maxLength', 1]]) })).rejects.toThrow('configure.limits must be')
  await expect(queue.enqueueAll(Array(1))).rejects.toThrow('entries[0] must be an object')
  for (const headers of [new Map(), new Headers(), Object.create(null)]) await queue.enqueue(1, { headers })
  expect(await queue.size()).toBe(3)
})

it('stores a limit that its object inherits', async () => {
  const { queue } = open()
  await queue.configure({ limits: Object.create({ maxLength: 1 }) })
  await expect(queue.enqueueAll([{ payload: 1 }, { payload: 2 }])).rejects.toThrow('maxLength is 1')
})

it('obeys a signal that the options inherit', async () => {
  const { backend, queue } = open()
  const options = Object.create({ signal: AbortSignal.abort() })
  for (const verb of ['tryReceive', 'receive', 'take'] as const)
    await expect(queue[verb](options)).rejects.toMatchObject({ name: 'AbortError' })
  for (const worker of [queue, new Task('t', { backend }), new Workflow('w', { backend })])
    expect(await worker.work(async () => {}, options)).toMatchObject({ acked: 0 })
  expect(await new Schedules('s', { backend }).work(options)).toMatchObject({ acked: 0 })
})

it('stores the ArrayBuffer of a codec as its bytes, and refuses a result that a file cannot hold', async () => {
  const codec = { name: 'own', encode: (value) => value, decode: (bytes) => [...bytes] }
  const { queue } = await openStore({ codec })
  await queue.enqueue(Uint8Array.of(1, 2).buffer)
  expect(await queue.take()).toEqual([1, 2])
  await expect(queue.enqueue([1, 2])).rejects.toThrow('its codec must return a Uint8Array')
})
