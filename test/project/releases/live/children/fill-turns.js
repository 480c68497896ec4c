/**
 * Leaves runs of `bank.js` in each state that turns have, with one place for each key. `stores/turns.ts` goes on from there.
 *
 * The id of a run begins with its key.
 */
import { openBank } from './bank.js'
import { reach, until } from './fill-shop.js'
import { CENTURY_MS, SOON_MS } from './shop.js'

export const ONE_FOR_EACH_KEY = { perKey: { concurrency: 1 } }

/** Starts a run of the function `name`, with the first word of its id as the key. */
export function startInTurn({ accounts }, id, name, options) {
  return accounts.start({ name }, { id, key: id.split(' ')[0], ...options })
}

export async function fillTurns(library, backend) {
  const open = (options) => openBank(library, backend, 'old', { ...ONE_FOR_EACH_KEY, leaseMs: 4 * SOON_MS, ...options })
  await fillSteppedAside(open({ whenWaiting: 'free' }))
  const bank = open()
  bank.world.hasOutage = true
  const stop = bank.work([bank.accounts])
  await Promise.all([fillQueued, fillReturning, fillAgain, fillFailed, fillParent].map((fill) => fill(bank)))
  await stop()
  await fillUnseen(bank, backend)
}

async function startUntilWait(bank, id) {
  await startInTurn(bank, id, 'wait')
  await reach(bank.accounts, id, 'go')
}

const untilStatus = ({ accounts }, id, isThere) => until(async () => isThere(await accounts.status(id)))

/** The third run can begin only when the first two have given up the place. */
async function fillSteppedAside(bank) {
  const stop = bank.work([bank.accounts])
  for (const id of ['ben aside', 'ben returning']) await startUntilWait(bank, id)
  await startInTurn(bank, 'ben done', 'not-begun')
  await bank.accounts.outcome('ben done')
  await stop()
}

async function fillReturning(bank) {
  await startUntilWait(bank, 'ben placed')
  await startInTurn(bank, 'ben queued', 'not-begun')
  await bank.accounts.send('ben returning', 'go', 'old value')
  await untilStatus(bank, 'ben returning', ({ queued }) => queued)
}

async function fillQueued(bank) {
  await startUntilWait(bank, 'anna placed')
  await startInTurn(bank, 'anna low', 'not-begun', { priority: 9 })
  for (const id of ['anna queued', 'anna cancelled']) await startInTurn(bank, id, 'not-begun')
  await startInTurn(bank, 'anna answered', 'wait')
  await bank.accounts.send('anna answered', 'go', 'old value')
  await untilStatus(bank, 'anna answered', ({ unusedValues }) => unusedValues.length > 0)
  await startInTurn(bank, 'carl due', 'not-begun', { delayMs: 4 * SOON_MS })
  await startInTurn(bank, 'carl delayed', 'not-begun', { delayMs: CENTURY_MS / 10 })
}

async function fillAgain(bank) {
  for (const id of ['dora again', 'emil again']) await startUntilWait(bank, id)
  await startInTurn(bank, 'dora again', 'not-begun', { ifExists: 'again' })
}

async function fillFailed(bank) {
  await startInTurn(bank, 'finn failed', 'failed')
  await bank.accounts.outcome('finn failed')
}

/** The stop of the worker interrupts the closure of the child. */
async function fillParent(bank) {
  await startInTurn(bank, 'gus parent', 'parent')
  await until(() => bank.attempted.includes('gus parent/child/hang'))
}

/** Stores messages that no worker has seen, and the claim of a worker that has died before it could offer the place. */
async function fillUnseen(bank, backend) {
  await bank.accounts.cancel('anna cancelled')
  await startInTurn(bank, 'emil again', 'not-begun', { ifExists: 'again' })
  await startInTurn(bank, 'hana offered', 'not-begun')
  const tickets = backend.open('@turns/accounts', { close: async () => {} })
  const token = { session: 'offerer', seq: 1, floor: 1 }
  await tickets.claim({ token, max: 10, leaseMs: SOON_MS, take: false, consumer: 'offerer' })
  await startInTurn(bank, 'ida unseen', 'not-begun')
}
