import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { createInterface } from 'node:readline'
import { fileURLToPath } from 'node:url'
import { memoryBackend } from 'millrace/memory'
import { faultyBackend } from 'millrace/testing'
import { expect, it, onTestFinished } from 'vitest'
import { served } from '../support/http/client.ts'
import { queueOn } from '../support/queues.ts'

const WORKER = fileURLToPath(new URL('../../examples/http-worker.py', import.meta.url))

async function setUp(maxDeliveries: number) {
  const queue = queueOn<object>(faultyBackend(memoryBackend()), { maxDeliveries }, 'orders')
  const { server, base } = await served(queue, {
    authorize: ({ request }) => request.headers.get('authorization') === 'Bearer sesame',
  })
  const start = (program: string, ...args: string[]) => {
    const env = { ...process.env, URL: server.url, KEY: 'sesame', no_proxy: '*' }
    const child = spawn(program, args, { env, stdio: ['ignore', 'pipe', 'inherit'] })
    onTestFinished(() => void child.kill('SIGKILL'))
    return child
  }
  return { queue, base, start }
}

it('the walk-through with curl prints what it says', async () => {
  const page = readFileSync(new URL('../../docs/manual/http.md', import.meta.url), 'utf8')
  const section = page.split(/^## /m).find((text) => text.startsWith('A walk-through with curl')) ?? ''
  const script = [...section.matchAll(/^```sh\n(.*?)^```$/gms)].map(([, block]) => block).join('')
  const expected = [...script.matchAll(/^# (.*)$/gm)].map(([, line = '']) =>
    expect.stringMatching(new RegExp(`^${line.replaceAll(/[{}[\]]/g, '\\$&').replaceAll('…', '.*')}$`)),
  )
  const { start } = await setUp(5)
  const lines: string[] = []
  for await (const line of createInterface(start('sh', '-ec', script).stdout))
    if (lines.push(line) === expected.length) break
  expect(lines).toEqual(expected)
  expect(lines).toHaveLength(7)
})

it('the worker in Python acks and fails messages, in 30 lines', async () => {
  const { queue, base, start } = await setUp(1)
  await queue.enqueueAll([
    { id: 'bad', payload: {} },
    { id: 'good', payload: { sku: 'Ä-1' } },
  ])
  const exited = once(start('python3', WORKER, base), 'exit')
  expect(await Promise.race([queue.outcome('good'), exited])).toEqual({ state: 'done', result: { shipped: 'Ä-1' } })
  expect(await queue.outcome('bad')).toEqual({ state: 'dead', reason: "KeyError('sku')" })
  expect(readFileSync(WORKER, 'utf8').trimEnd().split('\n').length).toBeLessThanOrEqual(30)
})
