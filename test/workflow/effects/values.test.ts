/** A value is used, or a warning and the status report it. */
import type { Run, Workflow } from 'millrace/workflow'
import { describe, expect, it } from 'vitest'
import { inVirtualTime, range, untilStep, wait } from '../../support/workflow/world.ts'

type Outside = (flow: Workflow, withoutWorker: (work: () => Promise<unknown>) => Promise<void>) => Promise<unknown>

async function played(work: (run: Run) => Promise<unknown>, outside: Outside) {
  let seen = {}
  await inVirtualTime(async ({ flow, deploy, forgetRuns }) => {
    const warnings: string[] = []
    const order = flow(undefined, { onWarning: ({ code }) => warnings.push(code) })
    let stop = deploy(order, work)
    await order.start(null, { id: 'r' })
    await wait(10)
    await outside(order, async (meanwhile) => {
      await stop().then(meanwhile)
      stop = deploy(order, work)
    })
    const { result } = (await order.outcome('r', { timeoutMs: 50_000 })) as { result?: unknown }
    await wait(10)
    const unused = (await order.status('r'))?.unusedValues ?? []
    expect(warnings).toEqual(unused.length > 0 ? ['MILLRACE_VALUE_UNUSED'] : [])
    seen = { result, unused }
    await order.cancel('r').then(() => order.outcome('r'))
    await forgetRuns(order)
  })
  return seen
}

const posting =
  (...names: string[]): Outside =>
  async (flow) => {
    for (const [n, name] of names.entries()) await flow.post('r', name, n).then(() => wait(100))
  }

async function reminding(run: Run) {
  for (const _ of range(3)) {
    const approval = await run.waitFor('approval', { timeoutMs: 1_000, whenLate: 'keep' }).catch(() => {})
    if (approval) return approval
    await run.do('remind', () => wait(500))
  }
  return 'declined'
}

describe('a send', () => {
  it('right after a retry goes to the first wait of its name', async () => {
    const seen = await played(
      (run) => Promise.any(range(2).map((n) => run.waitFor('vote', { timeoutMs: 100 }).then((vote) => [n, vote]))),
      async (flow, withoutWorker) => {
        await flow.outcome('r')
        await withoutWorker(() => flow.retry('r').then(() => flow.send('r', 'vote', 'yes')))
      },
    )
    expect(seen).toEqual({ result: [0, 'yes'], unused: [] })
  })

  it('goes to the open wait of its name, also if an earlier wait has timed out', async () => {
    async function remindingOnce(run: Run) {
      await run.waitFor('approval', { timeoutMs: 1_000 }).catch(() => run.do('remind', () => {}))
      return run.waitFor('approval')
    }
    const seen = await played(remindingOnce, async (flow) => {
      await untilStep(flow, 'approval#2')
      await flow.send('r', 'approval', 'yes')
    })
    expect(seen).toEqual({ result: 'yes', unused: [] })
  })

  it.each(['remind', 'remind#2'])('during the step %s goes to the next wait, and only once', async (step) => {
    const seen = await played(reminding, async (flow) => {
      await untilStep(flow, step)
      const send = (value: string) => flow.send('r', 'approval', value)
      expect([await send('yes'), await send('no'), await wait(10).then(() => send('no'))]).toEqual([
        'sent',
        'duplicate',
        'duplicate',
      ])
    })
    expect(seen).toEqual({ result: 'yes', unused: [] })
  })

  it.each([
    ['approval', { result: 'yes', unused: [] }],
    ['approval#2', { result: 'yes', unused: [] }],
    ['approval#3', { result: 'declined', unused: ['approval'] }],
  ])('after the timeout of %s, while no worker runs, leaves %j', async (step, expected) => {
    const seen = await played(reminding, async (flow, withoutWorker) => {
      await untilStep(flow, step)
      await withoutWorker(() => wait(2_000).then(() => flow.send('r', 'approval', 'yes')))
    })
    expect(seen).toEqual(expected)
  })
})

describe('a post', () => {
  it('during the last step is reported', async () => {
    expect(await played((run) => run.do('last', () => wait(500)), posting('line'))).toEqual({
      result: 0,
      unused: ['line'],
    })
  })

  it('that reaches its run only after the end is reported', async () => {
    const seen = await played(
      (run) => run.sleep('last', 500),
      (flow, withoutWorker) => withoutWorker(() => wait(1_000).then(() => flow.post('r', 'line'))),
    )
    expect(seen).toEqual({ unused: ['line'] })
  })

  it('goes with its name to a receive of several names, also in a replay', async () => {
    const work = async (run: Run) => {
      const got: unknown[] = []
      for (const _ of range(4)) got.push((await run.receive(['add', 'remove'], { timeoutMs: 1_000 })) ?? 'timeout')
      return got
    }
    const names = ['add', 'remove', 'add']
    const seen = await played(work, (flow, withoutWorker) =>
      posting(...names)(flow, withoutWorker).then(() => withoutWorker(async () => {})),
    )
    expect(seen).toEqual({ result: [...names.map((name, value) => ({ name, value })), 'timeout'], unused: [] })
  })
})

describe('a value that the loser of a race takes', () => {
  const receivers: Record<string, (run: Run, name: string) => Promise<unknown>> = {
    directly: (run, name) => run.receive(name),
    'through then': (run, name) => run.receive(name).then((value) => ({ value })),
    'through an async function': async (run, name) => ({ value: await run.receive(name) }),
  }

  it.each(Object.entries(receivers))('%s goes to the newest wait of the loop instead', async (_, receive) => {
    const work = async (run: Run) => {
      for (;;) await Promise.race([receive(run, 'add'), receive(run, 'remove')])
    }
    expect(await played(work, posting('add', 'remove', 'add'))).toEqual({ unused: [] })
  })

  it('is reported at the end of the run', async () => {
    const work = (run: Run) =>
      Promise.race([run.waitFor('go'), run.sleep('short', 1)]).then(() => run.sleep('rest', 500))
    expect(await played(work, (flow) => flow.send('r', 'go'))).toEqual({ unused: ['go'] })
  })

  it('counts as used if the function keeps the loser for its next race', async () => {
    const work = async (run: Run) => {
      const stop = run.receive('stop')
      while ((await Promise.race([stop, run.sleep('tick', 1)])) === undefined) await run.sleep('work', 500)
      return Promise.all([run.receive('a'), run.sleep('beside', 500).then(() => run.receive('a'))])
    }
    expect(await played(work, posting('stop', 'a', 'a'))).toEqual({ result: [1, 2], unused: [] })
  })
})
