import { Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { testDelivery, testRun, testRunStatus } from 'millrace/testing'
import { type Run, Workflow } from 'millrace/workflow'
import { describe, expect, it } from 'vitest'

describe('a test delivery', () => {
  it('answers as a real delivery does, before and after its settlement', async () => {
    await using queue = new Queue('q', { backend: memoryBackend() })
    await queue.enqueue('a')
    const answers = [await queue.receive(), testDelivery('a')].map(async (delivery) => {
      for (const cursor of [7, undefined]) delivery.advance(cursor)
      const before = [delivery.attempt, delivery.cursor, delivery.settled, await delivery.extend(1)]
      const settlements = [await delivery.ack(), await delivery.release()]
      delivery.advance(8)
      return [...before, ...settlements, delivery.cursor, delivery.settled, await delivery.extend(1)]
    })
    expect(await answers[1]).toEqual(await answers[0])
  })

  it('takes the members that the test names', async () => {
    const delivery = testDelivery('a', { attempt: 3, ack: async () => 'stale' })
    expect(delivery).toMatchObject({ payload: 'a', attempt: 3, deliveryCount: 3 })
    expect(await delivery.ack()).toBe('stale')
  })
})

describe('a test run', () => {
  async function pay(run: Run): Promise<unknown[]> {
    run.undo('refund', () => Promise.reject(new Error('an undo ran')))
    const charge = () => run.do('charge', ({ id }) => id)
    const ids = [await charge(), await charge(), run.uuid(), run.uuid()]
    await run.sleep('a day', 86_400_000)
    return [new Set(ids).size, run.changed('fees'), await run.waitFor('approval')]
  }

  it('runs a function without a store, and gives each step an id of its own', async () => {
    expect(await pay(testRun({ waitFor: async () => 'yes' }))).toEqual([4, true, 'yes'])
  })

  it('names the call that lacks an answer', async () => {
    await expect(pay(testRun())).rejects.toMatchObject({
      code: 'ERR_MILLRACE_UNSUPPORTED',
      message: expect.stringContaining('testRun({ waitFor })'),
    })
  })
})

describe('a test status', () => {
  it('is that of a run that has just been started', async () => {
    await using workflow = new Workflow('w', { backend: memoryBackend() })
    await workflow.start(1, { id: 'test' })
    const status = await workflow.status('test')
    const { instance, startedAt } = status
    expect(status).toMatchObject(testRunStatus({ input: 1, instance, startedAt }))
  })

  it('has the state of its end', () => {
    expect(testRunStatus({ end: { state: 'done', result: 1 } })).toMatchObject({ state: 'done', endedAt: 0 })
  })
})
