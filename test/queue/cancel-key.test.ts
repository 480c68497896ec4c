import { expect, it } from 'vitest'
import { programOf } from '../support/examples/recipes/excerpt.ts'
import { inVirtualTime, wait } from '../support/workflow/world.ts'

it('`cancel` refuses a key, and names a workflow', () =>
  inVirtualTime(async ({ task }) => {
    const refusal = { name: 'InvalidOptionError', message: expect.stringContaining('workflow.cancel(id)') }
    await expect(task().cancel({ key: 'anna' } as never)).rejects.toMatchObject(refusal)
  }))

it("the manual's recipe stops a key whose handlers ignore their signal and enqueue, and spares the others", () =>
  inVirtualTime(async ({ task }) => {
    const calls: unknown[] = []
    const pages = task<null, void>(
      async ({ key }) => {
        calls.push(key)
        await wait(250)
        if (key === 'anna') await pages.enqueueAll([0, 1].map(() => ({ payload: null, key })))
      },
      { perKey: {} },
    )
    await pages.enqueue(null, { key: 'anna' })
    await pages.enqueue(null, { key: 'ben', delayMs: 5_000 })
    await wait(1_100)
    await programOf({ page: 'manual/steering', from: 'await pages.pause({ key })' })({
      pages,
      key: 'anna',
      setTimeout: wait,
    })
    calls.length = 0
    await wait(10_000)
    expect(calls).toEqual(['ben'])
  }))
