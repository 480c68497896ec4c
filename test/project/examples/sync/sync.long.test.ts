/** The pipeline of `examples/sync` runs in a child process, which the test kills with SIGKILL. */
import { execFile } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { afterAll, expect, it } from 'vitest'
import { openSync } from '../../../../examples/sync/pipeline.ts'
import { allBundled } from '../../../support/bundled.ts'
import { Child, STEADY } from '../../../support/child.ts'
import { expectation } from '../../../support/examples/expectation.ts'
import { startStores } from '../../../support/releases/stores/stores.ts'
import { ignoreStalls } from '../../../support/steady-clock.ts'
import { until } from '../../../support/wait.ts'
import { ACCOUNTS, entriesOf, GOOD_MAILS } from './mailboxes.ts'

ignoreStalls()
const MAIN = new URL('../../../../examples/sync/main.ts', import.meta.url)
const [main, worker] = await allBundled([MAIN, new URL('children/worker.ts', import.meta.url)])
const stores = await startStores({ withPostgres: true })
const folder = mkdtempSync(join(tmpdir(), 'millrace-sync-'))
afterAll(() => rmSync(folder, { recursive: true }))

const ALL_MAILS = ACCOUNTS.length * GOOD_MAILS
/**
 * The worker is killed when this share of the mails is saved: before its first checkpoint, after its first time slices, and while the
 * first syncs store their cursors.
 */
const KILLS_AT = [0.05, 0.7, 0.85]

it('the example prints what it says, and its second run fetches no mail', async () => {
  const run = () => promisify(execFile)(process.execPath, [STEADY, main as string], { cwd: folder })
  expect(await run()).toEqual({ stdout: expectation(readFileSync(MAIN, 'utf8')), stderr: '' })
  expect((await run()).stdout).toContain('This run has fetched 0 mails.')
})

it.each(['redis', 'postgres'] as const)('on %s, a kill loses no mail, and no cursor is saved early', async (kind) => {
  const store = stores.empty(kind)
  const log = join(mkdtempSync(join(folder, kind)), 'log')
  writeFileSync(log, '')
  const entries = () => entriesOf(readFileSync(log, 'utf8'))
  const saves = () => entries().flatMap((entry) => ('id' in entry ? `${entry.account}/${entry.id}` : []))
  const sync = openSync(store.backend())

  for (const share of KILLS_AT) {
    // After a kill, these requests meet claims whose leases have not expired yet.
    for (const account of ACCOUNTS) await sync.request(account)
    const child = new Child(worker as string, [store.url, log])
    await until(`${100 * share} % of the mails are saved`, () => new Set(saves()).size >= share * ALL_MAILS)
    await child.kill()
  }
  await new Child(worker as string, [store.url, log]).end()

  for (const account of ACCOUNTS) {
    const own = entries().filter((entry) => entry.account === account)
    const atCursor = own.findIndex((entry) => 'cursor' in entry)
    expect(own[atCursor], account).toEqual({ account, cursor: String(GOOD_MAILS + 1) })
    expect(new Set(own.slice(0, atCursor).map(({ id }) => id)).size, account).toBe(GOOD_MAILS)
  }
  expect(saves().length, 'no sync has started over').toBeLessThan(1.5 * ALL_MAILS)
  const badMails = await Array.fromAsync(sync.badMails.peek(), ({ payload }) => `${payload.account}/${payload.id}`)
  // A sync that is killed before it has stored any progress is replaced by the next request, which sets the bad mail aside once more.
  expect(new Set(badMails)).toEqual(new Set(ACCOUNTS.map((account) => `${account}/0`)))
  expect(await sync.accounts.stats()).toMatchObject({ ready: 0, delayed: 0, claimed: 0, dead: 0 })
})
