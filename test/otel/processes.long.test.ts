import { mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Queue } from 'millrace'
import { openTelemetry } from 'millrace/otel'
import { sqliteBackend } from 'millrace/sqlite'
import { expect, it } from 'vitest'
import { bundled } from '../support/bundled.ts'
import { Child } from '../support/child.ts'
import { startSdk } from '../support/otel/sdk.ts'

const worker = await bundled(new URL('./children/worker.ts', import.meta.url))

it('a trace crosses into the process of a worker', async () => {
  const { spans } = startSdk()
  const file = join(mkdtempSync(join(tmpdir(), 'traced-')), 'jobs.db')
  await using orders = new Queue('orders', { backend: sqliteBackend(file), middleware: [openTelemetry()] })
  await orders.enqueue(1)
  const { traceId, spanId } = (await spans('send orders'))[0].spanContext()
  expect(await new Child(worker, [file]).hear()).toMatchObject([{ name: 'process orders', traceId, spanId }])
})
