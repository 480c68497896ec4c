/** What a real SIGTERM does to the other flows of a process that has a `runWorker`. */
import { expect, it } from 'vitest'
import { bundled } from '../support/bundled.ts'
import { Child } from '../support/child.ts'

const program = await bundled(new URL('children/beside-worker.ts', import.meta.url))
const ABORTED = /ended with 1: .*AbortError.*gracefulShutdown\(\)/s

async function terminated(...names: string[]): Promise<Child<string>> {
  const child = new Child<string>(program, names)
  for (const name of names) await child.hear((said) => said === `${name} waits`)
  child.process.kill('SIGTERM')
  return child
}

it('drain finishes its queue', async () => {
  const child = await terminated('drain')
  await child.end()
  expect(child.said).toContain('drain goes on: 0 ready, 0 claimed')
})

it.each([
  'collect',
  'forEach',
  'run',
  'loop',
  'stream',
  'lastValue',
  'lastResult',
  'method',
  'byHand',
  'mergedCollect',
])('a %s that may have an end of its own does not reach its next statement', async (name) => {
  const child = await terminated(name)
  await expect(child.end()).rejects.toThrow(ABORTED)
  expect(child.said).toEqual([`${name} waits`, 'worker has ended'])
})

it.each(['callback', 'piped'])(
  "a subscriber gets its last results, and then the error in place of 'complete': %s",
  async (name) => {
    const child = await terminated(name)
    await expect(child.end()).rejects.toThrow(ABORTED)
    expect(child.said.toSorted()).toEqual([`${name} waits`, 'flushed 6', 'worker has ended'].toSorted())
  },
)

it('a subscriber without a callback for errors gets its last results, and finalize runs', async () => {
  const child = await terminated('subscriber')
  await child.end()
  expect(child.said).toEqual(expect.arrayContaining(['flushed 6', 'subscriber goes on: 24 ready, 0 claimed']))
  expect(child.said).not.toContain('subscriber is complete')
})

it('a worker that can only be a service ends quietly', async () => {
  const child = await terminated('work', 'toQueue', 'workflow', 'service')
  await child.end()
  for (const name of ['work', 'toQueue', 'service'])
    expect(child.said).toContain(`${name} goes on: 24 ready, 0 claimed`)
})

it('a service behind merge, retry, share or a Subject flushes, and ends quietly', async () => {
  const names = ['merged', 'retried', 'shared', 'relayed']
  const child = await terminated(...names)
  await child.end()
  expect(child.said.filter((said) => said === 'flushed 6')).toHaveLength(names.length)
  for (const name of names) expect(child.said).toContain(`${name} goes on: 24 ready, 0 claimed`)
})

it('a loop ends quietly if its program has chosen that end', async () => {
  const child = await terminated('quietLoop', 'stoppedLoop')
  await child.end()
  for (const name of ['quietLoop', 'stoppedLoop']) expect(child.said).toContain(`${name} goes on: 23 ready, 0 claimed`)
})

it.each(['flush', 'flushLoop'])("a %s that begins at the signal finishes before a loop's error", async (name) => {
  const child = await terminated('loop', name)
  await expect(child.end()).rejects.toThrow(ABORTED)
  expect(child.said).toContain(`${name} goes on: 0 ready, 0 claimed`)
})

it("a loop's error waits for the stop of another worker, and for its operators", async () => {
  const child = await terminated('loop', 'slowStop')
  await expect(child.end()).rejects.toThrow(ABORTED)
  expect(child.said.slice(-2)).toEqual(['flushed 7', 'slowStop goes on: 23 ready, 0 claimed'])
})
