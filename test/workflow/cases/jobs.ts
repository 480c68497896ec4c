/** Jobs that store a cursor: as steps of a run that is retried, and under failures and crashes. */
import type { Backend, Delivery } from 'millrace'
import type { Workflow } from 'millrace/workflow'
import { expect } from 'vitest'
import { aborted, type Case, until } from '../../support/workflow/world.ts'

const RESETS = { advanceResetsAttempts: true }
let sessions = 0

/** Claims the next message as a process that stores a cursor and dies. Fulfils with the claim. */
async function crashAt(backend: Backend, { name }: { readonly name: string }, cursor?: number, resetsAttempts?: true) {
  const driver = backend.open(name, { close: async () => {} })
  const claim = await until(async () => {
    const token = { session: `crash-${process.pid}-${++sessions}`, seq: 1, floor: 1 }
    return (await driver.claim({ token, max: 1, leaseMs: 60_000, take: false, consumer: 'doomed' })).claims[0]
  })
  const newCursor = { bytes: Buffer.from(`${cursor}`), written: 1, ...(resetsAttempts && { resetsAttempts }) }
  await driver.renew([{ id: claim.id, token: claim.token, leaseMs: 1, ...(cursor !== undefined && { newCursor }) }])
  await driver.close()
  return claim
}

/** Without a cursor, advances to its payload and fails. With a cursor, returns it. */
function stumble({ payload, cursor, advance }: Delivery<number>): unknown {
  if (cursor !== undefined) return cursor
  advance(payload)
  throw new Error('down')
}

const retrying = (flow: Workflow<null, unknown>) => flow.outcome('r').then(() => flow.retry('r'))

export const jobs: Record<string, Case> = {
  async 'a job that advances outlasts more failures than maxDeliveries, as a step too'({ play, task }) {
    const attempts: number[] = []
    const imports = task<null, number>(({ cursor = 0, advance, attempt }) => {
      attempts.push(attempt)
      advance((cursor as number) + 100)
      return cursor === 400 ? 500 : Promise.reject(new Error('passing'))
    }, RESETS)
    expect(await play((run) => run.step('import', imports, null))).toEqual({ state: 'done', result: 500 })
    expect(attempts).toEqual([1, 2, 2, 2, 2])
  },

  async 'a job that stores the same cursor again uses up its attempts'({ task, log, note }) {
    const stuck = ({ advance }: Delivery<null>) => [advance(7), note('try')(), JSON.parse('{')]
    const imports = task(stuck, { ...RESETS, maxDeliveries: 3, retention: {} })
    await imports.enqueue(null, { id: 'a' })
    expect([(await imports.outcome('a')).state, log.length]).toEqual(['dead', 3])
  },

  async 'a job that advances outlasts more crashes than maxDeliveries'({ task, backend }) {
    const imports = task(undefined, RESETS)
    await imports.enqueue(null, { id: 'a' })
    for (const cursor of [1, 2, 3, 4, 4]) await crashAt(backend, imports, cursor, true)
    await until(async () => (await imports.stats()).dead === 1)
    expect(await imports.explain('a')).toMatchObject({ state: 'dead', cursor: 4 })
  },

  async 'only the crashes since its last advance make a job a suspect'({ task, backend }) {
    const imports = task(undefined, { maxDeliveries: 10 })
    await imports.enqueue(null, { id: 'a' })
    const claims: unknown[] = []
    for (const cursor of [1, 2, 3, 3, undefined, 4, 5]) {
      const { attempt, lostLeases = 0 } = await crashAt(backend, imports, cursor)
      claims.push(`${attempt}:${lostLeases}`)
    }
    expect(claims).toEqual(['1:0', '2:1', '3:1', '4:1', '5:2', '6:3', '7:1'])
  },

  async 'a retry lets a failed job go on at its cursor, also a second time'({ play, task }) {
    const cursors: unknown[] = []
    const imports = task<number, unknown>(
      (delivery) => (cursors.push(delivery.cursor) === 2 ? JSON.parse('{') : stumble(delivery)),
      { maxDeliveries: 1 },
    )
    const { result } = await play(
      (run) => run.step('import', imports, 500),
      (flow) => retrying(flow).then(() => retrying(flow)),
    )
    expect([result, cursors]).toEqual([500, [undefined, 500, 500]])
  },

  async 'a retry gives each job of a map its own cursor'({ play, task }) {
    const imports = task(stumble, { maxDeliveries: 1, limits: { maxLength: 2 } })
    const { result } = await play(async (run) => {
      const ends = await run.mapSettled('import', imports, [10, 20, 30])
      return ends.map((end) => (end.state === 'done' ? end.result : JSON.parse('{')))
    }, retrying)
    expect(result).toEqual([10, 20, 30])
  },

  async 'a retry keeps the cursor of a job whose worker has died in its last attempt'({ play, task, backend, quiet }) {
    const imports = task<number, unknown>(undefined, { maxDeliveries: 1 })
    const { result } = await play(
      (run) => run.step('import', imports, 0),
      async (flow) => {
        await crashAt(backend, imports, 500)
        await retrying(flow)
        void imports.work(stumble, quiet)
      },
    )
    expect(result).toBe(500)
  },

  async 'a retry keeps the cursor of a job that the failure of another step has stopped'({ play, task, log }) {
    const imports = task<null, unknown>(async ({ cursor, advance, extend, signal }) => {
      if (log.length > 0) return cursor
      advance(500)
      log.push(await extend(60_000))
      return aborted(signal)
    })
    const beside = ({ id }: { id: string }) =>
      log.includes(id) ? null : until(() => log.length > 0).then(() => Promise.reject(new Error(`${log.push(id)}`)))
    const { result } = await play(
      (run) => Promise.all([run.step('import', imports, null), run.do('beside', beside, { maxDeliveries: 1 })]),
      retrying,
    )
    expect(result).toEqual([500, null])
  },
}
