/** The `ends` of a retried map name each input that any pass has done, because a function refunds by them. */
import { type End, NonRetryableError, type StepError } from 'millrace/workflow'
import { expect, it } from 'vitest'
import { inVirtualTime, range, type World } from '../../support/workflow/world.ts'
import { deskIn, statesOf } from './desk.ts'

const TOTAL = 60
const ONLY_FIRST_FAILED = ['failed', ...Array(TOTAL - 1).fill('done')]

/** The first pass pays all inputs but the first. In each later pass the map is a `map`, which that input fails again. */
async function afterFirstPass(world: World, queueOptions = {}, mapOptions = {}) {
  const pay = ({ payload }) => payload || Promise.reject(new NonRetryableError('declined'))
  const desk = deskIn(world, pay, queueOptions)
  const seen = { ends: [] as End[], index: -1, inputs: range(TOTAL) as unknown[] }
  let isFirst = true
  const order = world.flow(async (run) => {
    const paying = run[isFirst ? 'mapSettled' : 'map']('pay', desk.queue, seen.inputs as number[], mapOptions)
    await paying.catch(({ ends, index }: StepError) => Object.assign(seen, { ends, index }))
    throw new Error('some have failed')
  })
  await order.start(null, { id: 'r' })
  await order.outcome('r')
  isFirst = false
  const retry = () => order.retry('r').then(() => order.outcome('r'))
  return { desk, order, seen, retry }
}

it('a retried map that fails while it waits for room names the inputs that were done before', () =>
  inVirtualTime(async (world) => {
    const { seen, retry, desk } = await afterFirstPass(world, { limits: { maxLength: 2 } })
    await retry()
    expect(statesOf(seen.ends)).toEqual(ONLY_FIRST_FAILED)
    expect(seen.ends.at(-1)).toEqual({ state: 'done', result: TOTAL - 1 })
    expect(desk.begun).toEqual([...range(TOTAL), 0])
  }))

it('so does each further retry, and the status counts those inputs', () =>
  inVirtualTime(async (world) => {
    const { seen, retry, order } = await afterFirstPass(world, { limits: { maxLength: 2 } })
    await retry().then(retry)
    expect(statesOf(seen.ends)).toEqual(ONLY_FIRST_FAILED)
    expect((await order.status('r'))?.steps).toMatchObject([{ sent: TOTAL, ended: TOTAL, failures: 1 }])
  }))

it('a retried map that cannot send its inputs names those that were done before, and still rejects', () =>
  inVirtualTime(async (world) => {
    const { seen, retry } = await afterFirstPass(world)
    seen.inputs[7] = 7n
    await retry()
    expect(statesOf(seen.ends)).toEqual(ONLY_FIRST_FAILED)
    expect(seen.index).toBe(0)
  }))

it('a later retry with other inputs is refused, although the last pass has reached no done input', () =>
  inVirtualTime(async (world) => {
    const { seen, retry, desk } = await afterFirstPass(world)
    seen.inputs[7] = 7n
    await retry()
    seen.inputs = range(TOTAL + 1)
    expect(await retry()).toMatchObject({ reason: expect.stringContaining('has run already, with other inputs') })
    expect(desk.begun).toHaveLength(TOTAL)
  }))
