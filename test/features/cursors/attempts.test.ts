/** The attempts of a job that advances. `test/workflow/cases/jobs.ts` holds each store to the same rules. */
import { consume, type Delivery, type Failure } from 'millrace'
import { aroundEach, expect, it } from 'vitest'
import { onFakeClock, pass } from '../../support/fake-clock.ts'
import { memoryQueue } from '../../support/queues.ts'

aroundEach(onFakeClock)

/** Imports 1,000 rows, with one passing error in each hundred. */
async function importRows(options: { readonly advanceResetsAttempts?: boolean }) {
  const [failures, codes] = [[] as Failure[], [] as string[]]
  const { queue } = memoryQueue({ ...options, maxDeliveries: 5, onWarning: ({ code }) => codes.push(code) })
  await queue.enqueue('file', { id: 'a' })
  async function* rows({ cursor = 0 }: Delivery<unknown>) {
    for (let row = (cursor as number) + 1; row <= 1_000; row += 1) {
      yield row
      if (row % 100 === 0) throw new Error('passing')
    }
  }
  const stop = new AbortController()
  const onFailure = (failure: Failure) => void failures.push(failure)
  const working = queue.work(rows, { resumable: true, retry: { jitter: 0 }, onFailure, signal: stop.signal })
  await pass(60_000).then(() => stop.abort())
  await working
  return { end: await queue.explain('a'), delays: failures.map(({ next, delayMs }) => `${next} ${delayMs}`), codes }
}

it('an import outlasts ten failures, and waits the first delay after each', async () => {
  const { end, delays, codes } = await importRows({})
  expect([end.state, delays, codes]).toEqual(['done', Array(10).fill('retry 1000'), []])
})

it('with advanceResetsAttempts: false, the fifth failure ends an import', async () => {
  const { end, codes } = await importRows({ advanceResetsAttempts: false })
  expect([end, codes]).toMatchObject([{ state: 'dead', cursor: 500 }, []])
})

it('a job that returns to its first cursor keeps the reset that the store has seen', async () => {
  const { queue } = memoryQueue({ advanceResetsAttempts: true, maxDeliveries: 2 })
  await queue.enqueue('file', { id: 'a' })
  const first = await queue.receive()
  first?.advance('start')
  await first?.requeue()
  const nexts: string[] = []
  async function wander({ advance, extend }: Delivery<unknown>) {
    if (nexts.length > 0) return
    advance('elsewhere')
    await extend(60_000)
    advance('start')
    throw new Error('lost')
  }
  const onFailure = ({ next }: Failure) => void nexts.push(next)
  await consume(queue.source({ until: 'empty' }), wander, { retry: { baseMs: 0 }, onFailure })
  expect([nexts, (await queue.explain('a')).state]).toEqual([['retry'], 'done'])
})
