import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { expect, it } from 'vitest'
import { Rig } from '../../support/sources/memory/harness.ts'

setFlagsFromString('--expose-gc')
const collectGarbage = runInNewContext('gc') as () => void

function heapAfterCollection(): number {
  collectGarbage()
  return process.memoryUsage().heapUsed
}

/** Enqueues messages that fail once and then end, each in another way. Also reads their outcomes. */
async function pump(rig: Rig, rounds: number): Promise<void> {
  for (let round = 0; round < rounds; round += 1) {
    const ids = ['acked', 'dead', 'cancelled', 'dropped'].map((name) => `${name} ${rig.seq}`)
    await rig.put(...ids.map((id) => ({ id, delayMs: 1 })))
    rig.pass(1)
    for (const claim of await rig.claim(4)) await rig.requeue(claim, { reason: 'no' })
    const [acked, dead, cancelled, dropped] = ids as [string, string, string, string]
    const claims = await rig.claim(2)
    await rig.outcome(acked, true)
    await rig.ack(claims[0] as never)
    await rig.deadLetter(claims[1] as never)
    await rig.driver.purgeDead([dead], rig.token())
    await rig.driver.cancel(cancelled, rig.token())
    await rig.driver.purge(['ready'], 1, rig.token())
    for (const id of [acked, dropped]) await rig.outcome(id, true)
  }
}

it('a memory queue does not grow with the number of messages that it has handled', async () => {
  const rig = new Rig()
  await rig.configure({ retention: { outcomesMs: 1_000_000, maxOutcomes: 100 } })
  await pump(rig, 500)
  const before = heapAfterCollection()
  await pump(rig, 4_000)
  const grownBy = heapAfterCollection() - before
  expect(await rig.stats()).toMatchObject({ ready: 0, delayed: 0, claimed: 0, dead: 0 })
  // If the queue kept a record of each message, it would grow by more than this.
  expect(grownBy).toBeLessThan(400_000)
})
