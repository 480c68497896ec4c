import type { Backend } from 'millrace'
import { expect, it } from 'vitest'
import { diagnoseWorkflow } from '../../src/diagnosis/workflow-findings.ts'
import { shop, startAll } from '../support/diagnosis/shop.ts'
import { startStores } from '../support/releases/stores/stores.ts'
import { ignoreStalls } from '../support/steady-clock.ts'
import { viewOf } from '../support/workflow/world.ts'

ignoreStalls()

const { empty } = await startStores({ withPostgres: true })

/** Counts the messages that listings and reads answer. */
function counting(backend: Backend) {
  const count = { messages: 0 }
  const open: Backend['open'] = (name, owner) => {
    const driver = backend.open(name, owner)
    const list = driver.list.bind(driver)
    driver.list = async (...args) => {
      const page = await list(...args)
      count.messages += page.items.length
      return page
    }
    return driver
  }
  return { count, counted: { ...viewOf(backend, (_, call) => call()), open } as Backend }
}

it.each(['redis', 'sqlite', 'postgres'] as const)('finds troubles behind many other runs on %s', async (kind) => {
  const backend = empty(kind).backend()
  const { order, stop } = shop(backend, { keepMs: 30 * 86_400_000 })
  await startAll(order, 'wait a while', 1)
  await startAll(order, 'sleep', 300)
  for (const other of ['done', 'fail', 'wait']) await startAll(order, other, 2)
  await stop()
  const { count, counted } = counting(backend)
  expect(await diagnoseWorkflow(counted, 'order')).toMatchObject([
    { code: 'failing', sentence: expect.stringMatching(/^At least 2 runs have failed/) },
    { code: 'waiting', sentence: expect.stringMatching(/^At least 3 runs .* Run "wait a while-0"/) },
  ])
  expect(count.messages).toBeLessThanOrEqual(300)
})
