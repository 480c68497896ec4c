/** An import of 10,000 rows, whose process ends again and again. `MILLRACE_SCALE=5` makes twenty deploys and twenty kills. */
import { mkdtempSync, readFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Queue } from 'millrace'
import { describe, expect, it } from 'vitest'
import { range } from '../../../conformance/wait.ts'
import { bundled } from '../../support/bundled.ts'
import { Child } from '../../support/child.ts'
import { operatorOf } from '../../support/http/routes/operator.ts'
import { HANG_MS } from '../../support/real-time.ts'
import { KINDS, startStores } from '../../support/releases/stores/stores.ts'
import { scaled } from '../../support/scale.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'

ignoreStalls()

const ROWS = 10_000
const ENDS = range(scaled(4), 1).map((number) => Math.floor((number * 0.8 * ROWS) / scaled(4)))
const importer = await bundled(new URL('children/importer.ts', import.meta.url))
const { empty } = await startStores({ withPostgres: true })

describe.each([...KINDS, 'postgres'] as const)('on %s', { timeout: scaled(2 * HANG_MS) }, (kind) => {
  async function setUp(maxDeliveries: number) {
    const store = empty(kind)
    const queue = new Queue('imports', { backend: store.backend(), maxDeliveries })
    await queue.enqueue(ROWS, { id: 'a' })
    const file = join(mkdtempSync(join(tmpdir(), 'import-')), 'rows')
    return {
      store,
      queue,
      start: (slowFrom: number) => new Child<number>(importer, [kind, store.url, file, `${slowFrom}`]),
      rows: () => readFileSync(file, 'utf8').trim().split('\n').map(Number),
    }
  }

  it(`an import handles each row once through ${ENDS.length} deploys, in one attempt`, async () => {
    const { queue, start, rows } = await setUp(1)
    for (const end of ENDS) {
      const worker = start(end)
      await worker.hear((row) => row >= end)
      worker.process.kill('SIGTERM')
      await worker.end()
    }
    await start(ROWS).end()
    expect(rows()).toEqual(range(ROWS))
    expect(await queue.explain('a')).toMatchObject({ state: 'done' })
  })

  it(`an import repeats only the rows since its stored cursor through ${ENDS.length} kills`, async () => {
    const { queue, start, rows } = await setUp(1)
    const storedCursor = async () => (await queue.explain('a')).cursor ?? 0
    const expected: number[] = []
    let cursor = 0
    for (const end of ENDS) {
      const worker = start(end)
      await expect.poll(storedCursor).toBeGreaterThan(Math.max(end, cursor))
      await worker.kill()
      // Ends the claim of the dead worker, in place of a wait for its lease.
      expect(await queue.retry('a')).toBe('reclaimed')
      expected.push(...range(rows().length - expected.length, cursor))
      cursor = await storedCursor()
    }
    await start(ROWS).end()
    expect(rows()).toEqual([...expected, ...range(ROWS - cursor, cursor)])
    expect(new Set(rows()).size).toBe(ROWS)
  })

  it('a cursor outlasts the end of a lease, and a release through another server', async () => {
    const { store, queue } = await setUp(2)
    const [one, other] = [operatorOf(store.backend()), operatorOf(store.backend())]
    const first = await one.ask('/queues/imports/receive', {})
    await other.ask('/queues/imports/extend', { token: first.token, cursor: 1, leaseMs: 1 })
    const { token, attempt, cursor } = await one.ask('/queues/imports/receive', {})
    expect([attempt, cursor]).toEqual([2, 1])
    await other.ask('/queues/imports/extend', { token, cursor: 2 })
    await one.ask('/queues/imports/release', { token })
    expect(await queue.explain('a')).toMatchObject({ state: 'ready', cursor: 2 })
  })
})
