/** A setting of `configure` holds until the options of the code change. The conformance suite shows that each store keeps it. */
import { Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { Workflow } from 'millrace/workflow'
import { expect, it, vi } from 'vitest'
import { onDriver } from '../../../src/diagnosis/open.js'

const rateOf = (limit: number, perMs = 1_000) => ({ rate: { limit, perMs } })

function setUp(name = 'q') {
  const [backend, onWarning] = [memoryBackend(), vi.fn()]
  const stored = () => onDriver(backend, name, (driver) => driver.settings({}))
  const start = (options) => new Queue(name, { backend, onWarning, ...options }).stats().then(stored)
  return { backend, onWarning, stored, start, operator: () => new Queue(name, { backend }) }
}

it.each([
  ['a lower rate', rateOf(2)],
  ['no rate', { rate: null }],
])('a restart of the same code keeps %s, and gives no warning', async (_, changes) => {
  const { start, operator, onWarning } = setUp()
  await start(rateOf(10))
  await operator().configure(changes)
  expect(await start(rateOf(10))).toMatchObject(changes)
  expect(onWarning).not.toHaveBeenCalled()
})

it('a deploy that changes one field of a rate stores the whole rate', async () => {
  const { start, operator } = setUp()
  await start(rateOf(10))
  await operator().configure(rateOf(100, 60_000))
  expect(await start(rateOf(20))).toMatchObject(rateOf(20))
})

it('a deploy that adopts the value of the operator gives no warning, and the next deploy may go back', async () => {
  const { start, operator, onWarning } = setUp()
  await start(rateOf(10))
  await operator().configure(rateOf(2))
  await start(rateOf(2))
  expect(onWarning).not.toHaveBeenCalled()
  expect(await start(rateOf(10))).toMatchObject(rateOf(10))
})

it("a worker's new limit does not let the restart of a producer undo the operator's other limit", async () => {
  const { start, operator } = setUp()
  await start({ limits: { maxLength: 10 } })
  await operator().configure({ limits: { maxLength: 99 } })
  await start({ limits: { maxClaimed: 3 } })
  expect(await start({ limits: { maxLength: 10 } })).toMatchObject({ limits: { maxLength: 99, maxClaimed: 3 } })
})

it("a deploy that changes one limit keeps the operator's other limit", async () => {
  const { start, operator } = setUp()
  await start({ limits: { maxClaimed: 10, maxLength: 1_000 } })
  await operator().configure({ limits: { maxClaimed: 2 } })
  const deployed = { limits: { maxClaimed: 10, maxLength: 2_000 } }
  for (const _ of ['deploy', 'restart'])
    expect(await start(deployed)).toMatchObject({ limits: { maxClaimed: 2, maxLength: 2_000 } })
})

it('a first maxDeliveries in the code counts as a change, also if it is the default', async () => {
  const { start, operator } = setUp()
  await operator().configure({ maxDeliveries: 3 })
  await operator().configure({ maxDeliveries: 4 })
  expect(await start({ maxDeliveries: 25 })).toMatchObject({ maxDeliveries: 25 })
})

it('an override is void after an earlier release has changed its setting', async () => {
  const { backend, start, operator } = setUp()
  await start({ maxDeliveries: 10 })
  await operator().configure({ maxDeliveries: 2 })
  await onDriver(backend, 'q', (driver) => driver.configure({ maxDeliveries: 5 }))
  expect(await start({ maxDeliveries: 10 })).toMatchObject({ maxDeliveries: 10 })
})

it("a restart keeps the operator's rate of a workflow", async () => {
  const { backend, stored } = setUp('@turns/order')
  await new Workflow('order', { backend, ...rateOf(10) }).start(1)
  await new Workflow('order', { backend }).configure(rateOf(2))
  await new Workflow('order', { backend, ...rateOf(10) }).start(2)
  expect(await stored()).toMatchObject(rateOf(2))
})
