import { Redis } from 'ioredis'
import { redisBackend } from 'millrace/redis'
import { describe, expect, it, onTestFinished } from 'vitest'
import { startRedis } from '../support/servers/redis-server.ts'
import { inVirtualTime, on, range, wait } from '../support/workflow/world.ts'

describe('a run refuses', () => {
  it('to send more than one large map in an activation, and sends the others later', () =>
    inVirtualTime(async ({ task, play }) => {
      const length = task<string, number>(({ payload }) => payload.length)
      const inputs = Array(20).fill('x'.repeat(1e6))
      const { result } = await play((run) => Promise.all(['a', 'b', 'c'].map((name) => run.map(name, length, inputs))))
      expect(result?.flat()).toEqual(Array(60).fill(1e6))
    }))

  it('the results of a map beyond 32 MiB', () =>
    inVirtualTime(async ({ task, play }) => {
      const large = task<number, string>(() => 'x'.repeat(1e6))
      expect((await play((run) => run.map('a', large, range(40)))).reason).toContain('more than 32 MiB')
    }))

  it('a stream beyond 32 MiB, and can then be retried', () =>
    inVirtualTime(async ({ flow }) => {
      const megabytes = [40, 1]
      const agent = flow((run) =>
        run.do('talk', ({ emit }) => range(megabytes.shift()).map(() => emit('x'.repeat(1e6))).length),
      )
      await agent.start(null, { id: 'r' })
      expect(await agent.outcome('r')).toMatchObject({
        reason: expect.stringMatching(/"talk" of run "r".*maxStreamBytes/),
      })
      await agent.retry('r')
      expect(await agent.outcome('r')).toMatchObject({ result: 1 })
    }))

  it('a step beyond 256 MiB of history, and still runs its undos', () =>
    inVirtualTime(async ({ play, note, log }) => {
      const { reason } = await play(async (run) => {
        run.undo('undo', note('undo'))
        for (const _ of range(300)) await run.do('large', () => 'x'.repeat(1e6))
      })
      expect([reason, log]).toEqual([expect.stringMatching(/"large#270" of run "r".*maxHistoryBytes/), ['undo']])
    }))

  it('a mapSettled beyond 256 MiB of history, which rejects instead of failing each input', () =>
    inVirtualTime(async ({ play, twice }) => {
      const queue = twice()
      const { reason } = await play(async (run) => {
        for (const _ of range(269)) await run.do('large', () => 'x'.repeat(1e6))
        return run.mapSettled('rows', queue, [1, 2])
      })
      expect(reason).toMatch(/"rows" of run "r".*maxHistoryBytes/)
    }))

  it('value 1,001 while no step has taken the others', () =>
    inVirtualTime(async ({ flow }) => {
      const order = flow((run) => run.waitFor('go'))
      await order.start(null, { id: 'r' })
      for (const n of range(1_000)) await order.post('r', 'n', n)
      await wait(1)
      for (const verb of ['post', 'send'] as const) await expect(order[verb]('r', 'n')).rejects.toThrow('maxValues')
      expect(await order.send('r', 'go')).toBe('sent')
    }))
})

it('a run has 10,000 steps, in a row or at once', () =>
  inVirtualTime(async ({ play }) => {
    const { result } = await play(async (run) => {
      let count = (await Promise.all(range(3_000).map(() => run.do('wide', () => 1)))).length
      while (count < 10_000) count = await run.do('next', () => count + 1)
      return count
    })
    expect(result).toBe(10_000)
  }))

it('an agent of 200 turns moves at most six times the bytes of one with 50', async () => {
  const server = await startRedis()
  const redis = new Redis(server.url)
  onTestFinished(() => redis.quit().then(() => server.stop()))
  await on(redisBackend(server.url), async ({ flow }) => {
    const agent = flow<number, number>(async (run, turns) => {
      let text = ''
      for (const _ of range(turns)) {
        text += await run.do('model', () => 'x'.repeat(8_000))
        await Promise.all(range(4).map((n) => run.do('tool', () => n)))
      }
      return text.length
    })
    const bytesOf = async (turns: number) => {
      await redis.config('RESETSTAT')
      expect(await agent.outcome((await agent.start(turns)).id)).toMatchObject({ result: turns * 8_000 })
      const counters = [...(await redis.info('stats')).matchAll(/total_net_(?:in|out)put_bytes:(\d+)/g)]
      return counters.reduce((sum, [, bytes]) => sum + Number(bytes), 0)
    }
    // The first run loads the scripts.
    await bytesOf(1)
    expect((await bytesOf(200)) / (await bytesOf(50))).toBeLessThan(6)
  })
})
