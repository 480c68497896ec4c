/** The files that a release has begun in `live/children/fill-imports.js` resume under today's code. Its limits and reports count too. */
import * as library from 'millrace'
import { expect, it } from 'vitest'
import { millrace } from '../../../support/cli/in-process.ts'
import { all } from '../../../support/releases/stores/expectations.ts'
import type { Kind, Written } from '../../../support/releases/stores/stores.ts'
import { WITH_OUTAGES } from '../../../support/releases/versions.ts'
import { limitedCalls } from '../live/children/fill-imports.js'
import { importFile, ROWS, range, rowOf, UNNAMED_TWINS } from '../live/children/imports.js'

const from = (first: number, verb = 'save') => range(first, ROWS).map((n) => `${verb} ${n}`)

/** For each queue: the effects that its file still lacks, and the pages that hold them. */
const REST: Record<string, { effects: string[]; fetched?: number[] }> = {
  rows: { effects: from(5) },
  crashed: { effects: from(5) },
  gap: { effects: ['save 2', ...from(7)] },
  rich: { effects: from(5) },
  by: { effects: from(5) },
  pages: { effects: from(6), fetched: [1, 2] },
  parts: { effects: [...from(5), 'finish'] },
  'paged-parts': { effects: [...from(6), 'finish'], fetched: [1, 2] },
  'first-of-two': { effects: [...from(5, 'check'), ...from(0), 'finish'] },
  'second-of-two': { effects: [...from(5), 'finish'] },
  'after-two': { effects: ['finish'] },
  'named-two': { effects: [...from(5), 'finish'] },
  'mixed-two': { effects: from(5) },
  broadcast: { effects: ['index'] },
}

export function testImports(written: Written, kind: Kind, release: string): void {
  async function open() {
    const store = await written(`${release}-imports`, kind)
    const backend = store.backend()
    return { url: store.url, backend, queue: (name: string) => new library.Queue(name, { backend }) }
  }

  it('each half-done file gets its other rows once, and only twin splits without names may warn', async () => {
    const { backend, queue } = await open()
    for (const [name, rest] of Object.entries(REST)) {
      const warnings = WITH_OUTAGES.includes(release) && UNNAMED_TWINS.includes(name) ? ['MILLRACE_STALLED'] : []
      expect(await importFile(library, backend, name), name).toEqual({ fetched: [], warnings, ...rest })
      expect(await queue(name).stats(), name).toMatchObject({ ackedTotal: 1, ready: 0, dead: 0 })
    }
  })

  it('a dead file resumes after its requeue', async () => {
    const { backend, queue } = await open()
    await queue('dead').deadLetters.requeueAll()
    expect(await importFile(library, backend, 'dead')).toEqual({ effects: from(5), fetched: [], warnings: [] })
  })

  it('a row that was set aside still counts, and is stored once', async () => {
    const { url, backend, queue } = await open()
    expect((await millrace('peek', url, 'set-aside')).out).toContain('4 parts done, 1 set aside')
    const { effects } = await importFile(library, backend, 'set-aside')
    expect(effects).toEqual(from(5).filter((effect) => effect !== 'save 9'))
    expect(await all(queue('set-aside-bad').peek())).toMatchObject(
      [1, 9].map((n) => ({ payload: rowOf(n), headers: { 'millrace-id': 'file', 'millrace-part': `${n}` } })),
    )
  })

  it('a shared limit keeps the calls and the cooldown of each key', async () => {
    const { url, backend, queue } = await open()
    const limitOf = async (key: string) => JSON.parse((await millrace('limit', url, 'api', '--key', key, '--json')).out)
    expect(await limitOf('anna')).toMatchObject({ limit: 2, used: 2, cooldownMs: 0 })
    expect(await limitOf('carl')).toMatchObject({ limit: 2, used: 1, cooldownMs: 0 })
    expect((await limitOf('ben')).cooldownMs).toBeGreaterThan(0)

    const [limited, stop, called] = [queue('limited'), new AbortController(), [] as string[]]
    await limited.enqueueAll(['anna', 'dora'].map((payload) => ({ payload })))
    const steps = limitedCalls(library, backend, (key) => called.push(key) && stop.abort())
    await library.run(library.pipe(limited.source(), ...steps), { signal: stop.signal })
    expect(called).toEqual(['dora'])
  })

  it('the command draws the report of a worker', async () => {
    const { url } = await open()
    const queues = JSON.parse((await millrace('status', url, '--json')).out)
    const { pipelines } = queues.find(({ queue }) => queue === 'reported')
    const steps = Object.entries({ reported: 'source', render: 'stage', save: 'handler' }).map(([name, kind]) => ({
      name,
      kind,
    }))
    expect(pipelines).toMatchObject([{ workers: 1, steps }])
  })
}
