/** The manual's short recipes for a service, as they are printed. */
import { Readable } from 'node:stream'
import { Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { faultyBackend, marbles } from 'millrace/testing'
import { range } from 'rxjs'
import { expect, it } from 'vitest'
import { programOf } from '../../../support/examples/recipes/excerpt.ts'
import { onFakeClock, pass } from '../../../support/fake-clock.ts'
import { stopAt, upTo } from '../../../support/pipelines.ts'

const TROUBLE_MS = 600_000
const unauthorised = programOf({ page: 'manual/outages', from: 'if (response.status === 401)' })
const sdk = programOf({ page: 'manual/outages', from: 'await openai.' })
const produce = programOf({ page: 'manual/queue', from: 'const enqueue =' })

/** Runs a worker on a message of one attempt, whose service fails for ten minutes. Fulfils with the instants of the calls. */
async function callsUntilDone(work: (orders: Queue, fails: () => boolean, signal: AbortSignal) => Promise<unknown>) {
  const calls: number[] = []
  await marbles(
    async ({ scheduler }) => {
      const orders = new Queue('orders', { backend: memoryBackend(), maxDeliveries: 1 })
      const { id } = await orders.enqueue('tea')
      const fails = () => {
        calls.push(scheduler.frame)
        return scheduler.frame < TROUBLE_MS
      }
      const working = work(orders, fails, stopAt(2 * TROUBLE_MS))
      expect((await orders.outcome(id)).state).toBe('done')
      await working.catch((error) => expect(error.name).toBe('AbortError'))
    },
    { maxFrames: 3 * TROUBLE_MS },
  )
  return calls
}

it('a 401 that is thrown as an Outage costs no attempt', async () => {
  const calls = await callsUntilDone((orders, fails, signal) =>
    orders.runWorker(() => unauthorised({ response: { status: fails() ? 401 : 200 } }), { signal }),
  )
  expect(calls.at(-1)).toBeGreaterThanOrEqual(TROUBLE_MS)
})

it("an SDK's 429 waits as long as its header says", async () => {
  const refusal = Object.assign(new Error('429'), { status: 429, headers: new Headers({ 'retry-after': '300' }) })
  const calls = await callsUntilDone((orders, fails, signal) => {
    const openai = { embeddings: { create: async () => fails() && Promise.reject(refusal) } }
    return orders.runWorker(({ payload, signal }) => sdk({ openai, payload, signal }), { signal })
  })
  expect(calls).toEqual([0, 300_000, 600_000])
})

it.each(['drop-request', 'fail-request'])(
  'the probe passes while idle and after each %s, and fails when a call hangs',
  (kind) =>
    onFakeClock(async () => {
      const backend = faultyBackend(memoryBackend())
      const orders = new Queue<number>('orders', { backend, leaseMs: 300_000 })
      const probe: { isAlive?: () => boolean } = {}
      const program = programOf({
        page: 'manual/production',
        from: 'let aliveAt',
        within: 'probe.isAlive = () => isAlive()\n$',
      })
      const working = program({ orders, probe, ship: ({ payload }) => pass(payload) })
      const expectAliveThroughTrouble = async () => {
        for (const _ of upTo(60)) expect(await pass(TROUBLE_MS / 60).then(probe.isAlive)).toBe(true)
      }
      await expectAliveThroughTrouble()

      await orders.enqueue(1_000)
      await pass(500)
      const outage = backend.inject({ verb: '*', kind, times: Number.POSITIVE_INFINITY })
      await expectAliveThroughTrouble()
      outage.remove()
      await expectAliveThroughTrouble()

      await orders.enqueue(TROUBLE_MS)
      await pass(100_000)
      expect(probe.isAlive()).toBe(false)
      await Promise.allSettled([orders.close(), working])
    }),
)

it('a stream and an Observable wait for room in a queue', () =>
  onFakeClock(async () => {
    await using rows = new Queue('rows', { backend: memoryBackend(), limits: { maxLength: 2 } })
    const producing = produce({ rows, stream: Readable.from(upTo(4)), observable: range(4, 4) })
    for (const row of upTo(8)) expect(await pass(10).then(() => rows.take())).toBe(row)
    await producing
  }))
