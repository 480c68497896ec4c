/** The answers of the routes stay true while the store moves on. */
import { NonRetryableError, Workflow } from 'millrace/workflow'
import { expect, it } from 'vitest'
import { workOn } from '../../support/diagnosis/shop.ts'
import { bury, operatorOf, storeOf, times } from '../../support/http/routes/operator.ts'
import { expectStats, queueOn } from '../../support/queues.ts'

const HOUR_MS = 3_600_000

function setUp(options = {}) {
  const backend = storeOf('memory')
  const queue = queueOn(backend, options, 'q')
  const failNext = async (reason: string, delayMs = HOUR_MS) => (await queue.receive()).requeue({ delayMs, reason })
  const fail = async (reasons: readonly string[]) => {
    await queue.enqueueAll(reasons.map((_, at) => ({ id: `r${at}`, payload: at })))
    for (const reason of reasons) await failNext(reason)
  }
  return { backend, queue, fail, failNext, ...operatorOf(backend) }
}

it.each([
  ['run-retries', 'ready'],
  ['give-up-retries', 'dead'],
])('%s follows the messages that have failed again with the listed error, and no others', async (route, state) => {
  const { queue, fail, failNext, ask } = setUp()
  await fail(['declined', 'declined', 'declined'])
  const { retries } = await ask('/queues/q/retries')
  await queue.retry('r0').then(() => failNext('declined', 2 * HOUR_MS))
  await queue.retry('r1').then(() => failNext('timeout', 2 * HOUR_MS))
  await queue.enqueue(0).then(() => failNext('declined'))
  expect(await ask(`/queues/q/${route}`, { retries, error: 'declined', endedRetriesTotal: 0 })).toEqual({
    count: 2,
  })
  await expectStats(queue, { delayed: 2, [state]: 2 })
})

it('an old give-up leaves a message that a colleague has given up and requeued', async () => {
  const { queue, fail, failNext, ask } = setUp()
  await fail(['declined'])
  const request = { retries: (await ask('/queues/q/retries')).retries, endedRetriesTotal: 0 }
  await ask('/queues/q/give-up-retries', request)
  await queue.retry('r0').then(() => failNext('declined', 2 * HOUR_MS))
  expect(await ask('/queues/q/give-up-retries', request)).toEqual({ count: 0 })
})

it('a finding names the commonest error of the retries, although those of a rarer one are due first', async () => {
  const { fail, ask } = setUp()
  await fail([...times(30, () => 'rare'), ...times(70, () => 'common')])
  const { findings, retryCount } = await ask('/queues/q/history')
  expect(findings).toMatchObject([
    { remedy: { text: expect.stringContaining('(70 of 100)'), action: { error: 'common' } } },
  ])
  expect(retryCount.count).toBe(100)
})

it('a resume of a key ignores the new pause of another key, but not its own', async () => {
  const { queue, ask } = setUp({ perKey: {} })
  const resume = (key: string) => ask('/queues/q/resume', { key, pausesTotal: 1, pausedCount: 1 })
  await queue.pause({ key: 'acme' })
  expect(await resume('acne')).toMatchObject({ wasNotPaused: true })
  await queue.pause({ key: 'bolt' })
  expect(await resume('acme')).toEqual({ paused: false })
  await queue.pause({ key: 'acme' })
  expect(await resume('acme')).toEqual({ wasPausedAgain: true })
})

it('a repair stores a payload of null if the request says that it has one', async () => {
  const { queue, ask } = setUp()
  await bury(queue, ['declined'])
  await ask('/queues/q/requeue-dead', { ids: ['d0'], payload: null, hasPayload: true })
  expect((await queue.get('d0')).payload).toBeNull()
})

it('a run whose retry waits for a worker counts as running', async () => {
  const { backend, ask } = setUp()
  const order = workOn(new Workflow('order', { backend }), (run) =>
    run.do('ship', () => Promise.reject(new NonRetryableError('no'))),
  )
  await order.start(null, { id: 'a' }).then(() => order.outcome('a'))
  await order.pause().then(() => order.retry('a'))
  expect((await ask('/workflows')).workflows[0].runs.counts).toMatchObject({ running: 1, failed: 0 })
  expect((await ask('/workflows/order/failed-groups')).count).toBe(0)
})
