import assert from 'node:assert/strict'
import { type Concern, waitingScenario } from '../kit.ts'
import { assertDepths, nextNow } from '../steps.ts'
import { soon } from '../wait.ts'

export const idling: Concern = {
  name: 'waiting until a queue is idle',
  scenarios: [
    waitingScenario('idle resolves after another process has ended the last message', async (bench) => {
      const queue = bench.queue()
      const peer = await bench.peer(queue)
      await peer.idle()
      await queue.enqueue('a', { id: 'a' })
      const idle = peer.idle().then(() => peer.stats())
      await (await nextNow(queue)).requeue({ delayMs: 3_600_000 })
      await queue.enqueue('b')
      const last = await nextNow(queue)
      await queue.cancel('a')
      await last.deadLetter('no')
      assert.equal((await soon('the queue is idle', idle)).dead, 1)
      await assertDepths(queue, { dead: 1 })
    }),
  ],
}
