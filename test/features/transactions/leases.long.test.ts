/** An ack in a transaction meets the end of its lease. These tests use bare drivers, because the engine would renew the leases. */
import { randomUUID } from 'node:crypto'
import type { SqlTransaction } from 'millrace'
import type { Claim } from 'millrace/driver'
import { expect, it } from 'vitest'
import { range } from '../../../conformance/wait.ts'
import { expectStats } from '../../support/queues.ts'
import { pause } from '../../support/real-time.ts'
import { startRig } from './rig.ts'

const { open, connect, begin } = await startRig()

function workerOn(queue: string) {
  const driver = connect().open(queue, { close: async () => {} })
  return {
    async claim(leaseMs = 600_000): Promise<Claim | undefined> {
      const token = { session: randomUUID(), seq: 1, floor: 1 }
      return (await driver.claim({ token, max: 1, leaseMs, take: false, consumer: 'test' })).claims[0]
    },
    shorten: ({ id, token }: Claim) => driver.renew([{ id, token, leaseMs: 50 }]),
    ack: (tx: SqlTransaction, { id, token }: Claim) => driver.asyncTransactions.ack(tx, { kind: 'ack', id, token }),
  }
}

it.each([
  ['COMMIT', { ackedTotal: 1, ready: 0 }],
  ['ROLLBACK', { ackedTotal: 0, ready: 1 }],
])('no worker gets a message whose lease ends while its ack waits, and the %s decides', async (end, counts) => {
  const [queue, tx] = [open(), await begin()]
  const [one, other] = [workerOn(queue.name), workerOn(queue.name)]
  await queue.enqueueAll(['a', 'b'].map((id) => ({ id, payload: id })))
  const claim = await one.claim()
  await one.ack(tx, claim)
  expect(await one.shorten(claim)).toMatchObject([{ state: 'renewed', leaseMs: 50 }])
  await pause(100)
  expect([await other.claim(), await other.claim()]).toMatchObject([{ id: 'b' }, undefined])
  await tx.query(end)
  await expect.poll(() => queue.stats()).toMatchObject({ claimed: 1, ...counts })
})

it('of an ack and the end of its lease, exactly one wins', async () => {
  const [queue, tx] = [open(), await begin()]
  const [one, other] = [workerOn(queue.name), workerOn(queue.name)]
  let ackedTotal = 0
  for (const round of range(30)) {
    await queue.enqueue(round)
    const claim = await one.claim(50)
    const acking = pause(30 + round).then(() => one.ack(tx, claim).finally(() => tx.query('COMMIT; BEGIN')))
    const [acked, taken] = await Promise.all([acking, pause(50).then(() => other.claim())])
    if (acked) expect(taken ?? (await other.claim())).toBeUndefined()
    else await expect.poll(async () => taken ?? other.claim()).toMatchObject({ id: claim.id })
    if (acked) ackedTotal += 1
  }
  await expectStats(queue, { ackedTotal, claimed: 30 - ackedTotal })
})
