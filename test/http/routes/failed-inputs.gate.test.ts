import { Task, Workflow } from 'millrace/workflow'
import { expect, it } from 'vitest'
import { workOn } from '../../support/diagnosis/shop.ts'
import { refusal } from '../../support/http/client.ts'
import { operatorOf, storeOf } from '../../support/http/routes/operator.ts'
import { DAY, range, untilStep, viewOf } from '../../support/workflow/world.ts'

const PAGE = '/workflows/imports/failed-inputs?id=r&step=rows'

/** The run `r` sends its rows, reports, and throws if rows have failed. It never checks its messages, so each value must come in a report. */
async function startImport(rows: readonly unknown[]) {
  const backend = storeOf('memory')
  const save = new Task('save', { backend, maxDeliveries: 1 })
  const imports = workOn(new Workflow('imports', { backend, checkMs: DAY }), async (run) => {
    const ends = await run.mapSettled('rows', save, rows)
    await run.do('report', () => {})
    if (ends.some(({ state }) => state !== 'done')) throw new Error('some rows have failed')
  })
  await imports.start(null, { id: 'r' })
  return { backend, save, imports }
}

it('a later page reads neither the earlier reports nor all the later ones', async () => {
  const { backend: store, imports } = await startImport(range(500).map(() => Number.NaN))
  await imports.outcome('r')
  let reports = 0
  const backend = viewOf(store, (verb, call, [ids]) => {
    if (verb === 'read') reports += (ids as string[]).filter((id) => id.startsWith('@step/')).length
    return call()
  })
  const { ask } = operatorOf(backend)
  expect(await ask(PAGE)).toMatchObject({ groups: [{ count: 500, firstIndex: 0 }], inputs: { length: 50 }, next: 50 })
  reports = 0
  expect(await ask(`${PAGE}&from=200`)).toMatchObject({
    groups: [],
    inputs: { 0: { index: 200 }, length: 50 },
    next: 250,
  })
  expect(reports).toBe(100)
})

it('lists the inputs that a worker has failed over HTTP, and retries them', async () => {
  const { backend, imports } = await startImport([{ name: 'ada' }, { name: 'bob' }])
  // The routes must not open the queue before it has its settings. They would not know that the first attempt is the last.
  await untilStep(imports, 'rows')
  const { ask, call } = operatorOf(backend)
  const settle = async (verb: string, more = {}) => {
    const { token } = await ask('/queues/save/receive', { timeoutMs: 10_000 })
    await ask(`/queues/save/${verb}`, { token, ...more })
  }
  await settle('ack').then(() => settle('fail', { reason: 'no address' }))
  await imports.outcome('r')
  expect((await ask(PAGE)).inputs).toMatchObject([
    { index: 1, reason: 'no address', input: { text: '{"name":"bob"}' } },
  ])
  expect((await operatorOf(backend, { hidePayloads: true }).ask(PAGE)).inputs[0]).not.toHaveProperty('input')

  const retry = '/workflows/imports/retry-run'
  expect(await call(retry, { id: 'r', step: 'rows' })).toMatchObject(refusal(400, 'INVALID_OPTION'))
  expect(await ask(retry, { id: 'r', step: 'rows', repeat: [] })).toMatchObject({ state: 'retrying' })
  await settle('ack')
  expect((await imports.outcome('r')).state).toBe('done')
})

it.each(['id=r', 'id=r&step=typo', 'id=r&step=rows&from=-1'])('refuses the query %s', async (query) => {
  const { backend, imports } = await startImport([Number.NaN])
  await imports.outcome('r')
  const { call } = operatorOf(backend)
  expect(await call(`/workflows/imports/failed-inputs?${query}`)).toMatchObject(refusal(400, 'INVALID_OPTION'))
})
