/** The manual's button, as its page prints it. */
import { readFileSync } from 'node:fs'
import { Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { expect, it } from 'vitest'

const PAGE = readFileSync(new URL('../../../docs/manual/queue.md', import.meta.url), 'utf8')
const [, RECIPE] = /## One job at a time.*?```js\n(.*?)```/s.exec(PAGE)
const press = new Function('scans', `return (async () => { ${RECIPE} })()`)

it('runs a waiting retry now, and leaves a running job alone', async () => {
  await using scans = new Queue('scans', { backend: memoryBackend() })
  await press(scans)
  await (await scans.receive()).requeue({ delayMs: 3_600_000 })
  await press(scans)
  const retry = await scans.tryReceive()
  expect(retry?.attempt).toBe(2)
  await press(scans)
  expect(await retry?.ack()).toBe('settled')
})

it('has a keepOpen that alone leaves a waiting retry waiting', async () => {
  await using scans = new Queue('scans', { backend: memoryBackend() })
  await scans.enqueue({}, { id: 'library' })
  await (await scans.receive()).requeue({ delayMs: 3_600_000 })
  await scans.enqueue({}, { id: 'library', ifExists: 'keepOpen' })
  expect(await scans.get('library')).toMatchObject({ state: 'delayed', attempts: 1 })
})
