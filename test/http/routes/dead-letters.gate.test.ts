import { describe, expect, it } from 'vitest'
import type { DeadStep } from '../../../src/http/dashboard/answers.ts'
import { refusal } from '../../support/http/client.ts'
import { bury, idsOf, killAll, LOCAL_STORES, operatorOf, storeOf, times } from '../../support/http/routes/operator.ts'
import { expectStats, queueOn } from '../../support/queues.ts'
import { until } from '../../support/wait.ts'

const countsOf = (steps: readonly DeadStep[]) => steps.map(({ count }) => count)
const mixed = (count: number) =>
  times(count, (at) => (at % 3 === 0 ? `Timeout after ${at} ms` : `order ${at} is unknown`))

describe.each(LOCAL_STORES)('on %s', (kind) => {
  async function setUp(reasons: readonly string[]) {
    const backend = storeOf(kind)
    const queue = queueOn(backend, {}, 'q')
    await bury(queue, reasons)
    return { backend, queue, ...operatorOf(backend) }
  }

  it('groups errors that differ only in numbers, the largest group first', async () => {
    const { ask } = await setUp(mixed(9))
    expect(await ask('/queues/q/dead-groups')).toMatchObject({
      groups: [
        { error: 'order # is unknown', count: 6, newest: { id: 'd8' } },
        { error: 'Timeout after # ms', count: 3, newest: { id: 'd6' } },
      ],
      searched: 9,
      total: 9,
    })
    expect((await ask('/queues/q/dead-groups?text=timeout')).groups).toMatchObject([{ count: 3 }])
  })

  it('changes each group by its text, also that of a status and that of an empty reason', async () => {
    const { queue, ask } = await setUp(['HTTP 404', 'HTTP 503', '', ' \n'])
    const { groups } = await ask('/queues/q/dead-groups')
    expect(groups).toHaveLength(3)
    for (const { error, count } of groups) expect(await ask('/queues/q/purge-dead', { error })).toMatchObject({ count })
    await expectStats(queue, { dead: 0 })
  })

  it('counts without a change, and then changes the chosen letters in steps of the given size', async () => {
    const { queue, ask, steps } = await setUp(mixed(150))
    const error = 'Timeout after # ms'
    expect(await ask('/queues/q/count-dead', { error })).toEqual({
      count: 50,
      lastDeadAt: expect.any(Number),
      isDone: true,
    })
    await expectStats(queue, { dead: 150 })
    expect(countsOf(await steps('/queues/q/requeue-dead', { error, limit: 20 }))).toEqual([20, 20, 10])
    expect(idsOf((await ask('/queues/q/messages')).messages)).toEqual(times(50, (at) => `d${3 * at}`))
    expect(countsOf(await steps('/queues/q/purge-dead', { text: 'ORDER 1' }))).toEqual([42])
    expect(countsOf(await steps('/queues/q/purge-dead', { all: true }))).toEqual([58])
    await expectStats(queue, { ready: 50, dead: 0, purgedTotal: 100 })
  })

  it('takes each id once, and passes over those that are no dead letters', async () => {
    const { queue, steps } = await setUp(mixed(4))
    await queue.enqueue('a', { id: 'alive' })
    const ids = ['d0', 'd0', 'alive', 'none', 'd2', 'd3']
    expect(countsOf(await steps('/queues/q/count-dead', { ids }))).toEqual([3])
    expect(countsOf(await steps('/queues/q/purge-dead', { ids, limit: 2 }))).toEqual([2, 1])
    await expectStats(queue, { ready: 1, dead: 1 })
  })

  it.each([{ all: true as const }, { ids: times(10, (at) => `d${at}`) }])(
    'ends although the requeued letters die again between the steps: %j',
    async (selection) => {
      const { queue, steps } = await setUp(mixed(10))
      const taken = await steps('/queues/q/requeue-dead', { ...selection, limit: 4 }, () => killAll(queue))
      expect(countsOf(taken)).toEqual([4, 4, 2])
    },
  )

  it('leaves the letters alone that have died since the count', async () => {
    const { queue, ask } = await setUp(mixed(3))
    const { lastDeadAt: diedUntil } = await ask('/queues/q/count-dead', { all: true })
    await until('the clock has moved', () => Date.now() > diedUntil + 2)
    await queue.deadLetters.requeue('d0')
    await bury(queue, ['later'], 'new')
    expect(await ask('/queues/q/purge-dead', { ids: ['d0', 'd1'], diedUntil })).toMatchObject({ count: 1 })
    expect(await ask('/queues/q/purge-dead', { all: true, diedUntil })).toMatchObject({ count: 1, isDone: true })
    expect(idsOf((await ask('/queues/q/messages?state=dead')).messages)).toEqual(['d0', 'new0'])
  })

  it.each(['reject', 'dropOldest'] as const)(
    'fills a queue with whenFull %s, then refuses, and loses nothing',
    async (whenFull) => {
      const { queue, ask, call } = await setUp(mixed(10))
      await queue.configure({ limits: { maxLength: 7, whenFull } })
      const { count, after } = await ask('/queues/q/requeue-dead', { all: true })
      expect(count).toBe(7)
      expect(await call('/queues/q/requeue-dead', { all: true, after })).toMatchObject(refusal(429, 'QUEUE_FULL'))
      expect(await call('/queues/q/retry', { id: 'd9' })).toMatchObject(refusal(429, 'QUEUE_FULL'))
      await expectStats(queue, { ready: 7, dead: 3, droppedTotal: 0 })
      await queue.purge()
      expect(await ask('/queues/q/requeue-dead', { all: true, after })).toMatchObject({ count: 3, isDone: true })
    },
  )

  it('refuses an empty or a double selection, and a cursor of another scan', async () => {
    const { queue, ask, call } = await setUp(mixed(3))
    const { after } = await ask('/queues/q/count-dead', { all: true, limit: 1 })
    const empty = [{}, { text: '' }, { error: '' }, { ids: [] }, { ids: [''] }, { all: false }, { text: null }]
    const others = [{ all: true, text: 'a' }, { all: true, limit: 0 }, { ids: times(1_001, String) }]
    const cursors = [after, '', '1', 7].map((each) => ({ all: true, after: each }))
    for (const body of [...empty, ...others, ...cursors])
      expect(await call('/queues/q/purge-dead', body), JSON.stringify(body)).toMatchObject(
        refusal(400, 'INVALID_OPTION'),
      )
    await expectStats(queue, { dead: 3 })
  })
})
