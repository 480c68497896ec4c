import type { Backend } from 'millrace'
import { dashboard, runEvents } from 'millrace/http'
import { memoryBackend } from 'millrace/memory'
import { type Run, type RunEvent, Workflow } from 'millrace/workflow'
import { describe, expect, it } from 'vitest'
import { onFakeClock, pass } from '../../support/fake-clock.ts'
import { all, counted, inVirtualTime, on, range, viewOf, wait } from '../../support/workflow/world.ts'

async function talkAndWait(run: Run, values: readonly unknown[]): Promise<void> {
  for (const value of values) await run.do('talk', ({ emit }) => emit(value))
  await run.waitFor('go')
}

/** Follows the run `r` to its end, and fulfils with the numbers of its events. */
type Follow = (after: number) => Promise<number[]>

function overHttp(name: string, answer: (request: Request) => Promise<Response>): Follow {
  return async (after) => {
    const headers = { 'last-event-id': String(after) }
    const response = await answer(new Request(`http://localhost/workflows/${name}/run-events?id=r`, { headers }))
    return [...(await response.text()).matchAll(/^id: (\d+)/gm)].map(([, number]) => Number(number))
  }
}

const DOORS: Record<string, (backend: Backend, name: string) => Follow> = {
  watch(backend, name) {
    const workflow = new Workflow(name, { backend })
    return async (after) => (await all(workflow.watch('r', { after }))).map(({ number }) => number)
  },
  runEvents(backend, name) {
    const workflow = new Workflow(name, { backend })
    return overHttp(name, (request) => runEvents(workflow, 'r', request))
  },
  dashboard: (backend, name) => overHttp(name, dashboard({ backend, authorize: () => true }).fetch),
}

describe.each(Object.entries(DOORS))('through %s', (_, open) => {
  /** Counts the calls of the first 20 quiet seconds, and of the next 10. Each watcher must get its own events. */
  async function callsOf(watchers: number, gapMs: number): Promise<{ first: number; next: number }> {
    const cost = { first: 0, next: 0 }
    await on(memoryBackend(), async (world) => {
      const agent = world.flow(talkAndWait)
      await agent.start(range(8), { id: 'r' }).then(() => pass(1_000))
      const { backend, calls } = counted(world.backend)
      const follow = open(backend, agent.name)
      const streams = range(watchers).map((n) =>
        gapMs ? pass(n * gapMs).then(() => follow(n * 100)) : follow(n * 100),
      )
      cost.first = await pass(20_000).then(() => calls.splice(0).length)
      cost.next = await pass(10_000).then(() => calls.length)
      await agent.send('r', 'go')
      const numbers = (await all(agent.watch('r'))).map(({ number }) => number)
      expect(await Promise.all(streams)).toEqual(range(watchers).map((n) => numbers.filter((each) => each > n * 100)))
    })
    return cost
  }

  it.each([0, 170])('100 watchers that join %i ms apart cost the store what one does', (gapMs) =>
    onFakeClock(async () => {
      const [one, many] = [await callsOf(1, gapMs), await callsOf(100, gapMs)]
      expect(many.first).toBe(one.first)
      expect([one.next, many.next]).toEqual([10, 10])
    }),
  )
})

it('a stalled watcher holds up no other, and later reads from the store what the cache has dropped', () =>
  inVirtualTime(async (world) => {
    const agent = world.flow(async (run) => {
      for (const _ of range(20)) {
        await run.sleep('think', 1_000)
        await run.do('talk', ({ emit }) => emit('x'.repeat(500_000)))
      }
    })
    await agent.start(null, { id: 'r' })
    const { backend, calls } = counted(world.backend)
    const reader = new Workflow(agent.name, { backend })
    const stalled = reader.watch('r')[Symbol.asyncIterator]()
    const { value: first } = await stalled.next()
    const events = await all(reader.watch('r'))
    calls.length = 0
    expect([first, ...(await all({ [Symbol.asyncIterator]: () => stalled }))]).toEqual(events)
    expect(calls).toContain('read')
  }))

it('each watcher gets its own copy of a value', () =>
  inVirtualTime(async ({ flow }) => {
    const agent = flow((run) => run.do('talk', ({ emit }) => emit({ words: 1 })))
    await agent.start(null, { id: 'r' })
    const [[, one], [, other]] = await Promise.all([all(agent.watch('r')), all(agent.watch('r'))])
    one.value.words = 2
    expect(other.value).toEqual({ words: 1 })
  }))

it('a shared read outlives the watcher that began it, and its old answer does not end a later watcher', () =>
  inVirtualTime(async ({ flow, backend }) => {
    const agent = flow(async () => {})
    const slow = viewOf(backend, async (_, call) => (await Promise.all([call(), wait(100)]))[0])
    const reader = new Workflow(agent.name, { backend: slow })
    const early = reader.watch('r').subscribe()
    await wait(10).then(() => agent.start(null, { id: 'r' }))
    const events = all(reader.watch('r'))
    await wait(10).then(() => early.unsubscribe())
    expect(await events).toMatchObject([{ type: 'run-ended' }])
  }))

it('a watcher of a new run gets no event of an earlier run with the same id', () =>
  inVirtualTime(async ({ flow }) => {
    const agent = flow(talkAndWait, { keepMs: 0 })
    const streams: Promise<RunEvent[]>[] = []
    for (const value of ['old', 'new']) {
      await agent.start([value], { id: 'r' })
      streams.push(all(agent.watch('r')))
      await wait(2_000)
      await agent.send('r', 'go').then(() => wait(1))
    }
    expect((await Promise.all(streams)).map(([, { value }]) => value)).toEqual(['old', 'new'])
  }))
