/** A person's view of a run may be old. A call that names that view reaches nothing else. */
import { NonRetryableError, type Run, type Workflow } from 'millrace/workflow'
import { describe, expect, it } from 'vitest'
import { all, DAY, inVirtualTime, wait } from '../support/workflow/world.ts'

const refuses = () => Promise.reject(new NonRetryableError('no'))
const settle = () => wait(1_000)
const idsOf = async (runs: AsyncIterable<{ id: string }>) => (await all(runs)).map(({ id }) => id)

async function look(flow: Pick<Workflow, 'status'>) {
  await settle()
  const { instance, steps } = await flow.status('r')
  return { instance, step: steps.at(-1)?.name }
}

describe.each([
  ['send', 'waitFor'],
  ['post', 'receive'],
] as const)('%s with expect', (verb, step) => {
  const booking = (log: string[], next?: number) => async (run: Run, amount: number) => {
    const answer = await run[step]('approval', { timeoutMs: DAY }).catch(() => undefined)
    if (answer) await run.do('book', () => log.push(`${amount}: ${answer}`))
    if (next && amount !== next) await run.restart(next)
  }

  it.each(['a restart', 'a start again', 'a delete and a start'])('does not reach the run after %s', (change) =>
    inVirtualTime(async ({ flow, log }) => {
      const invoices = flow(booking(log, change === 'a restart' ? 99_999 : undefined))
      await invoices.start(90, { id: 'r' })
      const seen = await look(invoices)
      expect(await invoices[verb]('r', 'approval', 'ok', { expect: seen })).toBe('sent')
      await settle()
      if (change === 'a delete and a start') await invoices.delete('r').then(settle)
      if (change !== 'a restart')
        await invoices.start(99_999, { id: 'r', ifExists: change === 'a start again' ? 'again' : 'keep' })
      const next = await look(invoices)

      expect(await invoices[verb]('r', 'approval', 'ok for 90', { expect: seen })).toBe('finished')
      expect(await invoices[verb]('r', 'approval', 'fine', { expect: next })).toBe('sent')
      await settle()
      expect(log).toEqual(['90: ok', '99999: fine'])
    }),
  )

  it('shows as pending until a worker has seen it', () =>
    inVirtualTime(async ({ flow, log }) => {
      const invoices = flow(booking(log))
      await invoices.start(90, { id: 'r' })
      const seen = await look(invoices)
      await invoices.pause()
      await invoices[verb]('r', 'approval', 'ok', { expect: seen })
      expect((await invoices.status('r')).steps).toMatchObject([{ isValuePending: true }])
    }))

  it('is refused after the timeout of its wait, although no worker has ended that wait', () =>
    inVirtualTime(async ({ flow, deploy, log }) => {
      const invoices = flow()
      const stop = deploy(invoices, booking(log))
      await invoices.start(90, { id: 'r' })
      const seen = await look(invoices)
      await stop()
      await wait(DAY)
      expect(await invoices[verb]('r', 'approval', 'ok', { expect: seen })).toBe('finished')
    }))
})

it('a stored value goes to no later wait if another value has overtaken it', () =>
  inVirtualTime(async ({ flow, log }) => {
    const warnings: string[] = []
    const chat = flow(
      async (run) => {
        for (;;) await run.receive<string>('say').then((text) => run.do('note', () => log.push(text)))
      },
      { onWarning: ({ code }) => warnings.push(code) },
    )
    await chat.start(null, { id: 'r' })
    const seen = await look(chat)
    await chat.pause()
    await chat.post('r', 'say', 'first')
    await chat.post('r', 'say', 'second', { expect: seen })
    await chat.resume().then(settle)
    expect(log).toEqual(['first'])
    expect(warnings).toEqual(['MILLRACE_VALUE_UNUSED'])
  }))

describe('a cancel with expect', () => {
  it('reaches a run that has begun since the view', () =>
    inVirtualTime(async ({ flow, deploy }) => {
      const jobs = flow()
      await jobs.start(null, { id: 'r', delayMs: 5_000 })
      const { instance } = await look(jobs)
      deploy(jobs, (run) => run.waitFor('go'))
      await wait(10_000)
      expect(await jobs.cancel('r', { expect: { instance } })).toBe('cancelling')
      expect(await jobs.outcome('r')).toMatchObject({ state: 'cancelled' })
    }))

  it('spares the start that waits behind the run', () =>
    inVirtualTime(async ({ flow }) => {
      const jobs = flow((run, input) => (input === 'first' ? run.waitFor('go') : Promise.resolve(input)))
      await jobs.start('first', { id: 'r' })
      const { instance } = await look(jobs)
      await jobs.start('second', { id: 'r', ifExists: 'again' }).then(settle)
      expect(await jobs.cancel('r', { expect: { instance } })).toBe('cancelling')
      await settle()
      expect(await jobs.outcome('r')).toEqual({ state: 'done', result: 'second' })
    }))

  it('reaches a run that restarts while the cancel is stored', () =>
    inVirtualTime(async ({ flow }) => {
      let answer: string
      const jobs = flow(async (run, input) => {
        if (input === 'second') return run.sleep('nap', 100).then(() => input)
        await run.do('work', async () => {
          const { instance } = await jobs.status('r')
          answer = await jobs.cancel('r', { expect: { instance } })
        })
        return run.restart('second')
      })
      await jobs.start('first', { id: 'r' })
      expect(await jobs.outcome('r')).toMatchObject({ state: 'cancelled' })
      expect(answer).toBe('cancelling')
    }))

  it('reaches a run that has restarted since the view, and runs the undos of its round', () =>
    inVirtualTime(async ({ flow, note, log }) => {
      const jobs = flow<number, never>(async (run, round) => {
        run.undo('release', note(`released ${round}`))
        await run.sleep('nap', 700)
        return run.restart(round + 1)
      })
      await jobs.start(0, { id: 'r' })
      const { instance } = await look(jobs)
      await wait(1_400)
      expect(await jobs.cancel('r', { expect: { instance } })).toBe('cancelling')
      expect(await jobs.outcome('r')).toMatchObject({ state: 'cancelled' })
      expect(log).toEqual(['released 3'])
    }))

  it.each(['keep', 'again'] as const)('spares the run of a later start with ifExists: %s', (ifExists) =>
    inVirtualTime(async ({ flow }) => {
      const jobs = flow((run) => run.waitFor('go'))
      await jobs.start(null, { id: 'r' })
      const { instance } = await look(jobs)
      await jobs.send('r', 'go').then(settle)
      if (ifExists === 'keep') await jobs.delete('r').then(settle)
      await jobs.start(null, { id: 'r', ifExists }).then(settle)
      expect(await jobs.cancel('r', { expect: { instance } })).toBe('finished')
    }),
  )

  it('spares a later run, although no worker had seen the run of the view', () =>
    inVirtualTime(async ({ flow, deploy }) => {
      const jobs = flow()
      await jobs.start('first', { id: 'r' })
      const { instance } = await look(jobs)
      deploy(jobs, (run, input) => (input === 'first' ? Promise.resolve() : run.waitFor('go')))
      await settle()
      await jobs.delete('r').then(settle)
      await jobs.start('second', { id: 'r' }).then(settle)
      expect(await jobs.cancel('r', { expect: { instance } })).toBe('finished')
    }))
})

describe('a delete', () => {
  it('keeps a child until no retry of its parent can need it', () =>
    inVirtualTime(async ({ flow, note, log }) => {
      const child = flow((run) => run.do('charge', note('charged')).then(() => run.do('ship', refuses)))
      const middle = flow((run) => run.step('pay', child, null))
      const parent = flow((run) => run.step('order', middle, null))
      await parent.start(null, { id: 'r' }).then(settle)
      const [id] = await idsOf(child.list())

      expect(await child.delete(id)).toBe('child')
      await settle()
      await parent.retry('r').then(settle)
      expect(log).toEqual(['charged'])
      await parent.delete('r')
      expect(await child.delete(id)).toBe('deleting')
    }))

  it('by age spares a stopped child whose parent waits for a retry', () =>
    inVirtualTime(async ({ flow, note, log }) => {
      const child = flow((run) => run.do('charge', note('charged')).then(() => run.waitFor('go')))
      const fail = (run: Run) => run.sleep('nap', 100).then(() => run.do('ship', refuses))
      const parent = flow((run) => Promise.all([run.step('pay', child, null), fail(run)]))
      await parent.start(null, { id: 'r' })
      await wait(8 * DAY)
      await parent.retry('r').then(settle)
      expect(log).toEqual(['charged'])
      await parent.delete('r')
      await wait(8 * DAY)
      expect(await idsOf(child.list())).toEqual([])
    }))

  it('shows while it waits for a worker, and no retry undoes it', () =>
    inVirtualTime(async ({ flow, deploy }) => {
      const orders = flow()
      const work = (run: Run) => run.do('ship', refuses)
      const stop = deploy(orders, work)
      await orders.start(null, { id: 'r' }).then(settle).then(stop)
      await orders.delete('r')

      const shown = { isDeletePending: true, isRetryable: false }
      expect([await orders.status('r'), ...(await all(orders.list()))]).toMatchObject([shown, shown])
      expect(await orders.retry('r')).toBe('unknown')
      deploy(orders, work)
      await settle()
      expect(await orders.status('r')).toBeUndefined()
    }))
})

it('a run whose retry waits for a worker is listed as running', () =>
  inVirtualTime(async ({ flow, deploy }) => {
    const orders = flow()
    const stop = deploy(orders, (run) => run.do('ship', refuses))
    await orders.start(null, { id: 'r' }).then(settle).then(stop)
    await orders.retry('r')
    expect(await idsOf(orders.list({ state: 'failed' }))).toEqual([])
    expect(await idsOf(orders.list({ state: 'running' }))).toEqual(['r'])
  }))

it('a run is listed by its failed undo until a retry has mended that undo, and leaves nothing behind', () =>
  inVirtualTime(async ({ flow, statsOf }) => {
    let refund: () => unknown = refuses
    const orders = flow(async (run, hasUndo) => {
      if (hasUndo) run.undo('refund', () => refund())
      await run.do('charge', () => {}).then(() => run.do('ship', refuses))
    })
    const ids = ['mended', 'deleted', 'other']
    for (const id of ids) await orders.start(id !== 'other', { id }).then(settle)
    expect(await idsOf(orders.list({ undoFailed: true }))).toEqual(['deleted', 'mended'])
    refund = () => {}
    await orders.retry('mended').then(settle)
    expect(await idsOf(orders.list({ undoFailed: true }))).toEqual(['deleted'])
    for (const id of ids) await orders.delete(id).then(settle)
    expect(await statsOf(orders)).toMatchObject({ ready: 0, delayed: 0 })
  }))
