/** Tests the sync in virtual time, on the memory backend. Run it with `npx vitest run sync.test.ts`. */
import { type Backend, runWorker } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { marbles } from 'millrace/testing'
import { expect, test } from 'vitest'
import { MAILS_PER_CALL, type Mailboxes, openSync } from './pipeline.ts'
import { IDS_PER_PAGE, Provider } from './provider.ts'

const SECOND = 1_000
const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms))

/** With `startAt`, `Date.now()` shows the virtual time too. */
const inVirtualTime = (play: () => Promise<void>) => () => marbles(play, { startAt: 0, maxFrames: 3_600 * SECOND })

function setUp(backend: Backend = memoryBackend()) {
  const provider = new Provider(() => Date.now())
  const saved: string[] = []
  const cursors = new Map<string, string>()
  const mailboxes: Mailboxes = {
    cursorOf: (account) => cursors.get(account),
    saveMails: (mails) => saved.push(...mails.map(({ account, id }) => `${account}/${id}`)),
    saveCursor: (account, cursor) => cursors.set(account, cursor),
  }
  const sync = openSync(backend, provider.api, mailboxes)
  const quiet = { onFailure: () => {} }

  /** Gives an account new mails, and requests its sync. */
  async function receive(account: string, count: number): Promise<void> {
    provider.deliver(account, count)
    await sync.request(account)
  }
  /** Runs a worker until all syncs have ended. */
  const finish = () => runWorker(sync.pipeline({ until: 'idle' }), quiet)
  /** Runs a worker for some time, and then shuts it down, as a deploy does. */
  const workFor = (ms: number) => runWorker(sync.pipeline(), { ...quiet, signal: AbortSignal.timeout(ms) })

  return { ...sync, provider, saved, cursors, receive, finish, workFor }
}

test(
  'the next sync begins at the saved cursor, and fetches only the new mails',
  inVirtualTime(async () => {
    const { provider, saved, cursors, receive, finish } = setUp()
    await receive('ada', 120)
    await finish()
    expect(cursors.get('ada')).toBe('120')

    await receive('ada', 2)
    await finish()
    expect(saved.slice(120)).toEqual(['ada/120', 'ada/121'])
    expect(provider.usage).toMatchObject({ listed: 122, fetched: 122 })
    expect(cursors.get('ada')).toBe('122')
  }),
)

test(
  'a bad mail is set aside, and the sync continues',
  inVirtualTime(async () => {
    const { provider, badMails, saved, cursors, receive, finish } = setUp()
    provider.deliver('ada', 1, 'no headers')
    await receive('ada', 60)
    await finish()
    expect(await Array.fromAsync(badMails.peek())).toMatchObject([{ payload: { account: 'ada', id: '0' } }])
    expect(saved).toHaveLength(60)
    expect(cursors.get('ada')).toBe('61')
  }),
)

test(
  'a revoked token fails only its own account, skips no mail, and the sync resumes with a new token',
  inVirtualTime(async () => {
    const { provider, accounts, badMails, saved, cursors, receive, finish } = setUp()
    await receive('ada', 300)
    await receive('bob', 300)
    setTimeout(() => provider.revoked.add('ada'), 2.5 * SECOND)
    await finish()
    expect(await accounts.outcome('ada')).toMatchObject({ state: 'dead', reason: expect.stringContaining('revoked') })
    expect(await badMails.size()).toBe(0)
    expect([...cursors]).toEqual([['bob', '300']])
    const callsBefore = provider.usage.calls

    provider.revoked.delete('ada')
    await accounts.retry('ada')
    await finish()
    expect(saved).toHaveLength(600)
    expect(new Set(saved).size).toBe(600)
    // The sync lists its one page again, and fetches the remaining mails in full batches.
    expect(provider.usage.calls - callsBefore).toBeLessThanOrEqual(1 + 300 / MAILS_PER_CALL)
  }),
)

test(
  'a sync whose only new mail is bad still advances the cursor',
  inVirtualTime(async () => {
    const { provider, accounts, badMails, cursors, request, finish } = setUp()
    provider.deliver('ada', 1, 'no headers')
    await request('ada')
    await finish()
    expect((await accounts.outcome('ada')).state).toBe('done')
    expect(await badMails.size()).toBe(1)
    expect(cursors.get('ada')).toBe('1')
  }),
)

test(
  'a request during a deploy does not restart the interrupted sync',
  inVirtualTime(async () => {
    const { saved, cursors, receive, finish, workFor } = setUp()
    await receive('ada', 800)
    await workFor(12 * SECOND)
    expect(saved.length).toBeLessThan(800)
    await receive('ada', 5)
    await finish()
    expect(saved).toHaveLength(805)
    expect(cursors.get('ada')).toBe('805')
  }),
)

test(
  'an outage of the provider loses no mail',
  inVirtualTime(async () => {
    const { provider, badMails, saved, receive, finish } = setUp()
    await receive('ada', 600)
    setTimeout(() => Object.assign(provider, { isDown: true }), 3 * SECOND)
    setTimeout(() => Object.assign(provider, { isDown: false }), 600 * SECOND)
    await finish()
    expect(new Set(saved).size).toBe(600)
    expect(await badMails.size()).toBe(0)
  }),
)

test(
  'beside twenty long imports, a small account is synced within a minute, and almost no call is wasted',
  inVirtualTime(async () => {
    const { provider, saved, receive, finish } = setUp()
    const sizes = [...Array<number>(20).fill(2_020), 1]
    for (const [index, size] of sizes.slice(0, -1).entries()) await receive(`large-${index}`, size)
    const working = finish()
    await sleep(SECOND)
    await receive('small', 1)
    await sleep(60 * SECOND)
    expect(saved).toContain('small/0')

    await working
    const mails = sizes.reduce((sum, size) => sum + size)
    const fewestCalls = sizes.reduce(
      (sum, size) => sum + Math.ceil(size / IDS_PER_PAGE) + Math.ceil(size / MAILS_PER_CALL),
      0,
    )
    expect(saved).toHaveLength(mails)
    expect(provider.usage).toMatchObject({ listed: mails, fetched: mails })
    expect(provider.usage.calls).toBeLessThanOrEqual(1.15 * fewestCalls)
  }),
)
