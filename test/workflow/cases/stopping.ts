import { type Run, Workflow } from 'millrace/workflow'
import { expect } from 'vitest'
import { aborted, type Case, range, until, wait } from '../../support/workflow/world.ts'

export const stopping: Record<string, Case> = {
  async 'a failure stops the other branch, and then undoes in reverse'({ noting, failing, hanging, task, play, log }) {
    const [note, bad, hang] = [noting(), failing(), hanging()]
    const late = task<null, never>(() => until(() => log.includes('c')).then(() => Promise.reject(new Error('broken'))))
    let undoFailed: unknown
    const work = async (run: Run) => {
      await run.step('a', note, 'a')
      run.undo('undo a', note, 'undo a')
      run.undo('undo that fails', bad, 'no')
      await run.step('b', note, 'b')
      run.undo('undo b', note, 'undo b')
      await Promise.all([run.step('c', hang, 'c'), run.step('d', late, null)])
    }
    const end = await play(work, async (flow) => {
      await flow.outcome('r')
      undoFailed = (await flow.status('r'))?.undoFailed
    })
    expect(end).toEqual({ state: 'failed', reason: 'StepError: step "d" failed: Error: broken' })
    expect([log, undoFailed]).toEqual([['a', 'b', 'c', 'undo b', 'undo a'], ['undo that fails']])
  },

  async 'a removal needs force while a run is open, and then cancels its steps and undoes nothing'(world) {
    const [idle, order] = [world.task<string, null>(), world.flow()]
    const stop = world.deploy(order, (run) => {
      run.undo('u', world.note('undo'))
      return run.map('idle', idle, ['a', 'b'])
    })
    await Promise.all([order.start(null, { id: 'r' }), idle.enqueue('other')])
    await until(async () => (await idle.size()) === 3)
    await stop()
    await expect(order.remove()).rejects.toThrow(`workflow "${order.name}" holds runs`)
    await order.remove({ force: true })
    expect(await world.backend.queues()).not.toContain(`@workflow/${order.name}`)
    expect([await idle.stats(), world.log]).toMatchObject([{ ready: 1, cancelledTotal: 2 }, []])

    const again = new Workflow(order.name, { backend: world.backend })
    world.deploy(again, async () => 'new')
    await again.start(null, { id: 'r' })
    expect(await again.outcome('r')).toEqual({ state: 'done', result: 'new' })
  },

  async 'a function that ends cancels its open steps, and undoes nothing'({ task, noting, play, log }) {
    const [idle, note] = [task<null, null>(), noting()]
    const end = await play(async (run) => {
      run.undo('u', note, 'undo')
      return Promise.race([run.step('idle', idle, null), run.sleep('year', 3e10), run.step('a', note, 'a')])
    })
    expect([end.result, log, (await idle.stats()).cancelledTotal]).toEqual(['a', ['a'], 1])
  },

  async 'a cancel reaches the steps of a child, and each run undoes its own'({ hanging, noting, flow, play, log }) {
    const [hang, note] = [hanging(), noting()]
    const child = flow<null, void>(async (run) => {
      run.undo('u', note, 'undo child')
      await Promise.all([run.step('h', hang, 'h'), run.sleep('year', 3e10)])
    })
    const work = (run: Run) => {
      run.undo('u', note, 'undo parent')
      return run.step('child', child, null)
    }
    const end = await play(work, (parent) => until(() => log.length).then(() => parent.cancel('r')))
    expect([end.state, log]).toEqual(['cancelled', ['h', 'undo child', 'undo parent']])
  },

  async 'a step that ends well despite the cancel is undone, and the next does not begin'({ task, noting, play, log }) {
    const note = noting()
    const deaf = task<null, string>(async ({ signal }) => {
      log.push('began')
      await aborted(signal).catch(() => wait(80))
      return 'pay-1'
    })
    const work = async (run: Run) => {
      run.undo('refund', note, `refund ${await run.step('pay', deaf, null)}`)
      await run.step('ship', note, 'ship')
    }
    const end = await play(work, (flow) => until(() => log.length).then(() => flow.cancel('r')))
    expect([end.state, log]).toEqual(['cancelled', ['began', 'refund pay-1']])
  },

  async 'a cancel leaves an undo that is at work alone'({ task, flow }) {
    const undo = task<null, null>()
    const failing = flow<null, null>(async (run) => {
      run.undo('u', undo, null)
      throw new Error('broken')
    })
    await failing.start(null, { id: 'r' })
    const delivery = await undo.receive()
    expect([(await failing.status('r'))?.state, await failing.cancel('r')]).toEqual(['undoing', 'cancelling'])
    await delivery?.ack()
    expect(await failing.outcome('r')).toEqual({ state: 'failed', reason: 'Error: broken' })
    expect([(await failing.status('r'))?.undoFailed, await failing.cancel('r')]).toEqual([[], 'finished'])
  },

  async 'a cancel before the first activation runs nothing'({ flow, deploy, noting, forgetRuns, log }) {
    const [early, note] = [flow<null, string>(), noting()]
    await early.start(null, { id: 'r' })
    expect([await early.cancel('r'), await early.cancel('other')]).toEqual(['cancelling', 'unknown'])
    deploy(early, (run) => run.step('a', note, 'a'))
    expect([(await early.outcome('r')).state, log]).toEqual(['cancelled', []])
    await forgetRuns(early)
  },

  async 'a cancel empties the queue of a large map that has no worker'({ task, play }) {
    const idle = task<number, number>()
    const end = await play(
      (run) => run.map('m', idle, range(2_500)),
      (flow) => until(() => idle.size()).then(() => flow.cancel('r')),
    )
    expect([end.state, await idle.size()]).toEqual(['cancelled', 0])
  },

  async 'a run that waits for room can be cancelled'({ task, play }) {
    const full = task<number, number>(undefined, { limits: { maxLength: 1 } })
    await full.enqueue(0)
    const end = await play(
      (run) => run.step('a', full, 1),
      async (flow) => {
        const step = await until(async () => (await flow.status('r'))?.steps[0])
        expect(step).toMatchObject({ total: 1, sent: 0, openId: undefined })
        await flow.cancel('r')
      },
    )
    expect([end.state, (await full.stats()).enqueuedTotal]).toEqual(['cancelled', 1])
  },

  async 'a purge, a cancel by hand and an expiry fail their steps'({ task, play }) {
    const [purged, cancelled, expiring] = [task<number, number>(), task<number, number>(), task<number, number>()]
    const work = async (run: Run) => {
      const ends = await Promise.all([
        run.mapSettled('p', purged, range(1_200)),
        run.mapSettled('c', cancelled, [1]),
        run.mapSettled('e', expiring, [1], { ttlMs: 20 }),
      ])
      return ends.flat().filter(({ state }) => state !== 'done').length
    }
    const { result } = await play(work, async () => {
      await until(async () => (await purged.size()) === 1_200)
      await purged.purge()
      for await (const { id } of cancelled.peek()) await cancelled.cancel(id)
    })
    expect(result).toBe(1_202)
  },

  async 'a step whose last lease ends fails, and leaves no dead letter'({ task, play, backend }) {
    const poison = task<number, number>(undefined, { maxDeliveries: 1 })
    const claimAndDie = async () => {
      await until(() => poison.size())
      const driver = backend.open(poison.name, { close: async () => {} })
      const token = { session: 'dead', seq: 1, floor: 1 }
      await driver.claim({ token, max: 1, leaseMs: 50, take: false, consumer: 'dead' })
      await driver.close()
    }
    const end = await play((run) => run.step('a', poison, 1), claimAndDie)
    expect([end.reason, (await poison.stats()).dead]).toEqual([expect.stringContaining('the lease ended'), 0])
  },
}
