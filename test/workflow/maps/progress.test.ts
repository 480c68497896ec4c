import { runEvents } from 'millrace/http'
import { NonRetryableError, type RunEvent } from 'millrace/workflow'
import { expect, it } from 'vitest'
import { all, inVirtualTime, range, type World, wait } from '../../support/workflow/world.ts'
import { deskIn } from './desk.ts'

/** One input ends every 50 ms, for five seconds. Each tenth fails. */
async function startImport(world: World) {
  const save = async ({ payload }) => {
    await wait(50)
    if (payload % 10 === 0) throw new NonRetryableError('bad row')
  }
  const { queue } = deskIn(world, save)
  const order = world.flow(async (run) => void (await run.mapSettled('rows', queue, range(100), { concurrency: 1 })))
  await order.start(null, { id: 'r' })
  return order
}

const FINAL = { type: 'progress', step: 'rows', ended: 100, failures: 10, total: 100 }
const progressIn = (events: readonly RunEvent[]) => events.filter((event) => event.type === 'progress')

it('`watch` shows the progress of a map four times a second, and its final counts before its end', () =>
  inVirtualTime(async (world) => {
    const events = await all((await startImport(world)).watch('r'))
    const live = progressIn(events).slice(0, -1)
    const gaps = live.slice(1).map(({ at }, index) => at - live[index].at)
    expect(Math.min(...gaps)).toBeGreaterThanOrEqual(250)
    expect(live.length).toBeGreaterThanOrEqual(17)
    expect(events[0]).toMatchObject({ type: 'step-began' })
    expect(events.slice(-3)).toMatchObject([FINAL, { type: 'step-ended' }, { type: 'run-ended' }])
  }))

it('progress is not stored, so a late watcher gets only the final counts', () =>
  inVirtualTime(async (world) => {
    const order = await startImport(world)
    await order.outcome('r')
    expect(progressIn(await all(order.watch('r')))).toMatchObject([FINAL])
  }))

it('a watcher that resumes after a progress gets the present counts, and misses no stored event', () =>
  inVirtualTime(async (world) => {
    const order = await startImport(world)
    let after = 0
    for await (const { type, number } of order.watch('r')) {
      after = number
      if (type === 'progress') break
    }
    await wait(2_025)
    const events = await all(order.watch('r', { after }))
    expect(events[0]).toMatchObject({ type: 'progress', number: after, ended: 40 })
    expect(events.filter(({ type }) => type !== 'progress')).toMatchObject([
      { type: 'step-ended' },
      { type: 'run-ended' },
    ])
  }))

it('a map that stands still shows its counts once', () =>
  inVirtualTime(async ({ flow, task }) => {
    const idle = task<number, number>()
    const order = flow((run) => run.map('rows', idle, range(3)))
    await order.start(null, { id: 'r' })
    const watching = all(order.watch('r'))
    await wait(60_000).then(() => order.cancel('r'))
    expect(progressIn(await watching)).toMatchObject([
      { ended: 0, failures: 0, total: 3 },
      { ended: 3, failures: 3, total: 3 },
    ])
  }))

it('`runEvents` sends the progress to a browser', () =>
  inVirtualTime(async (world) => {
    const response = await runEvents(await startImport(world), 'r', new Request('http://localhost/'))
    const events = [...(await response.text()).matchAll(/^data: (.*)$/gm)].map(([, data]) => JSON.parse(data))
    expect(progressIn(events).length).toBeGreaterThan(10)
    expect(progressIn(events).at(-1)).toMatchObject(FINAL)
  }))
