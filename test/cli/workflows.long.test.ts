/** The verbs for workflows and schedules, on real stores. */
import { type Backend, Queue } from 'millrace'
import { Schedules, Task, Workflow } from 'millrace/workflow'
import { describe, expect, it, onTestFinished } from 'vitest'
import { shellWord } from '../../src/contract/text/safe-text.ts'
import { millrace } from '../support/cli/in-process.ts'
import { KINDS, startStores } from '../support/releases/stores/stores.ts'
import { ignoreStalls } from '../support/steady-clock.ts'

ignoreStalls()

const { empty } = await startStores({ withPostgres: true })

/** A shop whose queue `ship` has no worker. */
function shop(backend: Backend) {
  const ship = new Task<number, number>('ship', { backend })
  const refund = new Task<string>('refund', { backend })
  const parcel = new Workflow<number, number>('parcel', { backend })
  const order = new Workflow<string, string>('order', { backend })
  const stop = new AbortController()
  const options = { signal: stop.signal }
  const working = [
    refund.work(() => {}, options),
    parcel.work((run, number) => run.step('ship', ship, number), options),
    order.work(async (run, kind) => {
      if (kind === 'bad') throw new Error('no \u001b[31mstock')
      run.undo('refund', refund, kind)
      if (kind === 'slow')
        await Promise.all([run.map('parcels', parcel, [1, 2]), run.sleep('a week', 6e8), run.waitFor('approval')])
      return kind
    }, options),
  ]
  onTestFinished(async () => {
    stop.abort()
    await Promise.all(working)
  })
  return { ship, refund, order }
}

describe.each(['sqlite', 'postgres', 'redis'] as const)('on %s', (kind) => {
  it('lists runs, follows one to the message that holds it up, and cancels it', async () => {
    const { url, backend } = empty(kind)
    const { ship, refund, order } = shop(backend())
    await ship.pause()
    for (const id of ['slow', 'bad', 'quick']) await order.start(id, { id })
    await Promise.all([order.outcome('bad'), order.outcome('quick')])
    await expect.poll(() => ship.stats()).toMatchObject({ ready: 2 })

    const failed = await millrace('runs', url, 'order', '--state', 'failed')
    const all = await millrace('runs', url, '--json')
    const why = await millrace('why', url, 'order', 'slow')
    const status = await millrace('status', url)
    expect(failed.out).toMatch(/^WORKFLOW .*\norder +bad +failed .* Error: no \\u001b\[31mstock\n$/)
    expect(
      JSON.parse(all.out)
        .map(({ workflow, state }) => `${workflow} ${state}`)
        .sort(),
    ).toEqual([...['order done', 'order failed', 'order running', 'parcel running', 'parcel running']])
    const { instance } = await order.status('slow')
    expect(why.out.replace(/run-\S+/, 'CHILD').split('\n')).toEqual([
      'Run slow is running, and waits for 3 steps.',
      '  Step parcels waits for workflow parcel: 0 of 2 have ended.',
      '    Run CHILD is running, and waits for one step.',
      '      Step ship waits for queue ship.',
      '        Its oldest open message is ready, but its queue is paused.',
      '        Unless its worker sets other limits, it has 5 attempts left: a message gets 5 attempts if a caller waits for it, or if its queue has a limited capacity.',
      `        Next: resume the queue: npx millrace resume ${shellWord(url)} ship`,
      "  Step 'a week' sleeps, and ends in 7 d.",
      '  Next: wait.',
      '  Step approval waits for a value.',
      `  Next: send the value: npx millrace send ${shellWord(url)} order slow approval JSON --step approval --instance ${instance}`,
      '',
    ])
    expect(status.out).not.toContain('@workflow')
    expect(status.out).toContain('Workflows: order, parcel.')

    expect((await millrace('cancel', url, '@workflow/order', 'slow')).out).toContain('will be cancelled')
    expect(await order.outcome('slow')).toMatchObject({ state: 'cancelled' })
    expect(await refund.stats()).toMatchObject({ enqueuedTotal: 1 })
  })

  it('tells a run from a message of the same name, and says when no worker has begun it', async () => {
    const { url, backend } = empty(kind)
    await new Queue('order', { backend: backend() }).enqueue('x', { id: 'message' })
    await new Workflow('order', { backend: backend() }).start('x', { id: 'run' })
    const message = await millrace('why', url, 'order', 'message')
    const run = await millrace('why', url, 'order', 'run')
    const unknown = await millrace('why', url, 'order', 'typo')
    const peek = await millrace('peek', url, '@workflow/order')
    expect(message.out).toContain('is the next one')
    expect(run.out).toContain('Run run has not begun.')
    expect(unknown).toMatchObject({ code: 1, out: expect.stringContaining('is unknown') })
    expect(peek).toMatchObject({ code: 1, err: expect.stringContaining('is not a queue') })
    expect((await millrace('pause', url, 'shop')).err).toMatch(/there is no queue shop\. The store has: [^@]*$/)
  })
})

it('says what holds up a run whose workers are gone, and why an undo has failed', async () => {
  const { url, backend: open } = empty('sqlite')
  const backend = open()
  const refund = new Task<null>('refund', { backend, maxDeliveries: 1 })
  const order = new Workflow<string>('order', { backend })
  const stop = new AbortController()
  const options = { signal: stop.signal, onFailure: () => {} }
  const working = [
    refund.work(() => Promise.reject(new Error('no bank')), options),
    order.work((run, id) => {
      if (id === 'blocked') return new Promise(() => {})
      run.undo('refund', refund, null)
      return id === 'failed' ? Promise.reject(new Error('no stock')) : run.waitFor('approval')
    }, options),
  ]
  const ids = ['sent', 'cancelled', 'blocked', 'failed']
  for (const id of ids) await order.start(id, { id })
  await order.send('sent', 'aproval')
  await order.outcome('failed')
  await expect.poll(() => order.status('sent')).toMatchObject({ unusedValues: ['aproval'] })
  stop.abort()
  await Promise.all(working)
  await Promise.all([order.send('sent', 'approval'), order.cancel('cancelled')])
  await expect.poll(async () => Date.now() > Number((await order.status('blocked'))?.blocked?.retryAt)).toBe(true)

  const all = await millrace('runs', url)
  const onlyBlocked = await millrace('runs', url, '--blocked', '--json')
  const sent = await millrace('why', url, 'order', 'sent')
  const cancelled = await millrace('why', url, 'order', 'cancelled')
  const blocked = await millrace('why', url, 'order', 'blocked')
  const failed = await millrace('why', url, 'order', 'failed')
  expect(all.out).toMatch(/failed .* undo failed: refund; Error: no stock/)
  expect(JSON.parse(onlyBlocked.out)).toMatchObject([{ id: 'blocked' }])
  expect(sent.out).toMatch(/no worker has seen it.*\n.*start a worker.*\n.*no step has waited for.*aproval/)
  expect(cancelled.out).toMatch(/cancel.*\nNext: start a worker/)
  expect(blocked.out).toContain('the next free worker tries again.')
  expect(failed.out).toMatch(/Undo refund failed: .*no bank\nNext: check/)
})

it.each([...KINDS, 'postgres'] as const)('lists schedules on %s, and runs one now', async (kind) => {
  const store = empty(kind)
  const backend = store.backend()
  const reports = new Queue<string>('reports', { backend })
  await new Schedules('shop', { backend }).set('report', reports, 'yearly', {
    cron: '30 2 1 7 *',
    timeZone: 'Asia/Tokyo',
  })
  const listed = await millrace('schedules', store.url)
  const status = await millrace('status', store.url, '--json')
  const typo = await millrace('run-now', store.url, 'shops', 'report')
  const sent = await millrace('run-now', store.url, 'shop', 'report')
  expect(listed.out).toMatch(/\nshop +report +30 2 1 7 \* Asia\/Tokyo +reports +- +in /)
  expect(JSON.parse(status.out)).toMatchObject([{ queue: 'reports', delayed: 0 }])
  expect(typo).toMatchObject({ code: 1, err: expect.stringContaining('The store has: shop') })
  expect(sent.out).toContain('Sent shop/report/')
  expect(await reports.tryTake()).toBe('yearly')
  expect((await millrace('schedules', store.url)).out).toMatch(/reports +\S.* ago +in /)
})

it('limits a workflow, lists and explains a queued run, and lifts the limit', async () => {
  const { url, backend } = empty('sqlite')
  const { order } = shop(backend())
  const configure = (...flags: string[]) => millrace('configure', url, '@workflow/order', ...flags)
  await order.start('first').then(({ id }) => order.outcome(id))
  expect((await millrace('configure', url, 'order')).out).toContain('limits.maxRunning')
  expect((await configure('--max-length', '1')).err).toContain('limits.maxLength')
  expect((await configure('--per-key', '1', '--max-running', '9')).out).toMatch(/limits.maxRunning +9 +was none/)
  for (const id of ['slow', 'quick']) await order.start(id, { id, key: 'acme' })
  await expect.poll(async () => (await order.status('slow'))?.steps.length).toBe(3)
  expect((await millrace('runs', url, '--queued')).out).toMatch(/^WORKFLOW .*\norder +quick +queued +- +- +key acme\n$/)
  expect((await millrace('why', url, 'order', 'quick')).out).toContain(
    'Run quick is queued, because key acme is using all',
  )
  expect((await millrace('timeline', url, 'order', 'quick')).out).toContain('Key: acme\nIt is queued, because')
  expect((await millrace('status', url)).out).not.toContain('@turns')
  await configure('--per-key', 'none')
  expect((await order.outcome('quick')).state).toBe('done')
})
