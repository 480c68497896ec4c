/** The queue for dead letters is full or down, so the message stays in its own queue. */
import { consume, deadLetter, drain, flatMapPayload, mergeMap, pipe } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { describe, expect, it } from 'vitest'
import { intercepted } from '../../support/intercepted.ts'
import { quiet } from '../../support/pipelines.ts'
import { queueOn } from '../../support/queues.ts'

function decline(): never {
  throw new Error('no funds')
}

async function fullQueue(backend) {
  const queue = queueOn(backend, { limits: { maxLength: 1 } })
  await queue.enqueue('older')
  return queue
}

const TARGETS = {
  full: fullQueue,
  'full, on another backend': () => fullQueue(memoryBackend()),
  down: () => queueOn(intercepted({ enqueue: () => Promise.reject(new Error('no answer')) })),
}

const WORKERS = {
  'a handler throws': (flow) => consume(flow, decline, quiet),
  'a handler calls fail()': (flow) => consume(flow, ({ fail }) => fail(new Error('no funds')), quiet),
  'a part fails': (flow) =>
    drain(
      pipe(
        flow,
        flatMapPayload((rows) => rows),
        mergeMap(decline, 1),
      ),
      quiet,
    ),
  async 'a loop calls fail()'(flow) {
    for await (const delivery of flow) await delivery.fail(new Error('no funds'))
  },
}

describe.each(Object.keys(TARGETS))('if the other queue is %s', (target) => {
  it.each(Object.keys(WORKERS))('the dead letter keeps its own error when %s', async (worker) => {
    const [backend, warnings] = [memoryBackend(), [] as string[]]
    const home = queueOn(backend, { maxDeliveries: 1, onWarning: ({ message }) => warnings.push(message) })
    await home.enqueue([1], { id: 'a' })
    await WORKERS[worker](pipe(home.source({ until: 'empty' }), deadLetter({ to: await TARGETS[target](backend) })))
    expect(await home.get('a')).toMatchObject({ state: 'dead', reason: expect.stringContaining('Error: no funds') })
    expect(warnings.join()).toMatch(/QueueFullError|no answer/)
  })

  it('onFailure announces a dead letter only when the message has become one', async () => {
    const backend = memoryBackend()
    const home = queueOn(backend, { maxDeliveries: 3, onWarning() {} })
    await home.enqueue([1], { id: 'a' })
    const [to, nexts] = [await TARGETS[target](backend), [] as string[]]
    const onFailure = ({ next, delayMs }) => void nexts.push(delayMs > 0 ? `${next} later` : next)
    for (const _ of [1, 2, 3]) {
      await consume(pipe(home.source({ until: 'empty' }), deadLetter({ to, when: () => true })), decline, { onFailure })
      if (nexts.length < 3) await home.retry('a')
    }
    expect(nexts).toEqual(['retry later', 'retry later', 'dead-letter'])
    expect(await home.get('a')).toMatchObject({ state: 'dead', attempts: 3 })
  })
})

it('a message keeps the error of a part that setAside cannot store', async () => {
  const backend = memoryBackend()
  const home = queueOn(backend, { maxDeliveries: 1 })
  await home.enqueue([1], { id: 'a' })
  const setAside = { to: await fullQueue(backend), when: () => true }
  await drain(
    pipe(
      home.source(),
      flatMapPayload((rows) => rows, { setAside }),
      mergeMap(decline, 1),
    ),
    quiet,
  )
  expect((await home.get('a')).reason).toMatch(/QueueFullError.*Error: no funds/)
})
