/** A setting of `configure` holds until the options of the code change. The conformance suite shows that each store keeps it. */
import { Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { Workflow } from 'millrace/workflow'
import { describe, expect, it, vi } from 'vitest'
import { onDriver } from '../../../src/diagnosis/open.ts'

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

describe.each([
  ['limits', { maxLength: 5 }, { whenFull: 'reject' }, { whenFull: 'dropOldest' }],
  ['limits', {}, { maxPayloadBytes: 1_048_576 }, { maxPayloadBytes: 100 }],
  ['retention', {}, { outcomesMs: 3_600_000 }, { outcomesMs: 1_000 }],
  ['retention', {}, { maxDead: null }, { maxDead: 10 }],
  ['perKey', { concurrency: 1 }, { whenFailed: 'wait' }, { whenFailed: 'pass' }],
  ['rate', { limit: 1, perMs: 1_000 }, { perKey: false }, { perKey: true }],
  ['ageing', { stepMs: 1_000 }, { cap: 65_535 }, { cap: 5 }],
  ['history', {}, { maxMessages: 100_000 }, { maxMessages: 10 }],
])('%s %o, with the default %o', (name, base, byDefault, byOperator) => {
  const [unnamed, named, configured] = [{}, byDefault, byOperator].map((fields) => ({ [name]: { ...base, ...fields } }))

  it('a deploy that names the default undoes a configure, and warns', async () => {
    const { start, operator, onWarning } = setUp()
    await start(unnamed)
    await operator().configure(configured)
    expect(await start(named)).toMatchObject(named)
    expect(onWarning).toHaveBeenCalledOnce()
  })

  it.each([
    ['from the first start', []],
    ['since a deploy', [unnamed]],
  ])('a restart keeps a configure, if the code has named the default %s', async (_, earlier) => {
    const { start, operator } = setUp()
    for (const options of [...earlier, named]) await start(options)
    for (const changes of [configured, named, configured]) await operator().configure(changes)
    await start(unnamed)
    expect(await start(named)).toMatchObject(configured)
  })

  it('an upgrade keeps a configure of 0.16.0, which has not recorded what the code names', async () => {
    const { backend, start } = setUp()
    const declared = (await start(unnamed))[name]
    const value = { ...declared, ...byOperator }
    const changes = { [name]: value, overrides: { [name]: { declared, configured: value } } }
    await onDriver(backend, 'q', (driver) => driver.configure(changes))
    for (const _ of ['upgrade', 'restart']) expect(await start(named)).toMatchObject(configured)
  })
})

it('an upgrade keeps a rate that a configure of 0.16.0 has removed', async () => {
  const { backend, start } = setUp()
  const { rate } = await start(rateOf(10))
  const changes = { rate: null, overrides: { rate: { declared: rate, configured: null } } }
  await onDriver(backend, 'q', (driver) => driver.configure(changes))
  expect(await start({ rate })).toMatchObject({ rate: null })
})

it("a deploy that names a default keeps the operator's other fields", async () => {
  const { start, operator } = setUp()
  await start(rateOf(10))
  await operator().configure({ ...rateOf(2), limits: { maxLength: 9, whenFull: 'dropOldest' } })
  const deployed = await start({ rate: { ...rateOf(10).rate, perKey: false }, limits: { whenFull: 'reject' } })
  expect(deployed).toMatchObject({ ...rateOf(2), limits: { maxLength: 9, whenFull: 'reject' } })
})

it('a deploy that names the default of an ephemeral queue undoes a configure', async () => {
  const { start, operator } = setUp()
  await start({ ephemeral: true })
  await operator().configure({ limits: { maxLength: 5 } })
  const limits = { maxLength: 10_000 }
  expect(await start({ ephemeral: true, limits })).toMatchObject({ limits })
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
