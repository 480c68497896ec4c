import { mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Queue } from 'millrace'
import { sqliteBackend } from 'millrace/sqlite'
import { expect, it } from 'vitest'
import { bundled } from '../../support/bundled.ts'
import { Child } from '../../support/child.ts'
import { endLeases } from '../../support/end-leases.ts'

const worker = await bundled(new URL('children/killed-worker.ts', import.meta.url))

it('a message that kills its process is the only dead letter', async () => {
  const path = join(mkdtempSync(join(tmpdir(), 'killing-')), 'queues.db')
  await using queue = new Queue('q', { backend: sqliteBackend(path) })
  await queue.enqueueAll(['a', 'b', 'killer', 'd'].map((id) => ({ id, payload: id })))
  async function runWorker(): Promise<string> {
    await endLeases(`sqlite:${path}`)
    return new Child(worker, [path]).end().then(() => 'done', String)
  }
  const ends = [await runWorker()]
  while (ends.length < 10 && ends.at(-1) !== 'done') ends.push(await runWorker())
  expect(ends).toEqual([...Array(5).fill(expect.stringContaining('SIGKILL')), 'done'])
  expect(await queue.stats()).toMatchObject({ ackedTotal: 3, dead: 1 })
  expect(await queue.explain('killer')).toMatchObject({ state: 'dead' })
})
