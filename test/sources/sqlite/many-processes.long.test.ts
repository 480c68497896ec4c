/** Many processes on one host share one file. */
import { describe, expect, it } from 'vitest'
import { allBundled } from '../../support/bundled.ts'
import { Child } from '../../support/child.ts'
import { backendOn, connect, expectWhole, freshPath, queueOn } from '../../support/sources/sqlite/rig.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import { until } from '../../support/wait.ts'
import type { Consumed } from './children/consume.ts'
import type { Produced } from './children/enqueue.ts'

ignoreStalls()

const [consume = '', enqueue = '', busy = '', mockedTimers = ''] = await allBundled([
  new URL('./children/consume.ts', import.meta.url),
  new URL('./children/enqueue.ts', import.meta.url),
  new URL('./children/busy.ts', import.meta.url),
  new URL('./children/mocked-timers.ts', import.meta.url),
])

function handled(consumers: readonly Child<Consumed>[]): string[] {
  return consumers.flatMap(({ said }) => said.flatMap(({ ids }) => ids))
}

describe('eight consuming and two producing processes', () => {
  it('lose none of 1 000 messages and handle none twice, and the numbers add up', async () => {
    const path = freshPath()
    const consumers = Array.from({ length: 8 }, () => new Child<Consumed>(consume, [path]))
    await Promise.all(consumers.map((child) => child.hear()))
    const producers = ['a', 'b'].map((name) => new Child<Produced>(enqueue, [path, name, '500']))
    await Promise.all(consumers.map((child) => child.hear(({ holds }) => holds === true)))
    for (const child of consumers) child.tell('go')
    const produced = (await Promise.all(producers.map((child) => child.hear()))).flatMap(({ ids }) => ids)
    await Promise.all(producers.map((child) => child.end()))
    expect(produced).toHaveLength(1_000)
    const queue = queueOn(backendOn(path), {}, 'shared')
    await until('all are handled', () => handled(consumers).length >= 1_000)
    for (const child of consumers) child.tell('stop')
    for (const child of consumers) {
      const { released } = await child.hear((said) => said.released !== undefined)
      expect(released).toMatchObject({ abandoned: 0 })
      await child.end()
    }
    expect(handled(consumers).sort()).toEqual(produced.sort())
    expect(await queue.stats()).toMatchObject({
      ready: 0,
      claimed: 0,
      delayed: 0,
      dead: 0,
      enqueuedTotal: 1_000,
      ackedTotal: 1_000,
    })
    // Each process got the lock, and handled a part of the messages.
    for (const child of consumers) expect(handled([child]).length).toBeGreaterThan(0)
    expectWhole(connect(path))
  })
})

describe('equal ids from two processes', () => {
  it('are stored once', async () => {
    const path = freshPath()
    const producers = ['a', 'a'].map((name) => new Child<Produced>(enqueue, [path, name, '300']))
    for (const child of producers) expect((await child.hear()).ids).toHaveLength(300)
    const queue = queueOn(backendOn(path), {}, 'shared')
    expect(await queue.stats()).toMatchObject({ ready: 300, enqueuedTotal: 300 })
    expectWhole(connect(path))
  })
})

it('four busy workers keep the log within its limit', async () => {
  const path = freshPath()
  const workers = Array.from({ length: 4 }, () => new Child<number>(busy, [path, '300']))
  for (const worker of workers) expect(await worker.hear()).toBeLessThan(22_000_000)
  expectWhole(connect(path))
})

it('a process works under the fake timers of node:test', async () => {
  const child = new Child<number>(mockedTimers, [freshPath()])
  expect(await child.hear()).toBe(1)
  await child.end()
})
