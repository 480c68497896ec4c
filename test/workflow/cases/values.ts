import type { Run } from 'millrace/workflow'
import { expect } from 'vitest'
import { type Case, range, until, untilStep } from '../../support/workflow/world.ts'

export const values: Record<string, Case> = {
  async 'a run gets the value that it waits for, and only the first'({ play }) {
    const end = await play(
      (run) => run.waitFor('approval', { timeoutMs: 3e10 }),
      async (flow) => {
        await until(async () => (await flow.status('r'))?.steps.length)
        expect(await flow.send('r', 'approval', { by: 'Ada' })).toBe('sent')
        expect(await flow.send('r', 'approval', { by: 'Bob' })).toMatch(/duplicate|finished/)
      },
    )
    expect(end).toEqual({ state: 'done', result: { by: 'Ada' } })
  },

  async 'a value that comes early is kept, also before the first activation'({ flow, deploy, forgetRuns }) {
    const order = flow<null, unknown[]>()
    await order.start(null, { id: 'r' })
    expect([await order.send('r', 'b', 2), await order.send('r', 'b', 3)]).toEqual(['sent', 'duplicate'])
    await order.send('r', 'unused', 0)
    deploy(order, async (run) => [await run.waitFor('a'), await run.waitFor('b', { timeoutMs: 0 })])
    await until(async () => (await order.status('r'))?.steps.length)
    expect([await order.send('r', 'b', 4), await order.send('r', 'a', 1)]).toEqual(['duplicate', 'sent'])
    expect(await order.outcome('r')).toEqual({ state: 'done', result: [1, 2] })
    expect([await order.send('r', 'c'), await order.send('other', 'a')]).toEqual(['finished', 'unknown'])
    await forgetRuns(order)
  },

  async 'a wait that times out throws, and takes no later value'({ play }) {
    const work = async (run: Run) => {
      const failure = await run.waitFor('a', { timeoutMs: 20 }).catch(({ state, reason }) => [state, reason])
      await run.waitFor('b')
      return failure
    }
    const { result } = await play(work, async (flow) => {
      await until(async () => (await flow.status('r'))?.steps.length === 2)
      expect([await flow.send('r', 'a'), await flow.send('r', 'b')]).toEqual(['sent', 'sent'])
    })
    expect(result).toEqual(['failed', 'no value was sent before its timeout'])
  },

  async 'a second wait of one name gets a second value'({ play }) {
    const { result } = await play(
      async (run) => [await run.waitFor('vote'), await run.waitFor('vote')],
      async (flow) => {
        await flow.send('r', 'vote', 'yes')
        await untilStep(flow, 'vote#2')
        expect(await flow.send('r', 'vote', 'no')).toBe('sent')
      },
    )
    expect(result).toEqual(['yes', 'no'])
  },

  async 'posted values come in their order, and an id drops a repeat'({ play }) {
    const { result } = await play(
      async (run) => [await run.receive('say'), ...(await Promise.all([run.receive('say'), run.receive('say')]))],
      async (flow) => {
        await flow.post('r', 'say', 'a', { id: 'z' })
        await flow.post('r', 'other', 'x', { id: 'z' })
        await untilStep(flow, 'say#3')
        expect([await flow.post('r', 'say', 'a', { id: 'z' }), await flow.post('no run', 'say')]).toEqual([
          'duplicate',
          'unknown',
        ])
        await Promise.all([flow.post('r', 'say', 'b'), flow.post('r', 'say', 'c')])
        await flow.outcome('r')
        expect(await flow.post('r', 'say')).toBe('finished')
      },
    )
    expect(result).toEqual(['a', 'b', 'c'])
  },

  async 'a receive that times out gives undefined, and takes no value'({ play }) {
    const { result } = await play(
      async (run) => [typeof (await run.receive('say', { timeoutMs: 10 })), await run.receive('say')],
      (flow) => untilStep(flow, 'say#2').then(() => flow.post('r', 'say', 'late')),
    )
    expect(result).toEqual(['undefined', 'late'])
  },

  async 'a restart stops open steps, drops undos, and keeps unread values and the parent'({
    flow,
    play,
    task,
    note,
    log,
  }) {
    const idle = task<null, null>()
    const child = flow<number[], number[]>(async (run, seen) => {
      if (seen.length === 3) throw new Error(seen.join())
      run.undo('undo', note('undone'))
      void run.step('idle', idle, null)
      if (seen.length === 0) await run.waitFor('go')
      return run.restart([...seen, await run.receive<number>('n')])
    })
    const { reason } = await play(
      (run) => run.step('child', child, []),
      async (parent) => {
        const { openId: id = '' } = await untilStep(parent, 'child')
        for (const n of range(3)) await child.post(id, 'n', n)
        await child.send(id, 'go')
        expect(await child.outcome(id)).toEqual({ state: 'failed', reason: 'Error: 0,1,2' })
      },
    )
    expect([reason, log, await idle.size()]).toEqual([expect.stringContaining('0,1,2'), [], 0])
  },

  async 'each replay gets the same instants and the same UUIDs'({ flow, deploy }) {
    const [order, seen] = [flow(), [] as [number, number, string, string][]]
    const work = async (run: Run) => {
      const began = run.now()
      await run.sleepUntil('soon', new Date(began + 30))
      seen.push([began, run.now(), run.uuid(), run.uuid()])
      await run.waitFor('go')
    }
    const stop = deploy(order, work)
    await order.start(null, { id: 'r' })
    await untilStep(order, 'go').then(stop)
    deploy(order, work)
    await order.send('r', 'go').then(() => order.outcome('r'))
    const [began, woke, uuid, other] = seen[0]
    expect([seen[1], woke >= began + 30, uuid === other]).toEqual([seen[0], true, false])
    expect(uuid).toMatch(/^\w{8}-\w{4}-4\w{3}-8\w{3}-\w{12}$/)
  },
}
