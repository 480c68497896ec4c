/** The messages that a release has left in an outage, in `live/children/fill-outages.js`, go on under today's code. */
import * as library from 'millrace'
import { expect, it } from 'vitest'
import { all } from '../../../support/releases/stores/expectations.ts'
import type { Kind, Written } from '../../../support/releases/stores/stores.ts'
import { FIRST_UNSAVED_ROW, flowOf, HOOKS, refuse } from '../live/children/fill-outages.js'
import { BAD_ROWS, ROWS, range } from '../live/children/imports.js'
import { CENTURY_MS } from '../live/children/shop.js'

const QUIET = { handleSignals: false, publishReports: false, onFailure() {} }
const STOPPED = { name: 'AbortError', phase: 'unfinished' }

export function testOutages(written: Written, kind: Kind, release: string): void {
  async function open() {
    const backend = (await written(`${release}-outages`, kind)).backend()
    const work = (name: string, call: (payload: unknown) => unknown, options?: library.RunWorkerOptions) =>
      library.runWorker(flowOf(library, backend, name, call, { until: 'idle' }), { ...QUIET, ...options })
    async function callsOf(name: string) {
      const calls: unknown[] = []
      await work(name, (payload) => calls.push(payload))
      return calls
    }
    return { work, callsOf, queue: (name: string) => new library.Queue(name, { backend }) }
  }

  it('each message gets one call when its service is back', async () => {
    const { callsOf, queue } = await open()
    for (const [name, ids] of Object.entries({ hooks: HOOKS, lone: ['lone'], staged: ['staged'] })) {
      expect((await callsOf(name)).sort(), name).toEqual(ids)
      expect(await queue(name).stats(), name).toMatchObject({ ackedTotal: ids.length, dead: 0 })
    }
  })

  it('a file keeps the counts of its rows from before the outage', async () => {
    const { callsOf, queue } = await open()
    expect((await queue('file').explain('file')).parts).toMatchObject({ done: FIRST_UNSAVED_ROW - 1, setAside: 1 })
    const calls = await callsOf('file')
    const { setAsideIds: ids, ...counts } = calls.pop() as library.PartCounts
    expect(calls).toEqual(range(FIRST_UNSAVED_ROW, ROWS).filter((row) => !BAD_ROWS.includes(row)))
    expect(counts).toEqual({ done: ROWS - BAD_ROWS.length, setAside: BAD_ROWS.length })
    expect(await all(queue('bad-rows').peek({ ids }))).toMatchObject(BAD_ROWS.map((payload) => ({ payload })))
  })

  it('a message waits on while its service is down', async () => {
    const { work, queue } = await open()
    const stop = new AbortController()
    const options = { outlastOutages: { maxMs: CENTURY_MS }, signal: stop.signal, onFailure: () => stop.abort() }
    await expect(work('lone', refuse, options)).rejects.toMatchObject(STOPPED)
    expect(await all(queue('lone').peek({ ids: ['lone'] }))).toMatchObject([{ attempt: 1 }])
    expect(await queue('lone').stats()).toMatchObject({ dead: 0 })
  })

  it('the stored wait counts towards maxMs', async () => {
    const { work, queue } = await open()
    const stop = new AbortController()
    let failures = 0
    // A worker may read the log only after its first failure.
    const onFailure = () => ++failures === 2 && stop.abort()
    const options = { outlastOutages: { maxMs: 60_000 }, signal: stop.signal, onFailure }
    await work('lone', refuse, options).catch((error) => expect(error).toMatchObject(STOPPED))
    expect(await queue('lone').stats()).toMatchObject({ dead: 1 })
  })
}
