import assert from 'node:assert/strict'
import type { Delivery } from '../../src/contract/api/delivery.ts'
import { QueueFullError } from '../../src/contract/errors/errors.ts'
import { type Concern, having, scenario } from '../kit.ts'
import { assertDepths, drainPayloads, nextNow } from '../steps.ts'

const OPEN = { id: 'scan', ifExists: 'keepOpen' } as const

const ENDS: Readonly<Record<string, (delivery: Delivery<string>) => Promise<unknown>>> = {
  'an ack': (delivery) => delivery.ack(),
  'a dead letter': (delivery) => delivery.deadLetter('no'),
}

export const keepingOpen: Concern = {
  name: "ifExists: 'keepOpen'",
  needs: having('keepsOpen'),
  scenarios: [
    scenario('an id is a duplicate while its message is ready, claimed or delayed', async (bench) => {
      const queue = bench.queue()
      const add = async (payload: string) => (await queue.enqueue(payload, OPEN)).status
      assert.deepEqual([await add('first'), await add('when ready')], ['enqueued', 'duplicate'])
      const delivery = await nextNow(queue)
      assert.equal(await add('when claimed'), 'duplicate')
      await delivery.requeue({ delayMs: 3_600_000 })
      assert.equal(await add('when delayed'), 'duplicate')
      await assertDepths(queue, { delayed: 1, enqueuedTotal: 1 })
      for await (const { payload } of queue.peek()) assert.equal(payload, 'first')
    }),

    ...Object.entries(ENDS).map(([way, end]) =>
      scenario(`after ${way}, only one of several enqueues stores a new message`, async (bench) => {
        const queue = bench.queue()
        const peer = await bench.peer(queue)
        await queue.enqueue('old', OPEN)
        await end(await nextNow(queue))
        const batch = ['new', 'twice'].map((payload) => ({ payload, ...OPEN }))
        const answers = await Promise.all([queue.enqueueAll(batch), peer.enqueue('new', OPEN)])
        const statuses = answers.flat().map(({ status }) => status)
        assert.deepEqual(statuses.sort(), ['duplicate', 'duplicate', 'enqueued'])
        await assertDepths(queue, { ready: 1, dead: 0, enqueuedTotal: 2 })
        assert.deepEqual(await drainPayloads(queue), ['new'])
      }),
    ),

    scenario('a full queue refuses the new message, and keeps the dead letter', async (bench) => {
      const queue = bench.queue({ limits: { maxLength: 1 } })
      await queue.enqueue('old', OPEN)
      await (await nextNow(queue)).deadLetter('no')
      await queue.enqueue('other')
      await assert.rejects(queue.enqueue('new', OPEN), QueueFullError)
      await assertDepths(queue, { ready: 1, dead: 1 })
    }),
  ],
}
