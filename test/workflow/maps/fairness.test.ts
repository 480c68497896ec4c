/** The messages of a run have its key and its priority, so the limits of their queue hold for its tenant. */
import type { Run, StepOptions } from 'millrace/workflow'
import { expect, it } from 'vitest'
import { inVirtualTime, range, type World, wait } from '../../support/workflow/world.ts'
import { deskIn } from './desk.ts'

/** Resolves to the key and the priority of a message of `step`, `map`, `mapSettled` and `undo`. */
async function fieldsOf(world: World, ofRun: object, options?: StepOptions) {
  const fields: unknown[] = []
  const { queue } = deskIn(world, ({ key, priority }) => void fields.push([key, priority]))
  const order = world.flow(async (run: Run) => {
    run.undo('undo', queue, 0, options)
    await run.step('step', queue, 0, options)
    await run.map('map', queue, [0], options)
    await run.mapSettled('mapSettled', queue, [0], options)
    throw new Error('undo it')
  })
  await order.outcome((await order.start(null, ofRun)).id)
  return fields
}

const ANNA = { key: 'anna', priority: 3 }

it.each([
  ['has the key and the priority of its run', ANNA, undefined, ['anna', 3]],
  ['of a plain run has neither', {}, undefined, [undefined, 0]],
  ['takes its own', ANNA, { key: 'host', priority: 7 }, ['host', 7]],
  ['opts out with `key: undefined` and `priority: 0`', ANNA, { key: undefined, priority: 0 }, [undefined, 0]],
  ['inherits beside other options', ANNA, { delayMs: 5, priority: undefined }, ['anna', 3]],
])('each message of a step %s', (_, ofRun, options, expected) =>
  inVirtualTime(async (world) => {
    expect(await fieldsOf(world, ofRun, options)).toEqual(Array(4).fill(expected))
  }),
)

it('a map keeps to the concurrency of its tenant', () =>
  inVirtualTime(async (world) => {
    const desk = deskIn(world, undefined, { perKey: { concurrency: 2 } })
    const crawl = world.flow((run) => run.map('pages', desk.queue, range(40)))
    await crawl.outcome((await crawl.start(null, { key: 'anna' })).id)
    expect(desk.mostAtOnce).toBe(2)
  }))

it('the one input of a second tenant lets one call begin before it at most', () =>
  inVirtualTime(async (world) => {
    const desk = deskIn(world, undefined, { perKey: {} }, { concurrency: 1 })
    const crawl = world.flow((run, pages: number[]) => run.map('pages', desk.queue, pages))
    await crawl.start(range(40), { key: 'anna' })
    await wait(15)
    const before = desk.begun.length
    await crawl.outcome((await crawl.start([-1], { key: 'ben' })).id)
    expect(desk.begun.indexOf(-1) - before).toBeLessThanOrEqual(1)
  }))
