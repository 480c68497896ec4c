import type { Backend } from 'millrace'
import { dashboard } from 'millrace/http'
import { type RunFilter, Workflow } from 'millrace/workflow'
import { expect, it, onTestFinished } from 'vitest'
import { onRecords } from '../../../src/diagnosis/open.ts'
import { CLEANUPS, messageForRun } from '../../../src/workflow/stored/record.ts'
import { STORES } from '../../support/differential/stores.ts'
import { all, on, range, until, viewOf } from '../../support/workflow/world.ts'

const KILOBYTE = 'x'.repeat(1_000)

function bytesIn(answer: unknown): number {
  if (ArrayBuffer.isView(answer)) return answer.byteLength
  if (typeof answer !== 'object' || answer === null) return String(answer).length
  return Object.values(answer).reduce((sum, each) => sum + bytesIn(each), 0)
}

/** The library and the page's route must list these runs, and get few bytes from the store for that. */
async function expectCheap(store: Backend, name: string, filter: RunFilter, ids: string[]): Promise<void> {
  let bytes = 0
  const backend = viewOf(store, async (_, call) => {
    const answer = await call()
    bytes += bytesIn(answer)
    return answer
  })
  const ops = dashboard({ backend, authorize: () => true })
  const request = new Request(`http://localhost/workflows/${name}/runs?${new URLSearchParams(filter)}`)
  const listings = [
    () => all(new Workflow(name, { backend }).list(filter)),
    async () => (await (await ops.fetch(request)).json()).runs,
  ]
  for (const list of listings) {
    bytes = 0
    expect((await list()).map(({ id }) => id)).toEqual(ids)
    expect.soft(bytes, JSON.stringify(filter)).toBeLessThan(10_000)
  }
  await ops.close()
}

it.each(['memory', 'sqlite', 'postgres', 'redis'] as const)(
  'a listing reads no kept run, history or backlog that it does not show, on %s',
  async (kind) => {
    const store = await STORES[kind]()
    onTestFinished(store.stop)
    await on(store.client(), async ({ backend, flow, deploy, statsOf }) => {
      const runs = flow<string, string>()
      const expectListed = (filter: RunFilter, ids: string[]) => expectCheap(backend, runs.name, filter, ids)
      const stop = deploy(runs, async (run, input) => {
        if (input === 'fail') throw new Error('broken')
        return input === 'wait' ? run.waitFor('go') : input
      })
      for (const id of ['wait', 'fail']) await runs.start(id, { id })
      await Promise.all(range(120).map(() => runs.start(KILOBYTE)))
      await until(() => statsOf(runs).then(({ ready, claimed }) => ready + claimed === 0))
      await stop()
      // A worker that stops after many runs leaves their cleanups.
      const cleanups = range(1_100).map((n) => messageForRun(`r${n}`, CLEANUPS + n, { ids: [], series: [] }))
      await onRecords(backend, runs.name, (records) => records.store(cleanups))
      await expectListed({ state: 'running' }, ['wait'])
      await expectListed({ state: 'failed' }, ['fail'])

      await Promise.all(range(100).map((n) => runs.start(KILOBYTE, { id: `new\\${n}` })))
      await expectListed({ state: 'running', idPrefix: 'new', limit: 1 }, ['new\\99'])
      await expectListed({ state: 'running', idPrefix: 'wa' }, ['wait'])
    })
  },
)
