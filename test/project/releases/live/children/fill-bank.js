/**
 * Takes each run of `bank.js` to the point that its id names. `stores/closures.ts` goes on from there.
 *
 * Most stages end with a real crash, so each stage needs a new process.
 */
import { openBank } from './bank.js'
import { reach, until } from './fill-shop.js'
import { LARGE, SOON_MS } from './shop.js'

/** The next stage waits for the leases of a crashed process. */
const SHORT_LEASE_MS = 500
/** Passes after the store is written. */
const TIMEOUT_MS = 60_000
const RETRIED = ['retried', 'retried-collecting', 'retried-catching', 'retried-in-flight', 'failed-again']
const FAILED = ['failed', 'pending-retry', 'failed-parent', 'failed-undo', 'failed-collecting', 'failed-catching']
const WAITING = ['wait', 'pending-value', 'pending-cancel', 'race', 'restarted', 'same-values', 'changed-true']

const STAGES = {
  /** The second crash leaves the crash marker in the store. */
  suspect: (bank) => crashUntilBlocked(bank, ['suspect']),
  lethal: (bank) => crashUntilBlocked(bank, ['lethal', 'lethal-timed-out']),
  async accounts(bank) {
    await fillBeforeFees(bank)
    bank.work([bank.accounts])
    await fillRetried(bank)
    await Promise.all([fillFailed, fillWaits, fillMessages, fillHanging].map((fill) => fill(bank)))
    await startUntil(bank.accounts, 'sleep', 'nap')
    await startUntil(bank.accounts, 'between-attempts', 'flaky', ({ errors }) => errors.length > 0)
    await startUntil(bank.accounts, 'timed-out', 'go')
    await startUntilEnd(bank.accounts, 'checkpoints')
  },
  /** Stores messages that no worker has seen. */
  async unseen({ accounts }) {
    await accounts.start(LARGE, { id: 'not-begun' })
    await accounts.send('pending-value', 'go', 'old value')
    await accounts.post('posts', 'vote', 'pending')
    await accounts.cancel('pending-cancel')
    await accounts.retry('pending-retry')
  },
}

export function fillBank(library, backend, stage) {
  const bank = openBank(library, backend, 'old', { leaseMs: stage === 'accounts' ? 4 * SOON_MS : SHORT_LEASE_MS })
  bank.world.hasOutage = true
  return STAGES[stage](bank)
}

async function startUntil(workflow, id, step, isThere) {
  await workflow.start(null, { id, ...(id.endsWith('timed-out') && { timeoutMs: TIMEOUT_MS }) })
  await reach(workflow, id, step, isThere)
}

async function startUntilEnd(workflow, id) {
  await workflow.start(null, { id })
  await workflow.outcome(id)
}

/** Each crash also costs the bystander an attempt. From 137cf761 on, five crashes block the bystander too. */
async function crashUntilBlocked({ workflowOf, attempted, work }, ids) {
  const bystander = workflowOf('bystander')
  work([bystander])
  await bystander.start(null, { id: 'bystander' })
  await until(async () => attempted.includes('bystander/hang') || (await bystander.status('bystander')).blocked)
  const workflow = workflowOf(ids[0])
  work([workflow])
  for (const id of ids) await startUntil(workflow, id, 'go')
  await Promise.all(ids.map((id) => workflow.send(id, 'go', 'old value')))
  for (const id of ids) await until(() => workflow.status(id).then(({ blocked, end }) => blocked ?? end))
}

async function fillBeforeFees({ accounts, world, work }) {
  world.hasFees = false
  const stop = work([accounts])
  for (const id of ['changed-false', 'blocked']) await startUntil(accounts, id, 'go')
  await startUntil(accounts, 'changed-in-loop', 'vote')
  await accounts.post('changed-in-loop', 'vote', null)
  await reach(accounts, 'changed-in-loop', 'vote#2')
  await stop()
  world.hasFees = true
}

async function fillRetried({ accounts, world }) {
  await Promise.all(RETRIED.map((id) => startUntilEnd(accounts, id)))
  world.hasOutage = false
  for (const id of RETRIED) await accounts.retry(id)
  for (const id of RETRIED) await until(async () => (await accounts.status(id)).steps.some((step) => step.valueName))
  world.hasOutage = true
}

async function fillFailed({ accounts }) {
  await Promise.all(FAILED.map((id) => startUntilEnd(accounts, id)))
  await startUntil(accounts, 'failed-branches', 'record', ({ isOver }) => isOver)
  for (const id of ['failed-branches', 'failed-again']) {
    await accounts.post(id, 'vote', 'old value')
    await accounts.outcome(id)
  }
}

async function fillWaits({ accounts, functions }) {
  await Promise.all(WAITING.map((id) => startUntil(accounts, id, 'go')))
  await startUntil(accounts, 'second-wait', 'go#2')
  await startUntil(accounts, 'posts', 'vote')
  for (const vote of ['taken', 'unread', 'unread too']) await accounts.post('posts', 'vote', vote, { id: vote })
  await until(async () => (await accounts.status('posts')).unusedValues.length === 2)
  await accounts.post('changed-in-loop', 'vote', null)
  await reach(accounts, 'changed-in-loop', 'vote#3')
  // A bad deploy.
  functions.blocked = (run) => run.waitFor('renamed')
  await accounts.send('blocked', 'go', 'old value')
  await until(async () => (await accounts.status('blocked')).blocked)
}

async function fillMessages({ accounts, transfers, transfer }) {
  await startUntil(accounts, 'map', 'map')
  const delivery = await transfers.receive()
  await delivery.ack(await transfer(delivery))
  await reach(accounts, 'map', 'map', ({ ended }) => ended === 1)
  await startUntil(accounts, 'message', 'message')
}

async function fillHanging({ accounts, attempted }) {
  const ids = ['in-flight', 'last-attempt', 'between-waits', 'undoing']
  for (const id of [...ids, 'parent']) await accounts.start(null, { id })
  await startUntil(accounts, 'branches', 'record', ({ isOver }) => isOver)
  const voters = ['branches', 'retried-in-flight']
  for (const id of voters) await accounts.post(id, 'vote', 'old value')
  await until(() => [...ids, ...voters, 'parent/child'].every((path) => attempted.includes(`${path}/hang`)))
}
