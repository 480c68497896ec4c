import { execFile } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { promisify } from 'node:util'
import { dashboard } from 'millrace/http'
import { expect, it, onTestFinished } from 'vitest'
import { killAll, storeOf } from '../../support/http/routes/operator.ts'
import { queueOn } from '../../support/queues.ts'

it('the walk-through of the operating routes prints what it says', async () => {
  const page = readFileSync(new URL('../../../docs/manual/http.md', import.meta.url), 'utf8')
  const [, script = ''] = /^## Operate over HTTP$.*?^```sh\n(.*?)^```$/ms.exec(page) ?? []
  const expected = [...script.matchAll(/^# (.*)$/gm)].map(([, line = '']) =>
    expect.stringMatching(new RegExp(`^${line.replaceAll(/[{}[\].]/g, '\\$&').replaceAll('…', '.*')}$`)),
  )
  const backend = storeOf('sqlite')
  const orders = queueOn(backend, {}, 'orders')
  await orders.enqueueAll([1, 2].map((number) => ({ id: `order-${number}`, payload: `timeout after ${number}00 ms` })))
  await killAll(orders)
  await using ops = dashboard({
    backend,
    authorize: ({ request }) => request.headers.get('authorization') === 'Bearer key',
  })
  const server = createServer(ops.listener).listen(0, '127.0.0.1')
  onTestFinished(() => void server.close())
  await once(server, 'listening')
  const env = {
    PATH: process.env['PATH'],
    KEY: 'key',
    URL: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
  }
  const { stdout } = await promisify(execFile)('sh', ['-ec', script], { env })
  expect(stdout.trimEnd().split('\n')).toEqual(expected)
})
