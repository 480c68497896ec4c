/** The routes bound their work and their answers, however much the store holds. */
import { Schedules, Workflow } from 'millrace/workflow'
import { describe, expect, it, onTestFinished } from 'vitest'
import { bury, idsOf, inLetters, operatorOf, storeOf, times } from '../../support/http/routes/operator.ts'
import { queueOn } from '../../support/queues.ts'
import { until } from '../../support/wait.ts'

function setUp() {
  const backend = storeOf('memory')
  return { queue: queueOn(backend, {}, 'q'), ...operatorOf(backend) }
}

// A scan counts its own limits, so they do not depend on the store.
describe('a large queue on memory', () => {
  it('has its oldest and its newest dead letters read, and its largest groups shown', async () => {
    const { queue, ask, steps } = setUp()
    await bury(
      queue,
      times(10_400, (at) => (at < 10_390 ? `no ${inLetters(at)}` : 'fresh')),
    )
    const { groups, ungrouped, searched, total } = await ask('/queues/q/dead-groups')
    expect(searched).toBeLessThanOrEqual(10_200)
    expect([groups.length, groups[0].error, groups[0].count]).toEqual([100, 'fresh', 10])
    expect([ungrouped, total]).toEqual([searched - 109, 10_400])
    const counted = await steps('/queues/q/count-dead', { text: 'fresh' })
    expect([counted[0]?.count, counted.reduce((sum, { count }) => sum + count, 0)]).toEqual([0, 10])
    expect(await ask('/queues/q/search?text=no')).toMatchObject({ messages: { length: 100 }, searched: 100 })
  })

  it('has a bounded number of its large payloads read, and their beginnings shown', async () => {
    const { queue, ask, send } = setUp()
    const payload = 'x'.repeat(1_048_000)
    await bury(queue, ['needle'])
    for (let at = 0; at < 80; at += 1) await queue.enqueue(payload, { id: `m${at}` })
    const { messages, searched, total } = await ask('/queues/q/search?text=needle')
    expect([idsOf(messages), total]).toEqual([['d0'], 81])
    expect(searched).toBeLessThanOrEqual(75)
    expect((await (await send('/queues/q/messages?limit=100')).text()).length).toBeLessThan(50_000)
    const shown = (await ask('/queues/q/message?id=m0')).message.payload
    expect([shown.text.length, shown.bytes, shown.isCut]).toEqual([262_144, 1_048_002, true])
  })
})

it('lists at most a thousand schedules, and says so', async () => {
  const backend = storeOf('memory')
  const reports = queueOn(backend)
  await using schedules = new Schedules('shop', { backend })
  for (let at = 0; at < 1_005; at += 1) await schedules.set(`s${at}`, reports, 'a', { everyMs: 60_000 })
  expect(await operatorOf(backend).ask('/schedules')).toMatchObject({ schedules: { length: 1_000 }, hasMore: true })
})

it('shows a run of a thousand open steps, and explains ten of them', async () => {
  const backend = storeOf('sqlite')
  const queue = queueOn(backend)
  const wide = new Workflow<string>('wide', { backend })
  const stopped = new AbortController()
  const working = wide.work((run) => Promise.all(times(1_000, (at) => run.step(`s${at}`, queue, 'a'))), {
    signal: stopped.signal,
  })
  onTestFinished(async () => void (await Promise.all([stopped.abort(), working])))
  await wide.start('', { id: 'r' })
  await until('the run has its steps', async () => Boolean((await wide.status('r'))?.steps.length))
  const { status, waits } = await operatorOf(backend).ask('/workflows/wide/run?id=r')
  expect([status.steps.length, waits.length]).toEqual([1_000, 10])
})
