/** The runs that a release has stored in `live/children/fill-bank.js` go on under today's code, and repeat no effect. */
import * as library from 'millrace/workflow'
import { expect, it } from 'vitest'
import { all } from '../../../support/releases/stores/expectations.ts'
import type { Kind, Written } from '../../../support/releases/stores/stores.ts'
import { WITH_WHEN_LATE } from '../../../support/releases/versions.ts'
import { openBank } from '../live/children/bank.js'
import { reach } from '../live/children/fill-shop.js'
import { LARGE } from '../live/children/shop.js'

/** For each run its end, and then the labels of the attempts that are left for today's workers. */
type Runs = Record<string, [end: object, ...labels: string[]]>
type Bank = ReturnType<typeof openBank>

const done = (result: unknown) => ({ state: 'done', result })
const failed = (reason: string) => ({ state: 'failed', reason: expect.stringContaining(reason) })
const cancelled = (reason: string) => ({ state: 'cancelled', reason: expect.stringContaining(reason) })
const around = (middle: unknown) => ['old:a', middle, 'new:b']
const afterWait = (first: unknown) => done([first, 'new value', 'new:last'])

const UNATTENDED: Runs = {
  'not-begun': [done([LARGE, 'new:a']), 'a'],
  'between-attempts': [done(around('new:flaky')), 'flaky', 'b'],
  'in-flight': [done(around('new:hang')), 'hang', 'b'],
  'last-attempt': [failed('hang'), 'undo-a'],
  checkpoints: [done(around(['old:quick', 'new:kill'])), 'kill', 'b'],
  sleep: [done(around(null)), 'b'],
  'pending-value': [done(around('old value')), 'b'],
  'between-waits': [done(around(['failed', 'new:hang', 'early value'])), 'hang', 'b'],
  'pending-cancel': [cancelled('was cancelled'), 'undo-a'],
  'pending-retry': [done(around('new:flaky')), 'flaky', 'b'],
  'timed-out': [cancelled('timed out'), 'undo-a'],
  blocked: [done(around('old value')), 'b'],
  message: [done(around('new:message')), 'message', 'b'],
  map: [done(around(['old:m0', 'new:m1', 'new:m2'])), 'm1', 'm2', 'b'],
  parent: [done(around(around('new:hang'))), 'child/hang', 'child/b', 'b'],
  undoing: [failed('broken'), 'hang', 'undo-a'],
  'retried-in-flight': [done(['old:receipt', 'old value', 'new:hang']), 'hang'],
  bystander: [done(around('new:hang')), 'hang', 'b'],
  suspect: [done(around('old value')), 'b'],
  lethal: [done(around('old value')), 'b'],
  'lethal-timed-out': [cancelled('timed out'), 'undo-a'],
}

const WAITING: Runs = {
  wait: [done(around('new value')), 'b'],
  'second-wait': [done(around(['failed', 'old:remind', 'new value'])), 'b'],
  posts: [done(['taken', 'new value', 'unread', 'unread too', 'pending', 'new vote'])],
  race: [afterWait('old:a'), 'last'],
  restarted: [done(['old:first', ...around('new value')]), 'b'],
  branches: [done(['new:left', 'old:middle', 'new:hang']), 'hang', 'left'],
  'same-values': [done(true)],
  'changed-true': [done([true, around('new value'), true]), 'b'],
  'changed-false': [done([false, around('new value'), false]), 'b'],
  'changed-in-loop': [done(['old:free0', 'old:free1', 'old:free2', 'new:free3']), 'free3'],
  retried: [afterWait(['old:a', 'old:flaky', 'old:b']), 'last'],
  'retried-collecting': [afterWait(['old:a', 'old:flaky', 'old:b', 'old:c']), 'last'],
  'retried-catching': [afterWait('old:receipt'), 'last'],
}

/** That release answered each call of `changed` by itself. */
const WAITING_OF_55CEBFAD: Runs = {
  ...WAITING,
  'changed-in-loop': [done(['old:free0', 'old:free1', 'old:fee2', 'new:fee3']), 'fee3'],
}

const FAILED: Runs = {
  failed: [done(around('new:flaky')), 'flaky', 'b'],
  'failed-parent': [done(around('new:flaky')), 'child/flaky', 'child/b'],
  'failed-undo': [failed('broken'), 'flaky'],
  'failed-collecting': [done(['old:a', 'new:flaky', 'old:b', 'old:c']), 'flaky'],
  'failed-branches': [done(['new:flaky', 'old:right']), 'flaky'],
  'failed-catching': [done('new:receipt'), 'flaky', 'receipt'],
  'failed-again': [done(['old:receipt', 'old value', 'new:flaky-too']), 'flaky-too'],
}

async function byId(runs: Runs, read: (id: string) => unknown): Promise<Record<string, unknown>> {
  return Object.fromEntries(await Promise.all(Object.keys(runs).map(async (id) => [id, await read(id)])))
}

async function expectEnds({ workflowOf, attempted }: Bank, runs: Runs): Promise<void> {
  expect(await byId(runs, (id) => workflowOf(id).outcome(id))).toMatchObject(await byId(runs, (id) => runs[id][0]))
  expect(await byId(runs, (id) => attempted.filter((path) => path.startsWith(`${id}/`)))).toEqual(
    await byId(runs, (id) => runs[id].slice(1).map((label) => `${id}/${label}`)),
  )
}

/** Today's attempt of a call has the id of each earlier attempt of that call, and of no other call. */
async function expectStableIds({ ledger }: Bank): Promise<void> {
  const attempts = (await all(ledger.peek())).map(({ payload }) => payload)
  expect(new Set(attempts.map(({ worker }) => worker))).toEqual(new Set(['old', 'new']))
  for (const { path, id } of attempts.filter(({ worker }) => worker === 'new'))
    expect(attempts.filter((other) => other.id === id)).toEqual(attempts.filter((other) => other.path === path))
}

export function testClosures(written: Written, kind: Kind, release: string): void {
  async function open(): Promise<Bank> {
    return openBank(library, (await written(`${release}-runs`, kind)).backend(), 'new', { leaseMs: 600_000 })
  }

  it('the runs show where they stand before a worker has seen them', async () => {
    const { accounts, workflowOf } = await open()
    const a = { name: 'a', end: done('old:a') }
    expect(await byId({ ...UNATTENDED, ...WAITING, ...FAILED }, (id) => workflowOf(id).status(id))).toMatchObject({
      'not-begun': { state: 'running', input: LARGE, steps: [] },
      'between-attempts': { steps: [a, { attempts: 1, dueAt: expect.any(Number), errors: [{}] }] },
      'in-flight': { steps: [a, { attempts: 1, dueAt: undefined, isOver: false }] },
      checkpoints: { steps: [a, { end: done('old:quick') }, { name: 'kill', isOver: false }] },
      sleep: { steps: [a, { kind: 'sleep', isOver: false }] },
      'pending-value': { steps: [a, { isValuePending: true }] },
      'pending-cancel': { isCancelPending: true },
      posts: { unusedValues: ['vote', 'vote'] },
      map: { steps: [a, { total: 3, ended: 1 }] },
      undoing: { state: 'undoing' },
      blocked: { blocked: { error: expect.stringContaining('has begun step "a"') } },
      lethal: { blocked: { error: expect.stringMatching(/lost its worker twice|keeps losing its worker/) } },
      'failed-undo': { state: 'failed', undoFailed: ['flaky'] },
    })
    const listed = async (state) => (await all(accounts.list({ state }))).map(({ id }) => id)
    expect(await listed('running')).toEqual(expect.arrayContaining([...Object.keys(WAITING), 'not-begun']))
    expect(await listed('failed')).toEqual(expect.arrayContaining(Object.keys(FAILED)))
    expect(await accounts.send('pending-value', 'go')).toBe('duplicate')
    expect(await accounts.post('posts', 'vote', 'again', { id: 'taken' })).toBe('duplicate')
  })

  it('each run ends right, by itself, after a value or after a retry, and each step keeps its id', async () => {
    const bank = await open()
    const { accounts, attempted } = bank
    const sendValue = async () => expect(await accounts.send('between-waits', 'go', 'early value')).toBe('sent')
    if (!WITH_WHEN_LATE.includes(release)) await sendValue()
    const stop = bank.work()
    if (WITH_WHEN_LATE.includes(release)) await reach(accounts, 'between-waits', 'go#2').then(sendValue)
    await expectEnds(bank, UNATTENDED)

    await expect.poll(() => attempted).toContain('branches/hang')
    for (const id of Object.keys(WAITING)) expect(await accounts.send(id, 'go', 'new value'), id).toBe('sent')
    for (const id of ['posts', 'changed-in-loop']) expect(await accounts.post(id, 'vote', 'new vote')).toBe('sent')
    await expectEnds(bank, release === '55cebfad' ? WAITING_OF_55CEBFAD : WAITING)
    expect(await all(accounts.watch('same-values'))).toContainEqual(expect.objectContaining({ value: 'word' }))

    for (const id of Object.keys(FAILED)) expect(await accounts.retry(id), id).toBe('retrying')
    await expectEnds(bank, FAILED)
    await stop()
    await expectStableIds(bank)
  })

  if (release === '55cebfad')
    it('a run outlasts code that has dropped its change', async () => {
      const { accounts, world, work } = await open()
      world.hasFees = false
      const stop = work([accounts])
      await accounts.send('changed-true', 'go', 'new value')
      expect(await accounts.outcome('changed-true')).toEqual(done([false, around('new value'), false]))
      await stop()
    })
}
