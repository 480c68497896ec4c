/** `endedAfter` takes the same times as `runAt`, in the library and in the CLI. Each interface rejects epoch seconds. */
import { dashboard } from 'millrace/http'
import { Workflow } from 'millrace/workflow'
import { expect, it, onTestFinished } from 'vitest'
import { millrace, openStore } from '../../support/cli/in-process.ts'
import { workOn } from '../../support/diagnosis/shop.ts'
import { all } from '../../support/workflow/world.ts'

async function withOneRun() {
  const { url, backend } = await openStore()
  const order = workOn(new Workflow('order', { backend }), async () => null)
  await order.start(null, { id: 'a' }).then(() => order.outcome('a'))
  const { endedAt } = await order.status('a')
  return { url, backend, order, before: Math.floor(endedAt) - 1_000, after: Math.ceil(endedAt) + 1_000 }
}

const iso = (at: number) => new Date(at).toISOString()

it('list takes each form of a time', async () => {
  const { order, before, after } = await withOneRun()
  const count = async (endedAfter) => (await all(order.list({ endedAfter }))).length
  for (const form of [Number, iso, (at) => new Date(at), Temporal.Instant.fromEpochMilliseconds])
    expect([await count(form(before)), await count(form(after))]).toEqual([1, 0])
  expect(await count(0)).toBe(1)
})

it('the CLI takes an ISO string, epoch milliseconds and 0', async () => {
  const { url, before, after } = await withOneRun()
  const isListed = async (time) => /order +a +done/.test((await millrace('runs', url, '--ended-after', `${time}`)).out)
  for (const time of [0, before, iso(before)]) expect(await isListed(time), `${time}`).toBe(true)
  for (const time of [after, iso(after)]) expect(await isListed(time), `${time}`).toBe(false)
})

it('the library, the CLI and the route reject epoch seconds', async () => {
  const { url, backend, order, before } = await withOneRun()
  const seconds = Math.floor(before / 1_000)
  const cure = 'multiply seconds by 1000'
  expect(() => order.list({ endedAfter: seconds })).toThrow(cure)
  expect(() => order.list({ endedAfter: new Date(seconds) })).toThrow(cure)
  expect(await millrace('runs', url, '--ended-after', `${seconds}`)).toMatchObject({
    code: 1,
    err: expect.stringContaining(cure),
  })

  const ops = dashboard({ backend, authorize: () => true })
  onTestFinished(ops.close)
  const response = await ops.fetch(new Request(`http://localhost/workflows/order/runs?endedAfter=${seconds}`))
  expect([response.status, await response.text()]).toEqual([400, expect.stringContaining(cure)])
})
