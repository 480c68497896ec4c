/** Threads and forks share a file, each with a connection of its own. */
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { Worker } from 'node:worker_threads'
import { describe, expect, it, onTestFinished } from 'vitest'
import { bundled } from '../../support/bundled.ts'
import { backendOn, connect, expectWhole, freshPath, queueOn } from '../../support/sources/sqlite/rig.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import { until } from '../../support/wait.ts'
import type { Worked } from './children/worker.ts'

ignoreStalls()

const program = await bundled(new URL('./children/worker.ts', import.meta.url))

interface Helper {
  readonly said: (Worked | 'started')[]
  stop(): Promise<unknown>
}

function thread(path: string): Helper {
  const worker = new Worker(program, { workerData: { path } })
  const said: Helper['said'] = []
  worker.on('message', (message) => said.push(message))
  const exited = once(worker, 'exit')
  // Not `terminate()`: better-sqlite3 aborts the whole process if that comes while it throws, as it does at each busy lock.
  const stop = () => {
    worker.postMessage('exit')
    return exited
  }
  onTestFinished(async () => void (await stop()))
  return { said, stop }
}

function forked(path: string): Helper {
  const child = fork(program, [path])
  const said: Helper['said'] = []
  child.on('message', (message) => said.push(message as Worked))
  onTestFinished(() => void child.kill('SIGKILL'))
  return {
    said,
    stop: () => {
      child.kill('SIGKILL')
      return once(child, 'exit')
    },
  }
}

const start = { 'a worker thread': thread, 'a fork': forked }

describe.each(Object.entries(start))('%s', (_, begin) => {
  it('shares the file with the main thread through a backend of its own', async () => {
    const path = freshPath()
    const backend = backendOn(path)
    const queue = queueOn(backend, {}, 'shared')
    await queue.stats()
    const helper = begin(path)
    await until('it has started', () => helper.said.length > 0)
    await queue.enqueue('0')
    await until('it has handled the first', async () => (await queue.stats()).ackedTotal === 1)
    const source = queue.source()
    const mine: string[] = []
    source.subscribe((delivery) => {
      mine.push(delivery.payload)
      void delivery.ack()
    })
    for (let index = 1; index < 400; index += 1) await queue.enqueue(`${index}`)
    await until('all are handled', async () => (await queue.stats()).ackedTotal === 400)
    await source.stop()
    await queue.enqueue('end')
    await until('it has ended', () => helper.said.length > 1)
    const theirs = (helper.said[1] as Worked).ids
    expect([...mine, ...theirs].map(Number).sort((a, b) => a - b)).toEqual(Array.from({ length: 400 }, (_, i) => i))
    expect(theirs.length).toBeGreaterThan(0)
    // The last message ended the helper's loop before it was settled, so it waits for its retry.
    const { ready, delayed, claimed, ackedTotal } = await queue.stats()
    expect([ready + delayed, claimed, ackedTotal]).toEqual([1, 0, 400])
    expectWhole(connect(path))
  })

  it('that is terminated at work does not disturb the others, and leaves the file intact', async () => {
    const path = freshPath()
    const queue = queueOn(backendOn(path), {}, 'shared')
    await queue.stats()
    const helper = begin(path)
    await until('it has started', () => helper.said.length > 0)
    const working = queue.enqueueAll(Array.from({ length: 300 }, (_, index) => ({ payload: `${index}` })))
    await until('it works', async () => (await queue.stats()).ackedTotal > 5)
    await helper.stop()
    await working
    // A fast helper may have handled all the others.
    await queue.enqueue('last')
    const { ackedTotal, claimed } = await queue.stats()
    expect(claimed).toBeLessThanOrEqual(1)
    expect(await queue.stats()).toMatchObject({ ready: 301 - ackedTotal - claimed, enqueuedTotal: 301 })
    expect((await queue.tryReceive())?.attempt).toBe(1)
    expectWhole(connect(path))
  })
})
